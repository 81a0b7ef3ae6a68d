# SPDX-License-Identifier: BSL-1.0
"""Lays out a root and the remote modules that it calls as `terraform init` does, but from checkouts.

Blocks are found by their layout: a block starts and ends in the first column, and its arguments are indented alike.
"""
import operator
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

from examples import Example, write_json

REGISTRY_SOURCE = re.compile(r"(?:registry\.terraform\.io/)?([\w-]+)/([\w-]+)/(\w+)(?://(.*))?")
GITHUB_SOURCE = re.compile(r"(github\.com/|(?:git::)?git@github\.com:|git::(?:https://|ssh://git@)github\.com/)"
                           r"([\w-]+/[\w.-]+?)(\.git)?(?://([^?]*))?(?:\?ref=(\w[\w./+-]*))?")
COMPARISONS = {"": operator.eq, "=": operator.eq, "!=": operator.ne, ">": operator.gt, ">=": operator.ge,
               "<": operator.lt, "<=": operator.le}


class NotRecorded(Exception):
    """Says why Terraform cannot plan an example."""


def blocks(folder: Path, kind: str) -> Iterator[tuple[list[str], str]]:
    """Yields the labels and the body of each top-level block of a kind."""
    header = rf'^{kind}((?: +"?[\w-]+"?)+) *\{{(?:([^\n]*)\}} *$|(.*?)^\}})'
    for file in sorted(folder.glob("*.tf")):
        text = re.sub(r"^/\*.*?\*/", "", file.read_text("utf-8"), flags=re.M | re.S)
        for labels, line, lines in re.findall(header, text, re.M | re.S):
            yield labels.replace('"', "").split(), lines or f" {line}"


def argument(body: str, name: str) -> str:
    """Returns the first line of an argument's expression without quotes, or nothing."""
    first = re.search(r'^([ \t]*)[\w-]+ *[={"]', body, re.M)
    indent = first[1] if first else ""
    found = re.search(rf'^{indent}{name} *= *(?:"([^"\n]*)"|(.*))', body, re.M)
    return found[1] or found[2] or "" if found else ""


def allows(constraints: str, version: tuple[int, ...]) -> bool:
    for sign, text in re.findall(r"([~<>=!]*) *v?([\d.]+)", constraints):
        given = tuple(map(int, text.split(".")))
        bound = (*given, 0, 0)[:3]
        fixed = max(len(given) - 1, 1)
        if not (version >= bound and version[:fixed] == bound[:fixed] if sign == "~>"
                else COMPARISONS[sign](version, bound)):
            return False
    return True


class Checkouts:
    """A folder with a Git clone at OWNER/NAME for each repository."""

    def __init__(self, folder: Path, commits: dict[str, str]) -> None:
        self.folder = folder
        self.commits = commits

    def git(self, repository: str, *arguments: str, given: bytes = b"") -> bytes:
        done = subprocess.run(["git", "-C", str(self.folder / repository), *arguments], input=given,
                              capture_output=True, check=False)
        if done.returncode != 0:
            raise NotRecorded(f"{repository}: {done.stderr.decode().strip()}")
        return done.stdout

    def commit(self, repository: str) -> str:
        if repository not in self.commits:
            raise NotRecorded(f"the list has no commit for {repository}")
        return self.commits[repository]

    def release(self, repository: str, constraints: str) -> str:
        """Returns the newest tag that fits. Later tags than the listed commit do not count, so the choice lasts."""
        tags = self.git(repository, "tag", "--merged", self.commit(repository)).decode().split()
        versions = {tuple(map(int, tag.lstrip("v").split("."))): tag
                    for tag in tags if re.fullmatch(r"v?\d+\.\d+\.\d+", tag)}
        fitting = [version for version in versions if allows(constraints, version)]
        if not fitting:
            raise NotRecorded(f"{repository} has no release {constraints}")
        return versions[max(fitting)]

    def export(self, repository: str, revision: str, to: Path) -> None:
        """Unlike `git archive`, this ignores `export-ignore`, and skips files that a partial clone lacks."""
        entries = re.findall(r"(\d+) blob (\w+)\t([^\0]+)", self.git(repository, "ls-tree", "-rz", revision).decode())
        contents = self.git(repository, "cat-file", "--batch", given="\n".join(e[1] for e in entries).encode())
        at = 0
        for mode, _, name in entries:
            start = contents.index(b"\n", at) + 1
            size = contents[at:start].split()[-1]
            if size == b"missing":
                at = start
                continue
            at = start + int(size) + 1
            (to / name).parent.mkdir(parents=True, exist_ok=True)
            if mode == "120000":
                (to / name).symlink_to(contents[start:at - 1].decode())
            else:
                (to / name).write_bytes(contents[start:at - 1])


def git_address(github: re.Match[str]) -> str:
    """Returns a source as modules.json has it, where the shorthands for GitHub are written out."""
    host, repository, suffix, folder, ref = github.groups("")
    if host == "github.com/":
        host, suffix = "git::https://github.com/", ".git"
    elif host.endswith(":"):
        host = "git::ssh://git@github.com/"
    return host + repository + suffix + (folder and f"//{folder}") + (ref and f"?ref={ref}")


def install_package(checkouts: Checkouts, root: Path, key: str, body: str) -> dict[str, str]:
    """Writes the remote module that a `module` block calls, and returns its record for modules.json."""
    source = argument(body, "source")
    package = Path(".terraform/modules", key)
    if registry := REGISTRY_SOURCE.fullmatch(source):
        repository = f"{registry[1]}/terraform-{registry[3]}-{registry[2]}"
        tag = checkouts.release(repository, argument(body, "version"))
        checkouts.export(repository, tag, root / package)
        return {"Key": key, "Source": f"registry.terraform.io/{source[registry.start(1):]}",
                "Version": tag.lstrip("v"), "Dir": str(package / (registry[4] or ""))}
    if github := GITHUB_SOURCE.fullmatch(source):
        checkouts.export(github[2], github[5] or checkouts.commit(github[2]), root / package)
        return {"Key": key, "Source": git_address(github), "Dir": str(package / (github[4] or ""))}
    raise NotRecorded(f"the source {source!r} is not local, in the public registry or on GitHub")


def install_modules(checkouts: Checkouts, root: Path) -> tuple[list[Path], list[str]]:
    """Does the work of `terraform get`. Returns the folders of the modules, and a message for each that is missing."""
    records = [{"Key": "", "Source": "", "Dir": "."}]
    missing = []
    for caller in records:
        for (name,), body in blocks(root / caller["Dir"], "module"):
            source = argument(body, "source")
            key = f"{caller['Key']}.{name}".lstrip(".")
            if source.startswith(("./", "../")):
                if not (root / caller["Dir"] / source).is_dir():
                    missing.append(f"module.{key}: there is no folder {source}; Git submodules are not checked out")
                    continue
                clean = os.path.normpath(source)
                records.append({"Key": key, "Source": clean if clean.startswith("../") else f"./{clean}",
                                "Dir": os.path.normpath(os.path.join(caller["Dir"], source))})
                continue
            try:
                records.append(install_package(checkouts, root, key, body))
            except NotRecorded as reason:
                missing.append(f"module.{key}: {reason}")
    (root / ".terraform/modules").mkdir(parents=True, exist_ok=True)
    write_json(root / ".terraform/modules/modules.json", {"Modules": records})
    return sorted({(root / record["Dir"]).resolve() for record in records}), missing


def install(checkouts: Checkouts, example: Example, tree: Path) -> list[Path]:
    """Writes the example's repository to `tree`, and returns the folders of all modules that the example uses."""
    checkouts.export(example.repository, checkouts.commits[example.repository], tree)
    root = tree / example.folder
    folders, missing = install_modules(checkouts, root)
    if missing:
        raise NotRecorded(missing[0])
    if example.var_file:
        (root / "example.auto.tfvars").write_bytes((root / example.var_file).read_bytes())
    if example.variables:
        write_json(root / "list.auto.tfvars.json", example.variables)
    return folders
