#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Prints the subcommands, arguments and flags that the `tfpp` command lists in its help, one fact per line.

Usage: tools/release_record/record_command.py PROGRAM
"""
from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterator

# A name or several, then what the help says before the description: `-o,--output TEXT ...`.
ENTRY = re.compile(r"^ {2,10}((?:-\w, *)?[\w-]+)((?: \S+)*)", re.M)


def entries(help_text: str, title: str) -> list[tuple[str, str]]:
    section = re.search(rf"^{title}:\n((?: .*\n)*)", help_text, re.M | re.I)
    return ENTRY.findall(section[1]) if section else []


def choices(details: str) -> list[str]:
    listed = re.search(r"\{(.*?)\}", details)
    return listed[1].split(",") if listed else []


def argument_facts(arguments: list[str]) -> Iterator[str]:
    required = sum("REQUIRED" in details for details in arguments)
    yield from (f"arguments: {count}" for count in range(required, len(arguments) + 1))
    for number, details in enumerate(arguments, 1):
        yield from (f"argument {number}: {choice}" for choice in choices(details))
        if "..." in details:
            yield f"argument {number} repeats"


def flag_facts(names: str, details: str) -> Iterator[str]:
    value = " VALUE" if re.match(r" [A-Z]+\b", details) else ""
    for name in names.replace(",", " ").split():
        yield f"{name}{value}" + (" is required" if "REQUIRED" in details else "")
        yield from (f"{name} {choice}" for choice in choices(details))
        if "..." in details:
            yield f"{name} repeats"


def facts(program: str, path: list[str]) -> Iterator[str]:
    help_text = subprocess.run([program, *path, "--help"], stdout=subprocess.PIPE, text=True, check=True).stdout
    own = list(argument_facts([details for _, details in entries(help_text, "Positionals")]))
    own += [fact for names, details in entries(help_text, "Options") for fact in flag_facts(names, details)]
    yield from (" ".join(["tfpp", *path, fact]) for fact in own)
    for name, _ in entries(help_text, "Subcommands"):
        yield from facts(program, [*path, name])


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(*sorted(facts(sys.argv[1], [])), sep="\n")


if __name__ == "__main__":
    main()
