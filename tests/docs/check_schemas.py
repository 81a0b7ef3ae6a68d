#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks the code blocks of the guides against the providers' schemas in TFPP_REAL_SCHEMAS.

    check_schemas.py TFPP RECORDS PAGE...

RECORDS/DIRECTORY/PAGE/NUMBER is where run_examples.py ran a block. It holds the files that the program saved,
its output, and each document that it held (record_documents.cpp). A JSON or HCL block that is not a program's output
is checked as it stands. A mistake passes only if the program prints it. A block fails if it declares a type that is
in none of its checked documents. Exits with 77 if there are no schemas.
"""
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

# tests/build/package/generate/run.sh compiles this page's C++ and compares what it writes with the page's JSON.
COMPILED_ELSEWHERE = "typed-classes"
# The guide shows an action of this provider.
MADE_UP_PROVIDER = "acme"
SUFFIXES = {"json": ".tf.json", "hcl": ".tf"}
# The schema of the built-in provider is always used, so its findings do not depend on --schemas.
ARGUMENT_RULES = {"unsupported-argument", "unsupported-block", "missing-argument"}

FENCED = re.compile(r"^```(\S*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
FILE_NAME = re.compile(r"\n\n`[\w./-]+\.\w+`:\n+\Z")
INDENTED = re.compile(r"(?<=\n\n)(?: {4}.*\n)+")
DECLARED_IN_CPP = re.compile(r'\b(?:Resource|Data|Ephemeral)(?: \w+)?[({]\s*"(?!terraform_)(\w+_\w+)"')
DECLARED_IN_FILE = re.compile(r'"(?:resource|data|ephemeral)"\s*:\s*[{\[]|^\s*(?:resource|data|ephemeral) "', re.M)
TYPED_CLASS = re.compile(r"\baws::[A-Z]\w*(?: \w+)?\(")
# Other prefixes, such as local_ and time_, also start ordinary names. A pattern such as aws_s3_* is no type.
MENTIONED = re.compile(r"\b(?:aws|azurerm|google)_\w+\b(?!\*|\.hpp)")


@dataclass
class Block:
    place: str
    language: str
    text: str
    # What the block's program printed.
    printed: str = ""
    is_compiled: bool = False
    documents: list[Path] = field(default_factory=list)


def documents_in(folder: Path) -> list[Path]:
    files = [file for suffix in SUFFIXES.values() for file in folder.rglob("*" + suffix)]
    return sorted(file for file in files if ".terraform" not in file.parts)


def is_excerpt(code: str) -> bool:
    """Returns whether each line is on the page whose typed classes are compiled."""
    page = (Path(__file__).resolve().parents[2] / f"docs/{COMPILED_ELSEWHERE}.md").read_text("utf-8")
    return all(line in page for line in code.splitlines())


def blocks_of(page: Path, records: Path, scratch: Path) -> Iterator[Block]:
    """Yields the code blocks of a page, without those that show a program's output."""
    text = page.read_text("utf-8")

    def place(match: re.Match[str]) -> str:
        line = text.count("\n", 0, match.start()) + 1
        return f"{page}:{line}"

    shown: list[Path] = []
    follows_program = False
    for number, match in enumerate(FENCED.finditer(text), 1):
        block = Block(place(match), match[1], match[2])
        run = records / page.parent.name / page.stem / f"{number:02}"
        is_named = FILE_NAME.search(text, 0, match.start())
        is_output = follows_program and not is_named and block.language in [*SUFFIXES, "text"]
        follows_program = run.is_dir() or block.language == "sh"
        if run.is_dir():
            block.printed = (run / "printed").read_text("utf-8")
            block.is_compiled = True
            block.documents = documents_in(run)
        elif is_output:
            continue
        elif block.language in SUFFIXES and DECLARED_IN_FILE.search(block.text):
            file = scratch / page.parent.name / page.stem / str(number) / ("main" + SUFFIXES[block.language])
            file.parent.mkdir(parents=True)
            file.write_text(block.text, "utf-8")
            block.documents = [file]
            shown.append(file)
        elif block.language == "cpp" and page.stem == COMPILED_ELSEWHERE:
            block.is_compiled = True
            block.documents = shown
        elif block.language == "cpp" and is_named:
            # The next program includes this header.
            block.documents = documents_in(run.with_name(f"{number + 1:02}"))
            # package/sharing.sh builds the named files of that page, and checks what they generate.
            block.is_compiled = page.stem == "components"
        elif block.language == "c++":
            block.is_compiled = is_excerpt(block.text)
        yield block
    prose = FENCED.sub(lambda match: re.sub(r"[^\n]", "-", match[0]), text)
    for match in INDENTED.finditer(prose):
        yield Block(place(match), "", match[0])


def findings(tfpp: str, options: list[str], folders: set[Path]) -> list[Any]:
    command = [tfpp, "check", "--format", "json", *options, *map(str, sorted(folders))]
    result = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    if result.returncode not in (0, 1):
        sys.exit(f"tfpp check exits with {result.returncode}")
    return list(json.loads(result.stdout)["diagnostics"])


def schema_findings(tfpp: str, schemas: list[Path], blocks: list[Block]) -> dict[Path, list[Any]]:
    """Returns by file what only the schemas reveal. A document may be part of a module, so the rest says nothing."""
    folders = {file.parent for block in blocks for file in block.documents}
    found: dict[Path, list[Any]] = {}
    if folders:
        anyway = findings(tfpp, ["--no-schemas"], folders)
        for finding in findings(tfpp, [f"--schemas={file}" for file in schemas], folders):
            if finding not in anyway or finding["rule"] in ARGUMENT_RULES:
                found.setdefault(Path(finding["range"]["filename"]).resolve(), []).append(finding)
    return found


def types_in(schemas: list[Path]) -> set[str]:
    providers = [each for file in schemas for each in json.loads(file.read_bytes())["provider_schemas"].values()]
    kinds = ["resource_schemas", "data_source_schemas", "ephemeral_resource_schemas"]
    return {name for provider in providers for kind in kinds for name in provider.get(kind, {})}


def problems(block: Block, found: dict[Path, list[Any]], types: set[str]) -> Iterator[str]:
    for file in block.documents:
        for finding in found.get(file.resolve(), []):
            is_made_up = finding["rule"] == "missing-schema" and f'"{MADE_UP_PROVIDER}"' in finding["detail"]
            if not is_made_up and finding["detail"] not in block.printed:
                yield f"{finding['detail']} [{finding['rule']}]"
    checked = "".join(file.read_text("utf-8") for file in block.documents)
    for name in DECLARED_IN_CPP.findall(block.text):
        if f'"{name}"' not in checked:
            yield f"nothing checked {name}; show a whole program that adds it to a document"
    if TYPED_CLASS.search(block.text) and not block.is_compiled:
        yield "nothing compiled this typed class; show it in a cpp block of typed-classes.md"
    for name in MENTIONED.findall(block.text):
        if name not in types and not re.search(rf"\b{name}\b.*did you mean", block.printed, re.IGNORECASE):
            yield f"the schemas have no type {name}"


def main(tfpp: str, records: str, *pages: str) -> int:
    recorded = os.environ.get("TFPP_REAL_SCHEMAS")
    if not recorded:
        print("run ./dev judges, which records the schemas of the providers")
        return 77
    schemas = [Path(recorded)]
    types = types_in(schemas)
    with tempfile.TemporaryDirectory() as scratch:
        blocks = [block for page in pages for block in blocks_of(Path(page), Path(records), Path(scratch))]
        found = schema_findings(tfpp, schemas, blocks)
        lines = [f"{block.place}: {problem}" for block in blocks for problem in problems(block, found, types)]
    for line in dict.fromkeys(lines):
        print(line)
    print(f"checked {len({file for block in blocks for file in block.documents})} documents of {len(pages)} pages")
    return 1 if lines else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
