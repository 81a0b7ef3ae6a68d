#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Compiles each file of src/ by itself, and each program of the conformance tests, without generating code.

    scripts/checks/check_sources.py BUILD_DIR

BUILD_DIR is a configured build with the flags of an installation; nothing in it has to be built. The usual builds
join the files of src/, which hides a missing include or a wrong order. Run it in the top folder of the repository.
"""
from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

CONFORMANCE = re.compile(r"tfpp_(check|expr|files|functions|laws)_judged_tests\.dir/Unity/")
JOINED = re.compile(r'^#include "(.*\.cpp)"', re.MULTILINE)
# Only a build without the command compiles this file. It has the flags of its neighbors.
UNLISTED = {"src/generate/main.cpp": "src/generate/generate.cpp"}


def commands_in(build: Path) -> dict[Path, list[str]]:
    """Returns the compiler and flags for each source. One that is joined with others gets those of its unit."""
    commands = {}
    for entry in json.loads((build / "compile_commands.json").read_text("utf-8")):
        words, file = shlex.split(entry["command"]), Path(entry["file"])
        is_joined = file.parent.name in ("Unity", "tfpp_units") and not CONFORMANCE.search(str(file))
        for source in map(Path, JOINED.findall(file.read_text("utf-8"))) if is_joined else [file]:
            commands[source.resolve()] = words[:words.index("-o")]
    return commands


def compiles(name: str, source: Path, command: list[str] | None) -> bool:
    if command is None:
        print(f"{name}: skipped (the build lacks its libraries)")
        return True
    done = subprocess.run([*command, "-fsyntax-only", str(source)], stderr=subprocess.PIPE, text=True, check=False)
    print(f"{done.stderr}{name}: {'FAILED' if done.returncode else 'passed'}", flush=True)
    return done.returncode == 0


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    commands = commands_in(Path(sys.argv[1]))
    results = [compiles(str(source), source, commands.get(Path(UNLISTED.get(str(source), source)).resolve()))
               for source in sorted(Path("src").rglob("*.cpp"))]
    results += [compiles(f"the tests {match[1]}_judged", unit, command)
                for unit, command in commands.items() if (match := CONFORMANCE.search(str(unit)))]
    return 0 if commands and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
