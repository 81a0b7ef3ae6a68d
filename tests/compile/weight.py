#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Keeps compile times from slipping, by counts that the machine's load does not change.

    tests/compile/weight.py [COMPILER]

Run it in the top folder. The limits are about 10 % above the counts with g++ 12. To stay below one, move
a body to its .ipp, or an include that only the body needs. `./dev bench --only ratios` has the times.
"""
import re
import subprocess
import sys
import tempfile
from pathlib import Path

COMPILER = sys.argv[1] if len(sys.argv) > 1 else "g++"
SEPARATE = "-DTFPP_SEPARATE_COMPILATION"

# The lines of tfpp that a header reaches with separate compilation; for the others, beyond tfpp.hpp.
LINES = {"tfpp": 11300, "typed": 750, "verify": 800, "check": 2150, "testing": 2700, "plan": 2650, "project": 3450,
         "structs": 1600, "terraform": 3900}
# Standard headers that no signature in the header needs.
UNWANTED = {"tfpp": ["algorithm", "filesystem", "functional", "map", "memory", "ostream", "ranges"],
            "check": ["algorithm", "filesystem", "memory", "ranges"],
            "project": ["algorithm", "filesystem", "memory", "ranges"]}
# The kilobytes of code in the unoptimized object of a program in benchmarks/compile.
COMPILED_CODE = {"quickstart": 15, "verify": 8, "unit_test": 32}
HEADER_ONLY_CODE = {"quickstart": 345, "verify": 1030}
# What a header-only program must not compile, because it does not call it.
UNCALLED = {"quickstart": ["Loader", "Evaluator", "HclWriter"],
            "verify": ["BodyParser", "HclLoader", "Evaluator", "DataParser"]}


def output_of(*command, text=None):
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def lines_by_file(*headers):
    source = "".join(f"#include <tfpp/{header}.hpp>\n" for header in headers)
    counts, file, number = {}, None, 0
    for line in output_of(COMPILER, "-std=c++20", "-Iinclude", SEPARATE, "-E", "-xc++", "-", text=source).splitlines():
        if marker := re.match(r'# \d+ "(.*)"', line):
            file = marker[1]
            counts.setdefault(file, set())
            number = int(line.split()[1])
            continue
        if line.strip():
            counts[file].add(number)
        number += 1
    return {name: len(numbers) for name, numbers in counts.items()}


def functions_of(program, *flags):
    """Returns the size and name of each function in the program's object."""
    with tempfile.TemporaryDirectory() as folder:
        target = str(Path(folder, "program.o"))
        output_of(COMPILER, "-std=c++20", "-Iinclude", *flags, "-c", f"benchmarks/compile/{program}.cpp", "-o", target)
        rows = [line.split(" ", 3) for line in output_of("nm", "-CS", "--defined-only", target).splitlines()]
    return [(int(row[1], 16), row[3]) for row in rows if len(row) == 4 and row[2] in "TtWw"]


def kilobytes(functions):
    return sum(size for size, _ in functions) // 1000


def at_most(what, count, limit):
    print(f"{what}, {count} of at most {limit}: {'passed' if 0 < count <= limit else 'FAILED'}")
    return 0 < count <= limit


def none_of(what, found):
    print(f"{what}{''.join(f' (found {name})' for name in found)}: {'FAILED' if found else 'passed'}")
    return not found


def verdicts():
    base = lines_by_file("tfpp")
    for header, limit in LINES.items():
        files = lines_by_file("tfpp", header)
        own = [name for name in files if name.startswith("include/") and (header == "tfpp" or name not in base)]
        yield at_most(f"lines of {header}.hpp", sum(files[name] for name in own), limit)
        if header in UNWANTED:
            reached = {Path(name).name for name in files}
            yield none_of(f"{header}.hpp avoids costly standard headers", sorted(reached & {*UNWANTED[header]}))
    for program, limit in COMPILED_CODE.items():
        yield at_most(f"kB of {program}, compiled", kilobytes(functions_of(program, SEPARATE)), limit)
    for program, limit in HEADER_ONLY_CODE.items():
        functions = functions_of(program)
        yield at_most(f"kB of {program}, header-only", kilobytes(functions), limit)
        yield none_of(f"{program}, header-only, compiles only what it calls",
                      [word for word in UNCALLED[program] if any(word in name for _, name in functions)])


if __name__ == "__main__":
    sys.exit(0 if all(list(verdicts())) else 1)
