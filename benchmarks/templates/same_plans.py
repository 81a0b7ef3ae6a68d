#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Fills 20 public modules, and has Terraform compare their plans with those of the originals.

    benchmarks/templates/same_plans.py FILL_MODULE CACHE

FILL_MODULE is the program of fill_module.cpp. plain_json/prepare.py fills CACHE, which is only read here.
Of its folders that have a plan, those with the most variables are taken, but at most two of a repository.
The values are those of that plan. Exits with 1 unless all plans are equal, in both syntaxes.
"""
import argparse
import difflib
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path[:0] = [str(Path(__file__).resolve().parents[1] / name) for name in ("plain_json", "public_modules")]
from examples import Example, Recording, read_json, write_json  # noqa: E402
from prepare import BACKEND  # noqa: E402
from record import PROVIDER_META  # noqa: E402
from stubs import LIST, Failure, plan  # noqa: E402

MODULES = 20


def values_of(recording: Recording) -> dict[str, object]:
    variables = (read_json(recording.plan) or {}).get("variables") or {}
    return {name: each["value"] for name, each in variables.items()}


def choose(cache: Path) -> list[Example]:
    examples = [Example(each["repository"], each["folder"]) for each in read_json(LIST)["folders"]]
    counts = {each.name: len(values_of(Recording(cache, each))) for each in examples}
    chosen: list[Example] = []
    for example in sorted(examples, key=lambda each: (-counts[each.name], each.name)):
        if counts[example.name] and sum(each.repository == example.repository for each in chosen) < 2:
            chosen.append(example)
    return chosen[:MODULES]


def planned(recording: Recording, files: dict[str, str]) -> list[str]:
    """Returns the lines of the plan for `files`, which replace the configuration."""
    for file in (*recording.root.glob("*.tf"), *recording.root.glob("*.tf.json")):
        if file.name != "stub_override.tf.json":
            file.unlink()
    for name, text in files.items():
        (recording.root / name).write_text(text, "utf-8")
    return json.dumps({**plan(recording), "variables": None}, indent=1).splitlines()


def judge(program: Path, cache: Path, example: Example, scratch: Path) -> int:
    """Returns the number of filled variables."""
    recording = Recording(scratch, example)
    shutil.copytree(Recording(cache, example).folder, recording.folder, symlinks=True)
    originals = (cache / "originals" / example.name).glob("*.tf")
    expected = planned(recording, {file.name: PROVIDER_META.sub("", BACKEND.sub("", file.read_text("utf-8")))
                                   for file in originals})
    values = scratch / "values.tfvars.json"
    write_json(values, values_of(recording))
    results = (scratch / "main.tf", scratch / "main.tf.json")
    for result in results:
        done = subprocess.run([program, recording.root, values, result], capture_output=True, encoding="utf-8")
        if done.returncode != 0:
            raise Failure(f"filling fails\n{done.stderr}")
    for result in results:
        actual = planned(recording, {result.name: result.read_text("utf-8")})
        if actual != expected:
            raise Failure("\n".join([f"{result.name} differs", *difflib.unified_diff(expected, actual, lineterm="")]))
    return int(done.stdout)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("fill_module", "cache"):
        parser.add_argument(name, type=lambda text: Path(text).resolve())
    arguments = parser.parse_args()
    filled = []
    for example in choose(arguments.cache):
        try:
            with tempfile.TemporaryDirectory() as scratch:
                filled.append(judge(arguments.fill_module, arguments.cache, example, Path(scratch)))
            print(f"{example.name}: equal with {filled[-1]} variables", flush=True)
        except Failure as failure:
            print(f"{example.name}: {failure}", flush=True)
    print(f"{len(filled)} of {MODULES} modules have equal plans, with {sum(filled)} filled variables")
    return 0 if len(filled) == MODULES else 1


if __name__ == "__main__":
    sys.exit(main())
