#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks out the folders of folders.json, has Terraform validate and plan them, and keeps the results in CACHE.

    benchmarks/plain_json/prepare.py CLONES SCHEMAS CACHE [--choose]

CLONES/OWNER/NAME must be a clone of each listed repository; nothing is downloaded. SCHEMAS holds PROVIDER-VERSION.json
for each listed provider, and TFPP_SCHEMAS the schemas of small providers such as random. CACHE must be empty or new.
"""
import argparse
import functools
import hashlib
import json
import os
import re
import shutil
import sys
from collections import Counter, deque
from collections.abc import Iterator
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "public_modules"))
from examples import Example, Recording, read_json, write_json  # noqa: E402
from install import Checkouts, NotRecorded, argument, blocks, install  # noqa: E402
from record import adapt_to_stub, recorded_schema, used_schemas  # noqa: E402
from stubs import LIST, Failure, plan, validate  # noqa: E402

TABLE = LIST.parents[2] / "include/tfpp/impl/language/grammar/attribute_blocks.def"
ATTRIBUTES = re.findall(r'^\{"(\w+)", "(?:\w+\.)*(\w+)", "[^*"]*"', TABLE.read_text("utf-8"), re.M)
GROUP_SIZES = {"aws with blocks": 16, "aws": 14, "azurerm with blocks": 8, "azurerm": 10, "google": 12}
BACKEND = re.compile(r'^([ \t]+)(backend +"\w+"|cloud) *\{( *\}|.*?^\1\})', re.M | re.S)


@functools.cache
def schema_in(file: Path) -> Any:
    (schema,) = read_json(file)["provider_schemas"].values()
    return schema


def schema_of(folder: Path, versions: dict[str, str], provider: str) -> Any:
    name = provider.removesuffix("-beta")
    return schema_in(folder / f"{name}-{versions[name]}.json") if name in versions else recorded_schema(name)


def made_up_variables(root: Path) -> dict[str, Any]:
    """Returns values for the variables that have none, so that more folders have a plan."""
    given = "\n".join(file.read_text("utf-8") for file in (*root.glob("terraform.tfvars"), *root.glob("*.auto.tfvars")))
    values = {}
    for (name,), body in blocks(root, "variable"):
        if re.search(r"^\s*default *=", body, re.M) or argument(given, name):
            continue
        text = "10.0.0.0/16" if "cidr" in name else name
        by_type = {"number": 1, "bool": True, "list(string)": [text] * 3, "set(string)": [text],
                   "map(string)": {"key": text}, "list": [], "set": [], "map": {}, "object": {}}
        declared = argument(body, "type")
        values[name] = next((value for start, value in by_type.items() if declared.startswith(start)), text)
    return values


def record_valid(clones: Checkouts, example: Example, recording: Recording, schemas: Path) -> None:
    """Lays a folder out with the newest providers that accept it."""
    reasons = []
    for versions in read_json(LIST)["providers"]:
        shutil.rmtree(recording.folder, ignore_errors=True)
        folders = install(clones, example, recording.tree)
        (recording.root / ".terraform.lock.hcl").unlink(missing_ok=True)
        used = used_schemas(folders, functools.partial(schema_of, schemas, versions))
        write_json(recording.schemas, adapt_to_stub(folders, used))
        try:
            return validate(recording)
        except Failure as failure:
            reasons.append(str(failure))
    raise NotRecorded(reasons[0])


def record(clones: Checkouts, example: Example, arguments: argparse.Namespace) -> bool:
    """Returns whether the folder is valid. Only a valid one stays in the cache."""
    recording = Recording(arguments.cache, example)
    try:
        record_valid(clones, example, recording, arguments.schemas)
    except NotRecorded as reason:
        print(f"{example.name}: invalid:", *str(reason).splitlines()[:2], flush=True)
        shutil.rmtree(recording.folder, ignore_errors=True)
        return False
    write_json(recording.root / "made_up.auto.tfvars.json", made_up_variables(recording.root))
    for file in recording.root.glob("*.tf"):
        file.write_text(BACKEND.sub("", file.read_text("utf-8")), "utf-8")
    try:
        write_json(recording.plan, plan(recording))
        print(f"{example.name}: planned", flush=True)
    except Failure as failure:
        write_json(recording.plan, None)
        print(f"{example.name}: valid, but", *str(failure).splitlines()[:2], flush=True)
    return True


def group_of(folder: Path) -> str | None:
    """Returns nothing for a folder that is no candidate."""
    files = list(folder.glob("*.tf"))
    if any(folder.glob("*.tf.json")) or not all(map(Path.is_file, files)) or sum(map(os.path.getsize, files)) > 50_000:
        return None
    if not all(argument(body, "source").startswith(".") for _, body in blocks(folder, "module")):
        return None
    resources = [(labels[0], body) for labels, body in blocks(folder, "resource")
                 if labels[0].startswith(("aws_", "azurerm_", "google_"))]
    if len(resources) < 3:
        return None
    provider: str = Counter(type_.split("_")[0] for type_, _ in resources).most_common(1)[0][0]
    has_blocks = any(type_ == owner and re.search(rf"^\s*{name} *\{{", body, re.M)
                     for type_, body in resources for owner, name in ATTRIBUTES)
    return f"{provider} with blocks" if has_blocks else provider


def digest(name: str) -> bytes:
    return hashlib.sha256(name.encode()).digest()


def choose(clones: Checkouts, arguments: argparse.Namespace) -> Iterator[dict[str, str]]:
    """Follows the rule of the list, and records the folders on the way."""
    candidates: dict[str | None, dict[str, list[Example]]] = {}
    for repository in sorted(clones.commits, key=digest):
        tree = arguments.cache / "originals" / repository
        for folder in sorted({str(file.parent.relative_to(tree)) for file in tree.rglob("*.tf")}, key=digest):
            of_group = candidates.setdefault(group_of(tree / folder), {})
            of_group.setdefault(repository, []).append(Example(repository, folder))
    for group, missing in GROUP_SIZES.items():
        turns = deque(iter(examples) for examples in candidates[group].values())
        while missing:
            if not turns:
                sys.exit(f"the group '{group}' lacks {missing} folders")
            turn = turns.popleft()
            if valid := next((each for each in turn if record(clones, each, arguments)), None):
                yield {"repository": valid.repository, "folder": valid.folder, "group": group}
                missing -= 1
                turns.append(turn)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("clones", "schemas", "cache"):
        parser.add_argument(name, type=lambda text: Path(text).resolve())
    parser.add_argument("--choose", action="store_true", help="apply the rule again, and rewrite the list")
    arguments = parser.parse_args()
    if any(arguments.cache.glob("*")):
        parser.error(f"{arguments.cache} is not empty; remove it, or name a new folder")
    if "TFPP_SCHEMAS" not in os.environ:
        parser.error("set TFPP_SCHEMAS")
    listed = read_json(LIST)
    clones = Checkouts(arguments.clones, listed["commits"])
    for repository, commit in clones.commits.items():
        clones.export(repository, commit, arguments.cache / "originals" / repository)
    if arguments.choose:
        listed["folders"] = list(choose(clones, arguments))
        LIST.write_text(json.dumps(listed, indent=2) + "\n", "utf-8")
        return 0
    verdicts = [record(clones, Example(each["repository"], each["folder"]), arguments) for each in listed["folders"]]
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
