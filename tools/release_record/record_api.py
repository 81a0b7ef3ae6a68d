#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Prints the record of a release's C++ interface: a source file that compiles as long as that interface exists.

Usage: tools/release_record/record_api.py TREE [EARLIER_RECORD...] >api.cpp

It leaves out the lines that the records of earlier releases have.
It needs Doxygen and clang++-16. Standard error lists the declarations that are recorded by name only, or
not at all; add to samples.py what they need.
"""
from __future__ import annotations

import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path

import claims
import samples
from claims import Claim
from declarations import Declarations

COMPILER = ["clang++-16", "-std=c++20", "-DTFPP_SEPARATE_COMPILATION", "-Werror=reorder-init-list"]
# It declares nothing, and would compile the whole library.
DEFINITIONS_HEADER = "tfpp/src.hpp"
TITLE = """\
// SPDX-License-Identifier: BSL-1.0
// The public interface of one release, written by tools/release_record/record_api.py. Do not edit.
// Each line compiles as long as programs can use one declaration. `a<T>()` is any value of type T.
"""


def public_headers(include: Path) -> list[Path]:
    """A header that a guide includes is public too, wherever it is: programs copy that line."""
    guides = "".join(each.read_text(encoding="utf-8") for each in include.parent.glob("docs/*.md"))
    taught = [include / name for name in re.findall(r"^#include <(tfpp/.+)>", guides, re.M)]
    headers = {*include.glob("tfpp/*.hpp"), *include.glob("tfpp/blocks/*.hpp"), *taught}
    return sorted(headers - {include / DEFINITIONS_HEADER})


def prelude(include: Path) -> str:
    headers = public_headers(include)
    sources = "".join(each.read_text(encoding="utf-8") for each in headers)
    macros = set(re.findall(r"^#define (\w+)", sources, re.M)) - set(re.findall(r"^#undef (\w+)", sources, re.M))
    names = [each.relative_to(include).as_posix() for each in headers]
    names += ["boost/json/value.hpp", "concepts", "filesystem", "functional", "map", "ostream", "type_traits"]
    return "\n".join([TITLE, "".join(f"#include <{name}>\n" for name in names),
                      "".join(f"#ifndef {name}\n#error {name} is gone\n#endif\n" for name in sorted(macros)),
                      f"#if !__has_include(<{DEFINITIONS_HEADER}>)\n#error {DEFINITIONS_HEADER} is gone\n#endif\n",
                      claims.DEFINITIONS, samples.DEFINITIONS])


def rule_claims(include: Path) -> list[Claim]:
    table = next(include.rglob("rules.def")).read_text(encoding="utf-8")
    rules = re.findall(r'^TFPP_RULE\((\w+),\s*(".*?")', table, re.M)
    return [Claim([f"static_assert(tfpp::find_rule({rule}) && tfpp::rules::{name}.id == {rule});"], rule)
            for name, rule in rules]


class Judge:
    """Asks the compiler which lines hold for a source tree."""

    def __init__(self, include: Path, work: Path) -> None:
        self.source = work / "claims.cpp"
        (work / "prelude.hpp").write_text(prelude(include), encoding="utf-8")
        compiler = [*COMPILER, f"-I{include}"]
        subprocess.run([*compiler, f"{work}/prelude.hpp", "-o", f"{work}/prelude.pch"], check=True)
        self.command = [*compiler, "-include-pch", f"{work}/prelude.pch", "-fsyntax-only", "-ferror-limit=0",
                        "-fno-spell-checking", "-fno-caret-diagnostics", "-Wno-everything",
                        "-Werror=reorder-init-list", "-ftemplate-backtrace-limit=0", str(self.source)]

    def rejected(self, lines: Iterable[str]) -> set[str]:
        unique = list(dict.fromkeys(lines))
        # The semicolon on a line of its own keeps a syntax error from swallowing the next claim.
        self.source.write_text("".join(f"{line}\n;\n" for line in unique), encoding="utf-8")
        run = subprocess.run(self.command, stderr=subprocess.PIPE, text=True, check=False)
        numbers = re.findall(rf"^{re.escape(str(self.source))}:(\d+):", run.stderr, re.M)
        if run.returncode != 0 and not numbers:
            sys.exit(run.stderr)
        return {unique[(int(number) - 1) // 2] for number in numbers}

    def strongest(self, wanted: list[Claim]) -> list[str]:
        """Returns for each claim the first line that compiles, or an empty string."""
        bad = self.rejected(claim.lines[0] for claim in wanted if claim.lines)
        bad |= self.rejected(line for claim in wanted if claim.lines and claim.lines[0] in bad
                             for line in claim.lines[1:])
        # A template reports its errors only once, so a line may fail when those before it are gone.
        while True:
            chosen = [next((line for line in claim.lines if line not in bad), "") for claim in wanted]
            more = self.rejected(filter(None, chosen))
            if not more:
                return chosen
            bad |= more


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    tree = Path(sys.argv[1]).resolve()
    earlier = {line for name in sys.argv[2:] for line in Path(name).read_text(encoding="utf-8").splitlines()} - {""}
    with tempfile.TemporaryDirectory() as folder:
        wanted = [*claims.Claims(Declarations(tree, Path(folder))).all(), *rule_claims(tree / "include")]
        wanted = [claim for claim in wanted if earlier.isdisjoint(claim.lines[:1])]
        chosen = Judge(tree / "include", Path(folder)).strongest(wanted)
    gaps = [f"{'by name only' if line else 'not recorded'}: {claim.subject}" for claim, line in zip(wanted, chosen)
            if claim.subject and line not in earlier
            and (not line or ("(" in claim.subject and line.startswith(("NAME", "MEMBER"))))]
    print(*dict.fromkeys(gaps), sep="\n", file=sys.stderr)
    print(prelude(tree / "include"), *dict.fromkeys(line for line in chosen if line and line not in earlier), sep="\n")


if __name__ == "__main__":
    main()
