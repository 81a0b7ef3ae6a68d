#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Runs the examples of a page, and compares their output with what the page shows.

    run_examples.py PAGE COMPILER FLAG... -- LIBRARY...

docs/architecture/tests.md says which blocks are examples. If TFPP_RECORDS is set, the folder of each example is kept as
TFPP_RECORDS/DIRECTORY/PAGE/NUMBER for check_schemas.py. Exits with 77 if the page needs a missing program.
"""
import difflib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Optional

ROOT = Path(__file__).resolve().parents[2]
JUDGES = ROOT / "build/judges"
FENCED = re.compile(r"(?:(?<=\n\n)`([\w./-]+\.\w+)`:\n\n)?^```(\S*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SAVED_AS = {"json": "main.tf.json", "hcl": "main.tf", "text": "printed"}


@dataclass
class Block:
    number: int
    line: int
    language: str
    text: str
    output: Optional["Block"] = None


@dataclass
class Program:
    block: Block
    # The blocks of C++ that continue its `main`, and the commands that work on its files.
    continuations: list[Block] = field(default_factory=list)
    commands: list[Block] = field(default_factory=list)

    def source(self) -> str:
        """Returns one program for all continuations, because compiling is slow. TFPP_EXAMPLE selects one."""
        if not self.continuations:
            return self.block.text
        start = self.block.text.removesuffix("}\n")
        last_line = start.count("\n") + 1
        cases = "".join(f"case {each.number}: {{\n#line {last_line}\n{each.text}}} break;\n"
                        for each in self.continuations)
        return f'#include <cstdlib>\n#line 1\n{start}switch (std::atoi(std::getenv("TFPP_EXAMPLE"))) {{\n{cases}}}}}\n'


def schemas_used_in(folder: Path) -> str:
    """Returns the recorded schemas of the types that the files name, because a stub is slow to serve all of AWS."""
    files = [*folder.rglob("*.tf"), *folder.rglob("*.tf.json")]
    words = {word for file in files for word in re.findall(r"\w+", file.read_text("utf-8"))}
    schemas = json.loads(Path(os.environ["TFPP_REAL_SCHEMAS"]).read_bytes())
    for provider in schemas["provider_schemas"].values():
        for kind in [kind for kind in provider if kind.endswith("_schemas")]:
            provider[kind] = {name: schema for name, schema in provider[kind].items() if name in words}
    return json.dumps(schemas)


def read_page(text: str) -> tuple[list[Program], dict[str, str]]:
    """Returns the programs of a page, and its input files by name."""
    programs: list[Program] = []
    files = {"schemas.json": (ROOT / "examples/unit_tested/schemas.json").read_text("utf-8"),
             "aws.json": (ROOT / "examples/guards/aws.json").read_text("utf-8")}
    previous = None
    for number, match in enumerate(FENCED.finditer(text), 1):
        block = Block(number, text.count("\n", 0, match.start(3)), match[2], match[3])
        if match[1]:
            files[match[1]] = block.text
        elif block.language == "cpp" and re.search("^#include", block.text, re.MULTILINE):
            programs.append(Program(block))
        elif block.language == "cpp":
            programs[-1].continuations.append(block)
        elif block.language == "sh":
            programs[-1].commands.append(block)
        elif block.language in SAVED_AS and previous:
            previous.output = block
        previous = block
    return programs, files


def run(command: list[str], folder: Path, **variables: str) -> tuple[int, str]:
    done = subprocess.run(command, cwd=folder, env={**os.environ, **variables}, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", check=False)
    return done.returncode, done.stdout


class PageRun:
    def __init__(self, page: Path, files: dict[str, str], records: Path) -> None:
        self.page, self.files, self.records = page, files, records
        self.has_failed = False

    def fail(self, block: Block, message: str) -> None:
        print(f"{self.page}:{block.line}: {message}")
        self.has_failed = True

    def folder_of(self, block: Block) -> Path:
        return self.records / f"{block.number:02}"

    def write_files(self, folder: Path) -> None:
        for name, text in self.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, "utf-8")

    def try_program(self, program: Program, build: list[str], scratch: Path) -> None:
        self.write_files(scratch)
        (scratch / "main.cpp").write_text(program.source(), "utf-8")
        status, messages = run(build, scratch)
        if status != 0:
            self.fail(program.block, "the program or a continuation does not compile:\n" + messages)
            return
        printed = self.try_example(program.block, scratch / "main", "")
        self.validate(program.block)
        for block in program.continuations:
            self.try_example(block, scratch / "main", printed)
        for block in program.commands:
            self.try_commands(block, self.folder_of(program.block))

    def try_example(self, block: Block, executable: Path, printed_before: str) -> str:
        folder = self.folder_of(block)
        self.write_files(folder)
        # Examples of golden files must compare, and must not depend on whether this is CI.
        status, printed = run(["env", "-u", "CI", "-u", "TFPP_UPDATE_GOLDEN", str(executable)], folder,
                              TFPP_EXAMPLE=str(block.number), TFPP_DOCUMENTS=str(folder / "recorded-documents"),
                              BOOST_TEST_COLOR_OUTPUT="no")
        printed = printed.removeprefix(printed_before)
        (folder / "printed").write_text(printed, "utf-8")
        if status < 0 or (status != 0) != ("error:" in printed):
            self.fail(block, f'it exits with {status}, but must fail if and only if it prints "error:"\n{printed}')
        if block.output:
            self.compare(block.output, printed or (folder / SAVED_AS[block.output.language]).read_text("utf-8"))
        elif printed:
            self.fail(block, "the page does not show this output:\n" + printed)
        return printed

    def compare(self, shown: Block, actual: str) -> None:
        lines = difflib.unified_diff(shown.text.splitlines(), actual.rstrip("\n").splitlines(), "shown", "actual",
                                     lineterm="")
        if difference := "\n".join(lines):
            self.fail(shown, "the output differs:\n" + difference)

    def try_commands(self, block: Block, folder: Path) -> None:
        status, printed = run(["sh", "-ec", block.text], folder, PATH=f"{JUDGES / 'bin'}:{os.environ['PATH']}",
                              TF_CLI_CONFIG_FILE=str(JUDGES / "offline.tfrc"), TF_CLI_ARGS="-no-color")
        if status != 0 or (block.output and block.output.text not in printed):
            self.fail(block, "the commands fail, or do not print what is shown:\n" + printed)

    def validate(self, block: Block) -> None:
        """Lets Terraform judge the modules that a program has saved, if there are recorded schemas."""
        if not os.environ.get("TFPP_REAL_SCHEMAS"):
            return
        schemas = self.folder_of(block) / "used.schemas"
        terraform = [os.environ.get("TFPP_TERRAFORM_OFFLINE") or str(ROOT / "tests/terraform/replay/terraform-offline"),
                     "-schemas", str(schemas)]
        patterns = ["main.tf", "main.tf.json", "*/main.tf", "*/main.tf.json"]
        for module in {file.parent for pattern in patterns for file in self.folder_of(block).glob(pattern)}:
            schemas.write_text(schemas_used_in(self.folder_of(block)), "utf-8")
            for command in ("get", "validate"):
                status, printed = run([*terraform, command, "-no-color"], module)
                if status != 0:
                    self.fail(block, f"terraform {command} fails:\n{printed}")


def what_to_install(programs: list[Program]) -> str:
    if any(each.commands for each in programs) and not ((JUDGES / "offline.tfrc").exists() and shutil.which("tfpp")):
        return "run ./dev judges, and build the tfpp command"
    if any("find_terraform" in each.block.text for each in programs) and not shutil.which("terraform"):
        return "install terraform"
    return ""


def main(page: Path, arguments: list[str]) -> int:
    split = arguments.index("--")
    build = [*arguments[:split], "main.cpp", "-o", "main", *arguments[split + 1:]]
    programs, files = read_page(page.read_text("utf-8"))
    missing = what_to_install(programs)
    with tempfile.TemporaryDirectory() as scratch:
        records = Path(os.environ.get("TFPP_RECORDS", scratch), page.parent.name, page.stem)
        shutil.rmtree(records, ignore_errors=True)
        page_run = PageRun(page, files, records)
        for program in programs:
            if missing:
                program.commands.clear()
            if not missing or "find_terraform" not in program.block.text:
                page_run.try_program(program, build, Path(scratch, "build"))
    # A page without programs would pass unnoticed.
    if page_run.has_failed or not programs:
        return 1
    print(missing or f"{len(programs)} programs work as shown")
    return 77 if missing else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), sys.argv[2:]))
