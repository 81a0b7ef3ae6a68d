#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Builds and runs the programs of the last release, and compares their results with those of that release.

The programs are in released/, and released/programs.jsonl lists them. They are built against the source tree of
BUILD_DIR, in which tfpp_compiled, tfpp_functions_archive, tfpp_run_program and tfpp_command must be up to date.
docs/contributing/releasing.md says what to do about a failure.
"""
import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path

RELEASED = Path(__file__).resolve().parent / "released"
TABLE = RELEASED / "programs.jsonl"
# The results must not depend on the developer's settings, or on whether this is CI.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not re.match("TF_|TFPP_UPDATE_GOLDEN$|CI$", name)}
ENVIRONMENT |= {"TF_CLI_CONFIG_FILE": os.devnull, "CHECKPOINT_DISABLE": "1", "BOOST_TEST_COLOR_OUTPUT": "no"}


@dataclass
class Program:
    name: str
    # The files and folders of released/ that are copied into the working directory.
    inputs: list[str]
    # The sources of each executable.
    executables: dict[str, list[str]]
    # Shell commands, each with the exit status and the digest of the files that the release gave for it.
    runs: dict[str, str]
    # The arguments of each `tfpp gen` that the build runs.
    classes: list[list[str]] = field(default_factory=list)
    flags: list[str] = field(default_factory=list)
    header_only: bool = False
    needs_terraform: bool = False


def write_table(programs: list[Program]) -> None:
    rows = [{key: value for key, value in asdict(program).items() if value} for program in programs]
    TABLE.write_text("".join(json.dumps(row) + "\n" for row in rows), "utf-8")


def run(command: list[str], folder: Path, **variables: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(command, cwd=folder, env=ENVIRONMENT | variables, stdin=subprocess.DEVNULL, errors="replace",
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", check=False)


def copy_inputs(program: Program, folder: Path) -> Path:
    folder.mkdir(parents=True)
    for path in (RELEASED / name for name in program.inputs):
        if path.is_dir():
            shutil.copytree(path, folder, dirs_exist_ok=True)
        else:
            shutil.copy(path, folder)
    return folder


def files_in(folder: Path) -> set[tuple[str, bytes]]:
    """Leaves out manifests, whose format may change, and source maps, which change with each edit of a program."""
    return {(str(file.relative_to(folder)), file.read_bytes()) for file in folder.rglob("*")
            if file.is_file() and file.suffix != ".map" and file.name != ".tfpp-manifest.json"}


class Build:
    def __init__(self, folder: Path) -> None:
        self.folder = folder.resolve()
        cache = dict(re.findall(r"^(\w+):\w+=(.*)$", (folder / "CMakeCache.txt").read_text("utf-8"), re.MULTILINE))
        self.compiler, self.tree = cache["CMAKE_CXX_COMPILER"], Path(cache["CMAKE_HOME_DIRECTORY"])
        self.command = str(self.folder / "tools/tfpp/tfpp")
        package = (folder / "tfpp-functions.pc").read_text("utf-8")
        self.libraries = [
            "-Wl,--whole-archive", f"{self.folder}/libtfpp_functions.a", "-Wl,--no-whole-archive",
            f"{self.folder}/libtfpp_run_program.a", f"{self.folder}/libtfpp_compiled.a", "-lboost_json", "-pthread",
            "-lboost_unit_test_framework", *re.findall("^Libs:(.*)", package, re.MULTILINE)[0].split()]

    def steps_for(self, program: Program) -> list[list[str]]:
        """Warnings are off, because a release may deprecate a name."""
        compile_ = ["ccache"] * bool(shutil.which("ccache")) + [
            self.compiler, "-std=c++23", "-w", f"-I{self.tree}/include", "-I.", "-DBOOST_TEST_DYN_LINK",
            *["-DTFPP_SEPARATE_COMPILATION"] * (not program.header_only), *program.flags, "-c"]
        link = [self.compiler, *["-fuse-ld=lld"] * bool(shutil.which("ld.lld"))]
        units = sorted({source for sources in program.executables.values() for source in sources})
        return [*([self.command, "gen", *arguments] for arguments in program.classes),
                *([*compile_, unit, "-o", f"{unit}.o"] for unit in units),
                *([*link, "-o", name, *(f"{source}.o" for source in sources),
                   *self.libraries * (not program.header_only)] for name, sources in program.executables.items())]


def check(program: Program, build: Build, results: Path, record: bool) -> tuple[str, str]:
    """Returns the verdict, and the reasons for a failure."""
    if program.needs_terraform and not shutil.which("terraform"):
        return ("FAILED" if record or os.environ.get("TFPP_REQUIRE_TERRAFORM") == "1" else "skipped") + \
            " (install Terraform)", ""
    with tempfile.TemporaryDirectory() as scratch:
        built = copy_inputs(program, Path(scratch, "build"))
        for step in build.steps_for(program):
            if (done := run(step, built)).returncode != 0:
                return "FAILED", done.stdout
        reasons = ""
        for number, (command, expected) in enumerate(program.runs.items(), 1):
            folder = copy_inputs(program, results / program.name / str(number))
            before = files_in(folder)
            done = run(["bash", "-o", "pipefail", "-c", command], folder, PATH=f"{built}:{os.environ['PATH']}",
                       TFPP_BUILD_DIR=str(build.folder))
            changes = sorted(files_in(folder) ^ before)
            actual = f"{done.returncode} {hashlib.sha256(repr(changes).encode()).hexdigest()[:12]}"
            if record:
                program.runs[command] = actual
            elif actual != expected:
                reasons += (f"`{command}` in {folder}\nexpected the exit status and digest {expected}, found {actual}\n"
                            f"changed files: {sorted({name for name, _ in changes})}\n{done.stdout}")
    return "FAILED" if reasons else "passed", reasons


def check_all(programs: list[Program], build: Build, results: Path, record: bool) -> bool:
    has_passed = True
    with ThreadPoolExecutor(int(os.environ.get("TFPP_JOBS", os.cpu_count() or 1))) as pool:
        outcomes = pool.map(lambda program: check(program, build, results, record), programs)
        for program, (verdict, reasons) in zip(programs, outcomes):
            print(f"{program.name}: {verdict}", flush=True)
            sys.stderr.write(textwrap.indent("".join(reasons.splitlines(keepends=True)[:100]), "    "))
            has_passed = has_passed and not verdict.startswith("FAILED")
    return has_passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, metavar="BUILD_DIR")
    parser.add_argument("names", nargs="*", metavar="NAME", help="check only the programs whose names start like this")
    parser.add_argument("--keep", action="store_true", help="keep the written files, even if all checks pass")
    parser.add_argument("--record", action="store_true", help="store the results as the expected ones")
    options = parser.parse_args()
    programs = [Program(**json.loads(line)) for line in TABLE.read_text("utf-8").splitlines()]
    chosen = [program for program in programs if program.name.startswith(tuple(options.names or [""]))]
    if not chosen:
        parser.error(f"{TABLE} lists no such program")
    if not all((options.build / name).exists() for name in ("tools/tfpp/tfpp", "libtfpp_functions.a")):
        parser.error(f"{options.build} lacks the command or the functions; build tfpp_command there")
    results = Path(tempfile.mkdtemp(prefix="tfpp-released-"))
    has_passed = check_all(chosen, Build(options.build), results, options.record)
    if options.record:
        write_table(programs)
    if has_passed and not options.keep:
        shutil.rmtree(results)
    else:
        print(f"The written files are in {results}", file=sys.stderr)
    return 0 if has_passed else 1


if __name__ == "__main__":
    sys.exit(main())
