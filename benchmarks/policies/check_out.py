#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Writes the repositories of both lists of roots to CHECKOUTS/OWNER/NAME, and installs their remote modules.

    benchmarks/policies/check_out.py CLONES CHECKOUTS

CLONES/OWNER/NAME must be a clone with tags, bare or not, of each listed repository; nothing is downloaded. A repository
without roots supplies modules: its commit limits the tags that count, and stands in for a missing `ref`.
A module that cannot be installed is printed and left out. CHECKOUTS must be empty or new.
"""
import sys
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "public_modules"))
from examples import read_json  # noqa: E402
from install import Checkouts, NotRecorded, install_modules  # noqa: E402


def main() -> int:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    folder, checkouts = (Path(argument).resolve() for argument in sys.argv[1:])
    if any(checkouts.glob("*")):
        sys.exit(f"{checkouts} is not empty; remove it, or name a new folder")
    here = Path(__file__).resolve().parent
    listed = read_json(here / "roots.json") + read_json(here / "more_roots.json")["repositories"]
    clones = Checkouts(folder, {each["repository"]: each["commit"] for each in listed})
    for each in listed:
        repository = each["repository"]
        if not each["roots"]:
            continue
        try:
            clones.export(repository, each["commit"], checkouts / repository)
        except NotRecorded as reason:
            sys.exit(f"{reason}\n{folder / repository} must be a clone that has the commit {each['commit']}")
        for root in each["roots"]:
            _, missing = install_modules(clones, checkouts / repository / root)
            for message in missing:
                print(f"{Path(repository, root)}: cannot install {message}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
