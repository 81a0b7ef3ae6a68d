#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Counts the IAM policies of public roots that the wildcard guard decides; see docs/contributing/test-data.md.

    benchmarks/policies/count_verdicts.py JUDGE_POLICIES SCHEMAS CHECKOUTS
"""
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

BACKEND = re.compile(r'^\s*(backend "\w+"|cloud) \{', re.MULTILINE)
ACTIONS = r'(\b(?:Action|actions)"?\s*[=:]\s*)'
# These turn every statement into one that allows "*".
WIDENINGS = [(r'\bNotAction\b', 'Action'), (r'\bnot_actions\b', 'actions'),
             (ACTIONS + r'\[(?!\s*for )', r'\1["*",'), (ACTIONS + r'"[^"]*"', r'\1"*"'),
             (r'(\bactions\s*=\s*)([\w.]+)\n', r'\1concat(["*"], \2)\n'), (r'"Deny"', '"Allow"')]
DECIDED = ("passes", "fails")


def roots_in(folder: Path) -> list[str]:
    return sorted({str(file.parent.relative_to(folder)) for file in folder.rglob("*.tf")
                   if file.is_file() and BACKEND.search(file.read_text("utf-8"))})


def results(command: list[str], folder: Path) -> dict[tuple[str, str], str]:
    """Maps each root and address to its result."""
    done = subprocess.run(command + roots_in(folder), cwd=folder, stdout=subprocess.PIPE, text=True, check=True)
    rows = [line.split("\t") for line in done.stdout.splitlines()]
    return {(root, address): result for result, root, address in rows}


def widen(folder: Path) -> None:
    for file in folder.rglob("*"):
        if file.suffix in (".tf", ".json", ".tpl", ".tftpl") and file.is_file() and not file.is_symlink():
            text = file.read_text("utf-8")
            for pattern, replacement in WIDENINGS:
                text = re.sub(pattern, replacement, text)
            file.write_text(text, "utf-8")


def main() -> int:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    program, schemas, checkouts = (Path(argument).resolve() for argument in sys.argv[1:])
    missed = []
    with tempfile.TemporaryDirectory() as scratch:
        widened = Path(shutil.copytree(checkouts, Path(scratch, "copy"), symlinks=True))
        widen(widened)
        for mocks in ("documents", "ids"):
            command = [str(program), str(schemas), mocks]
            before, after = results(command, checkouts), results(command, widened)
            policies = [key for key, result in before.items() if result != "no plan"]
            decided = [key for key in policies if before[key] in DECIDED]
            missed += [key for key in decided if after.get(key) != "fails"]
            print(f"{mocks}: {len(decided)} of {len(policies)} policies in {len({root for root, _ in policies})} roots",
                  f"are decided; {dict(Counter(before.values()))}")
    for root, address in missed:
        print(f'the guard does not find the "*" in {address} of {root}')
    return 0 if len(policies) >= 60 and len(decided) >= 0.9 * len(policies) and not missed else 1


if __name__ == "__main__":
    sys.exit(main())
