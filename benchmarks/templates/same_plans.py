#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Renders and fills 20 public modules, and has Terraform compare the plans with those of the originals.

    benchmarks/templates/same_plans.py FILL_MODULE CACHE [--only REGEX] [--keep FOLDER] [--filled] [--no-terraform]

FILL_MODULE is the program of fill_module.cpp, and plain_json/prepare.py fills CACHE. The modules of values.json are
its folders with a plan that have the most variables, but at most two of a repository. Each has two sets of values,
which share those under "both". Rendering gets only these values, and filling gets the defaults too. A module's own
variable files are ignored. No module has a secret variable, so the results are planned without any values.

The whole JSON of the plans is compared, in both syntaxes, except for:
- the timestamp, the configuration, the variables and the checks of their validations;
- relevant attributes that a rendered result lacks, since a dropped branch refers to nothing.

Plans stay in CACHE/template_plans, so Terraform only runs for files that it has not seen. Remove that folder after a
change to the stubs. A time is the best of three, without loading, saving and the copy that filling is given.

Exits with 1 if a case fails. Without --only and --filled, also if rendering takes more than twice the time of filling.
"""
import argparse
import difflib
import functools
import hashlib
import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path[:0] = [str(Path(__file__).resolve().parents[1] / name) for name in ("plain_json", "public_modules")]
from examples import Example, Recording, read_json, write_json  # noqa: E402
from prepare import BACKEND  # noqa: E402
from record import OFFLINE, PROVIDER_META  # noqa: E402
from stubs import LIST, Failure, whole_plan  # noqa: E402

VALUES = Path(__file__).resolve().with_name("values.json")
SUFFIXES = (".tf", ".tf.json")
TIME_LIMIT = 2

# The text of each file, by name.
Files = dict[str, str]
Plan = dict[str, Any]


@dataclass
class Case:
    module: Example
    label: str
    values: dict[str, Any]

    @property
    def name(self) -> str:
        return f"{self.module.name}:{self.label}"


@dataclass
class Cost:
    rendered: float = 0
    filled: float = 0

    def __add__(self, other: "Cost") -> "Cost":
        return Cost(self.rendered + other.rendered, self.filled + other.filled)

    def __str__(self) -> str:
        return f"{self.rendered:,.0f} rendered / {self.filled:,.0f} filled = {self.ratio:.3f}"

    @property
    def ratio(self) -> float:
        return self.rendered / self.filled


@dataclass
class Measurement:
    hcl_bytes: Cost
    json_bytes: Cost
    milliseconds: Cost


def all_cases() -> Iterator[Case]:
    for name, sets in read_json(VALUES).items():
        owner, repository, *folder = name.split("/")
        module = Example(f"{owner}/{repository}", str(Path(*folder)))
        shared = sets.pop("both", {})
        for label, values in sets.items():
            yield Case(module, label, {**shared, **values})


def original_files(cache: Path, module: Example) -> Files:
    files = {}
    for file in (cache / "originals" / module.name).glob("*.tf"):
        without_backend = BACKEND.sub("", file.read_text("utf-8"))
        files[file.name] = PROVIDER_META.sub("", without_backend)
    return files


def write_files(folder: Path, files: Files) -> None:
    for name, text in files.items():
        (folder / name).write_text(text, "utf-8")


def bytes_of(results: Path, suffix: str) -> Cost:
    rendered = results / f"rendered{suffix}"
    filled = results / f"filled{suffix}"
    return Cost(rendered.stat().st_size, filled.stat().st_size)


def generate(program: Path, cache: Path, case: Case, results: Path) -> Measurement:
    results.mkdir(parents=True, exist_ok=True)
    for suffix in SUFFIXES:
        (results / f"rendered{suffix}").unlink(missing_ok=True)
        (results / f"filled{suffix}").unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        write_files(Path(scratch), original_files(cache, case.module))
        values = Path(scratch, "values.tfvars.json")
        write_json(values, case.values)
        done = subprocess.run([program, ".", values, results], cwd=scratch, capture_output=True, encoding="utf-8")
    if done.returncode != 0:
        raise Failure(f"{program.name} exits with {done.returncode}\n{done.stderr}")
    filling, rendering = (1000 * float(seconds) for seconds in done.stdout.split())
    return Measurement(bytes_of(results, ".tf"), bytes_of(results, ".tf.json"), Cost(rendering, filling))


def new_plan(cache: Path, module: Example, files: Files) -> str:
    """Plans a copy of the module in which `files` replace the configuration and the variable files."""
    with tempfile.TemporaryDirectory() as scratch:
        copy = Recording(Path(scratch), module)
        shutil.copytree(Recording(cache, module).folder, copy.folder, symlinks=True)
        for file in list(copy.root.iterdir()):
            if file.name.endswith((*SUFFIXES, ".tfvars", ".tfvars.json")) and file.name != "stub_override.tf.json":
                file.unlink()
        write_files(copy.root, files)
        # `path.cwd` differs for each copy.
        return whole_plan(copy).replace(scratch, "/scratch")


@functools.cache
def terraform_version() -> str:
    return subprocess.check_output([OFFLINE, "-schemas", LIST, "version"], encoding="utf-8")


def cached_plan(cache: Path, module: Example, files: Files) -> Plan:
    inputs = json.dumps([terraform_version(), module.name, files], sort_keys=True)
    stored = cache / "template_plans" / f"{hashlib.sha256(inputs.encode()).hexdigest()}.json"
    if not stored.exists():
        stored.parent.mkdir(exist_ok=True)
        stored.write_text(new_plan(cache, module, files), "utf-8")
    plan: Plan = read_json(stored)
    return plan


def comparable(plan: Plan) -> Plan:
    parts = {key: part for key, part in plan.items() if key not in ("timestamp", "configuration", "variables")}
    parts["checks"] = [check for check in plan.get("checks", []) if check["address"]["kind"] != "var"]
    parts["relevant_attributes"] = sorted(plan.get("relevant_attributes", []), key=json.dumps)
    return parts


def without_dropped_references(original: Plan, rendered: Plan) -> Plan:
    remaining = [each for each in original["relevant_attributes"] if each in rendered["relevant_attributes"]]
    return {**original, "relevant_attributes": remaining}


def lines_of(value: Any, path: str = "plan") -> Iterator[str]:
    """Yields each value with its path, so that a differing line names its resource."""
    if value and isinstance(value, dict):
        if isinstance(value.get("address"), str):
            path += f"({value['address']})"
        for key in sorted(value):
            yield from lines_of(value[key], f"{path}.{key}")
    elif value and isinstance(value, list):
        for index, element in enumerate(value):
            yield from lines_of(element, f"{path}[{index}]")
    else:
        yield f"{path} = {json.dumps(value)}"


def files_of_caller(original: Files) -> Files:
    """A shared module leaves its provider to its caller, and azurerm has no plan without `features`."""
    text = "\n".join(original.values())
    if 'resource "azurerm_' in text and 'provider "azurerm"' not in text:
        return {"caller.tf": 'provider "azurerm" {\n  features {}\n}\n'}
    return {}


def judge(cache: Path, case: Case, result: Path) -> None:
    original = original_files(cache, case.module)
    original["terraform.tfvars.json"] = json.dumps(case.values)
    caller = files_of_caller(original)
    expected = comparable(cached_plan(cache, case.module, {**caller, **original}))
    actual = comparable(cached_plan(cache, case.module, {**caller, result.name: result.read_text("utf-8")}))
    if result.name.startswith("rendered"):
        expected = without_dropped_references(expected, actual)
    before = list(lines_of(expected))
    after = list(lines_of(actual))
    if before != after:
        differences = difflib.unified_diff(before, after, "original", result.name, n=0, lineterm="")
        raise Failure("\n".join(["the plans differ", *differences]))


def report_costs(measurements: list[Measurement]) -> bool:
    """Returns whether the total time is within its limit."""
    hcl_bytes = sum((each.hcl_bytes for each in measurements), Cost())
    json_bytes = sum((each.json_bytes for each in measurements), Cost())
    milliseconds = sum((each.milliseconds for each in measurements), Cost())
    print(f"bytes of HCL: {hcl_bytes}")
    print(f"bytes of JSON: {json_bytes}")
    print(f"bytes of both: {hcl_bytes + json_bytes}")
    print(f"milliseconds of CPU: {milliseconds} (limit {TIME_LIMIT})")
    return milliseconds.ratio <= TIME_LIMIT


def survey(cases: list[Case], arguments: argparse.Namespace, output: Path) -> bool:
    """Returns whether the survey passes."""
    judged = "filled" if arguments.filled else "rendered"
    verdict = "saved" if arguments.no_terraform else f"equal when {judged}"
    measurements = []
    passed = 0
    for case in cases:
        results = output / case.module.name.replace("/", "+") / case.label
        try:
            measurement = generate(arguments.fill_module, arguments.cache, case, results)
            measurements.append(measurement)
            if not arguments.no_terraform:
                for suffix in SUFFIXES:
                    judge(arguments.cache, case, results / f"{judged}{suffix}")
        except Failure as failure:
            print(f"{case.name}: {failure}", flush=True)
            continue
        passed += 1
        print(f"{case.name}: {verdict}; bytes of HCL: {measurement.hcl_bytes}; "
              f"time: {measurement.milliseconds.ratio:.2f}", flush=True)
    print(f"{passed} of {len(cases)} cases are {verdict}; {len(measurements)} are measured")
    if not measurements:
        return False
    is_fast_enough = report_costs(measurements)
    if arguments.only or arguments.filled:
        return passed == len(cases)
    return passed == len(cases) and is_fast_enough


def absolute_path(text: str) -> Path:
    return Path(text).resolve()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("fill_module", type=absolute_path)
    parser.add_argument("cache", type=absolute_path)
    parser.add_argument("--only", default="", metavar="REGEX", help="select cases by OWNER/NAME/FOLDER:SET")
    parser.add_argument("--keep", type=absolute_path, metavar="FOLDER", help="keep the results in FOLDER/MODULE/SET")
    parser.add_argument("--filled", action="store_true", help="judge the filled results, not the rendered ones")
    parser.add_argument("--no-terraform", action="store_true", help="only measure the bytes and the times")
    arguments = parser.parse_args()
    cases = [case for case in all_cases() if re.search(arguments.only, case.name)]
    if not cases:
        parser.error("no case matches --only")
    for case in cases:
        if not Recording(arguments.cache, case.module).plan.exists():
            parser.error(f"{arguments.cache} lacks {case.module.name}; run plain_json/prepare.py")
    with tempfile.TemporaryDirectory() as scratch:
        passes = survey(cases, arguments, arguments.keep or Path(scratch))
    return 0 if passes else 1


if __name__ == "__main__":
    sys.exit(main())
