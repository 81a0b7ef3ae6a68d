#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Keeps compile times from slipping, by counts that the machine's load does not change.

    tests/build/compile/weight.py [COMPILER]

Run it in the top folder. The limits are a little above the counts with g++ 16. To stay below one, move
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
LINES = {"tfpp": 11900, "typed": 750, "verify": 980, "check": 1975, "testing": 2725, "plan": 2875, "project": 4000,
         "structs": 1575, "terraform": 4475}
# All lines of tfpp that some headers reach header-only, and the files that they must not reach.
REACH = {("tfpp", "load", "verify"): (71400, []),
         ("tfpp", "predicates"): (80800, ["features/check/rules/", "features/directories/", "features/functions/",
                                          "features/rewrite/", "boost/regex", "bits/fs_path.h", "bits/chrono_io.h"]),
         ("check",): (94000, ["features/rewrite/"])}
# Standard headers that no signature in the header needs.
UNWANTED = {"tfpp": ["algorithm", "filesystem", "functional", "map", "memory", "ostream", "ranges"],
            "check": ["algorithm", "filesystem", "ranges"],
            "testing": ["algorithm", "filesystem", "ranges"],
            "project": ["algorithm", "filesystem", "ranges"]}
# The kilobytes of code in the unoptimized object of a program in benchmarks/compile.
COMPILED_CODE = {"quickstart": 15, "verify": 8, "unit_test": 32}
HEADER_ONLY_CODE = {"quickstart": 460, "verify": 1640}
# The functions in such an object. Names that share their code, as constructors do, count once.
HEADER_ONLY_FUNCTIONS = {"no_calls": 150, "compare": 9700, "predicate": 10650}
# What a header-only program must not compile, because it does not call it.
UNCALLED = {"quickstart": ["Loader", "Evaluator", "HclWriter"],
            "verify": ["BodyParser", "HclLoader", "Evaluator", "DataParser"],
            "compare": ["BuiltInSchema", "Conformer", "HclWriter"],
            "predicate": ["HclLoader", "ModuleScope", "ModuleFolders"]}


def output_of(*command, text=None):
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def lines_by_file(*headers):
    source = "".join(f"#include <tfpp/{header}.hpp>\n" for header in headers)
    counts, file, number = {}, None, 0
    for line in output_of(COMPILER, "-std=c++23", "-Iinclude", SEPARATE, "-E", "-xc++", "-", text=source).splitlines():
        if marker := re.match(r'# \d+ "(.*)"', line):
            file = marker[1]
            counts.setdefault(file, set())
            number = int(line.split()[1])
            continue
        if line.strip():
            counts[file].add(number)
        number += 1
    return {name: len(numbers) for name, numbers in counts.items()}


def files_of(*headers):
    source = "".join(f"#include <tfpp/{header}.hpp>\n" for header in headers)
    return set(output_of(COMPILER, "-std=c++23", "-Iinclude", "-M", "-xc++", "-", text=source).split())


def functions_of(program, *flags):
    """Returns the position, size and name of each function in the program's object."""
    with tempfile.TemporaryDirectory() as folder:
        target = str(Path(folder, "program.o"))
        output_of(COMPILER, "-std=c++23", "-Iinclude", *flags, "-c", f"benchmarks/compile/{program}.cpp", "-o", target)
        rows = [line.split(None, 7) for line in output_of("readelf", "-CsW", target).splitlines()]
    return [((row[6], row[1]), int(row[2], 0), row[7]) for row in rows if row[3:4] == ["FUNC"] and row[6] != "UND"]


def key_functions():
    """Returns the headers with a virtual function that is defined later, but not declared TFPP_INLINE."""
    found = []
    for header in sorted(Path("include").rglob("*.[hi]pp")):
        code = re.sub(r'"[^"\n]*"|//.*', "", header.read_text("utf-8"))
        declarations = [re.split("[{}]", text)[-1] for text in code.split(";")]
        if any(re.search(r"\bvirtual |\) [\w ]*(override|final)$", text)
               and not re.search(r"TFPP_INLINE|= (0|default)$", text)
               for text in declarations if "(" in text and not text.lstrip().startswith("#")):
            found.append(header)
    return found


def kilobytes(functions):
    return sum(size for _, size, _ in functions) // 1000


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
    for headers, (limit, unwanted) in REACH.items():
        files = files_of(*headers)
        lines = sum(Path(name).read_bytes().count(b"\n") for name in files if name.startswith("include/"))
        yield at_most(f"lines of {' and '.join(headers)}, header-only", lines, limit)
        if unwanted:
            yield none_of(f"{headers[-1]}.hpp reaches only what it needs",
                          [part for part in unwanted if any(part in name for name in files)])
    for program, limit in COMPILED_CODE.items():
        yield at_most(f"kB of {program}, compiled", kilobytes(functions_of(program, SEPARATE)), limit)
    for program in {**HEADER_ONLY_CODE, **HEADER_ONLY_FUNCTIONS}:
        functions = functions_of(program)
        if limit := HEADER_ONLY_CODE.get(program):
            yield at_most(f"kB of {program}, header-only", kilobytes(functions), limit)
        if limit := HEADER_ONLY_FUNCTIONS.get(program):
            yield at_most(f"functions of {program}, header-only", len({place for place, _, _ in functions}), limit)
        if program in UNCALLED:
            yield none_of(f"{program}, header-only, compiles only what it calls",
                          [word for word in UNCALLED[program] if any(word in name for _, _, name in functions)])
    yield none_of("no header has a key function", key_functions())


if __name__ == "__main__":
    sys.exit(0 if all(list(verdicts())) else 1)
