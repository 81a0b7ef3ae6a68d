#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Finds the unit tests of a folder, a file or a suite, for `./dev test NAME`.

    scripts/checks/select_tests.py TESTS PROGRAMS.txt NAME

Prints a pattern of programs for `ctest -R`, and a filter for Boost.Test. Prints nothing if NAME selects no test.
tests/programs.cmake writes PROGRAMS.txt, which has a file below TESTS and its program on each line.
"""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

UNIT = re.compile(r"^BOOST_\w+?_TEST_(SUITE_END|SUITE|CASE)\w*\(\s*(\w*)", re.MULTILINE)


def outermost_units(source: str) -> Iterator[str]:
    """Yields the names of the suites and cases that are in no suite."""
    depth = 0
    for kind, name in UNIT.findall(source):
        if depth == 0:
            yield name
        depth += {"SUITE": 1, "SUITE_END": -1, "CASE": 0}[kind]


def main(tests: str, listing: str, name: str) -> None:
    wanted = name.removeprefix("tests/").removesuffix(".test.cpp").strip("/")
    programs, units = set(), set()
    for line in Path(listing).read_text("utf-8").splitlines():
        file, program = line.split()
        is_named = f"/{wanted}/" in f"/{file.removesuffix('.test.cpp')}/"
        if name.endswith(".test.cpp") and Path(tests, wanted + ".test.cpp").exists():
            is_named = file == wanted + ".test.cpp"
        for unit in outermost_units(Path(tests, file).read_text("utf-8")):
            if is_named or unit == name:
                programs.add(program)
                units.add(unit)
    if units:
        print(f"^({'|'.join(sorted(programs))})$", ",".join(sorted(units)))


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
