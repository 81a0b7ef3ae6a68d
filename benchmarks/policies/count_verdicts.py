#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Runs the example's guards on deployed roots, and again with each rule broken; see docs/contributing/test-data.md.

    benchmarks/policies/count_verdicts.py JUDGE_POLICIES SCHEMAS CHECKOUTS
"""
import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

ACTIONS = r'(\b(?:Action|actions)"?\s*[=:]\s*)'
# These make every statement allow "*" to everyone, and remove every owner.
EDITS = [(ACTIONS + r'\[(?!\s*for )', r'\1["*",'), (ACTIONS + r'"[^"]*"', r'\1"*"'),
         (r'(\bactions\s*=\s*)([\w.]+)\n', r'\1concat(["*"], \2)\n'), (r'"Deny"', '"Allow"'),
         (r'(\bPrincipal"?\s*[=:]\s*)\{', r'\1"*", "Former": {'),
         (r'(?m)^\s*(dynamic "principals"|principals) \{', r'principals {\ntype = "AWS"\nidentifiers = ["*"]\n}\n\1 {'),
         (r'\bOwner\b', 'Team0')]
EDITED = (".tf", ".tfvars", ".json", ".tpl", ".tftpl")
PORTS = 'from_port = 22\nto_port = 22\n'
RULE = PORTS + 'protocol = "tcp"\ncidr_blocks = ["0.0.0.0/0"]\n'
DATABASE = "aws_(db_instance|(rds|docdb|neptune)_cluster)"
# For each guard, the types that it is about, and what an override file sets in the first such block of a root.
BREAKS = [("no_wildcard_actions", r"aws_iam_(\w+_)?(?<!password_)policy", ""),
          ("no_role_trusts_everyone", "aws_iam_role", ""),
          ("ssh_is_closed", "aws_(default_)?security_group", "ingress {\n" + RULE + "}"),
          ("ssh_is_closed", "aws_security_group_rule", RULE + 'type = "ingress"'),
          ("ssh_is_closed", "aws_vpc_security_group_ingress_rule",
           PORTS + 'ip_protocol = "tcp"\ncidr_ipv4 = "0.0.0.0/0"'),
          ("databases_are_encrypted", DATABASE, "storage_encrypted = false"),
          ("databases_are_protected", DATABASE, "deletion_protection = false"),
          ("databases_are_private", "aws_(db|rds_cluster|neptune_cluster)_instance", "publicly_accessible = true"),
          ("buckets_are_private", "aws_s3_bucket_public_access_block", "block_public_acls = false"),
          ("everything_has_an_owner", "aws_(s3_bucket|iam_role|security_group|route53_zone|cloudfront_distribution)",
           ""),
          ("instances_require_tokens", "aws_(instance|launch_template|launch_configuration)",
           'metadata_options {\nhttp_tokens = "optional"\n}'),
          ("images_are_our_own", r"data\.aws_ami", 'owners = ["amazon"]')]
GUARDS = {guard for guard, _, _ in BREAKS}
DECIDED = ("passes", "fails")
Results = dict[tuple[str, str], str]


def results(command: list[str], folder: Path) -> Results:
    """Maps each root and subject to its result."""
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, text=True, check=True)
    rows = [line.split("\t") for line in done.stdout.splitlines()]
    return {(root, subject): result for result, root, subject in rows}


def edit_texts(folder: Path) -> None:
    for file in folder.rglob("*"):
        if file.suffix in EDITED and file.is_file() and not file.is_symlink():
            text = file.read_text("utf-8", "replace")
            for pattern, replacement in EDITS:
                text = re.sub(pattern, replacement, text)
            file.write_text(text, "utf-8")


def override(root: Path, address: str, body: str) -> None:
    """Adds `body` to the block at `address`, in the directory of its module."""
    parts = re.sub(r'\[(\d+|"(\\.|[^"])*")\]', "", address).split(".")
    calls = []
    while parts[0] == "module":
        calls.append(parts[1])
        parts = parts[2:]
    if calls:
        modules = json.loads((root / ".terraform/modules/modules.json").read_text("utf-8"))["Modules"]
        root /= next(one["Dir"] for one in modules if one["Key"] == ".".join(calls))
    with open(root / "broken_override.tf", "a", encoding="utf-8") as file:
        file.write(f'{"data" if len(parts) == 3 else "resource"} "{parts[-2]}" "{parts[-1]}" {{\n{body}\n}}\n')


def break_rules(folder: Path, before: Results) -> set[tuple[str, str]]:
    """Breaks each rule once in each root that has its subject. Returns those roots and guards."""
    edit_texts(folder)
    broken = set()
    # This block would make up for that of a bucket.
    for root, address in before:
        if re.search(r"(^|\.)aws_s3_account_public_access_block\.", address):
            override(folder / root, address, "block_public_acls = false")
    # The rule resources come last in the table, and are the better sign of a root's style.
    for guard, types, body in reversed(BREAKS):
        pattern = re.compile(rf"(module\.[^.\[]+(\[.*?\])?\.)*{types}\.")
        for root, address in before:
            if (root, guard) not in broken and pattern.match(address):
                broken.add((root, guard))
                if body:
                    override(folder / root, address, body)
    return broken


def arguments_of(root: str, inputs: dict[str, str]) -> list[str]:
    workspace = [f"--workspace={inputs['workspace']}"] if "workspace" in inputs else []
    return [*workspace, *([f"--var-file={root}/{inputs['variable_file']}"] if "variable_file" in inputs else []), root]


def lucky_passes(judge: list[str], checkouts: Path, roots: dict[str, dict[str, str]]) -> list[str]:
    """Returns the verdicts that pass without an account and a workspace, and fail with one that the root names."""
    lucky = []
    for root, inputs in roots.items():
        plain = arguments_of(root, {name: value for name, value in inputs.items() if name != "workspace"})
        text = "".join(file.read_text("utf-8", "replace") for file in sorted((checkouts / root).glob("*.tf*"))
                       if file.is_file())
        options = [f"--account={account}" for account in sorted({"111122223333", *re.findall(r'"(\d{12})"', text)})[:3]]
        if "terraform.workspace" in text or "workspace" in inputs:
            options += [f"--workspace={name}" for name in sorted({"default", inputs.get("workspace", "prod")})]
        unknown = results([*judge, *plain], checkouts)
        for option in options:
            lucky += [f"in {root}, {key[1]} passes, but fails with {option}"
                      for key, result in results([*judge, option, *plain], checkouts).items()
                      if result == "fails" and unknown.get(key) == "passes"]
    return lucky


def holds(judge: list[str], checkouts: Path, entries: list[dict[str, Any]]) -> bool:
    roots = {str(Path(entry["repository"], root)): entry.get("inputs", {}).get(root, {})
             for entry in entries for root in entry["roots"]}
    command = [*judge, *(word for root, inputs in roots.items() for word in arguments_of(root, inputs))]
    before = results(command, checkouts)
    with tempfile.TemporaryDirectory() as scratch:
        for entry in entries:
            if entry["roots"]:
                shutil.copytree(checkouts / entry["repository"], Path(scratch, entry["repository"]), symlinks=True)
        broken = break_rules(Path(scratch), before)
        after = results(command, Path(scratch))

    count = Counter(before.values())
    valid = len(roots) - count["invalid"]
    answered = sum(all(before.get((root, guard)) in DECIDED for guard in GUARDS) for root in roots)
    policies = [key for key, result in before.items() if "." in key[1] and result != "planned"]
    decided = [key for key in policies if before[key] in DECIDED]
    print(f"the guards run on {valid - count['no plan']} of {valid} valid roots, of {len(roots)}")
    print(f"all ten guards answer on {answered} roots")
    print(f"the wildcard guard decides {len(decided)} of {len(policies)} policies")
    print(f"{len(broken)} broken rules: {dict(Counter(after.get(key, 'no plan') for key in broken))}")
    wrong = [f"in {root}, {subject} passes or has no plan although it is broken"
             for root, subject in [*decided, *sorted(broken)] if after.get((root, subject), "passes") == "passes"]
    wrong += lucky_passes(judge, checkouts, roots)
    print(*wrong, f"{len(wrong)} wrong passes", sep="\n", flush=True)
    return (count["no plan"] <= 0.1 * valid and answered >= 0.75 * valid and bool(policies)
            and len(decided) >= 0.97 * len(policies) and not wrong)


def main() -> int:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    program, schemas, checkouts = (Path(argument).resolve() for argument in sys.argv[1:])
    passed = True
    for name in ("more_roots.json", "roots.json"):
        print(f"== {name}")
        listed = json.loads(Path(__file__).with_name(name).read_text("utf-8"))
        entries = listed["repositories"] if isinstance(listed, dict) else listed
        passed = holds([str(program), str(schemas)], checkouts, entries) and passed
    return int(not passed)


if __name__ == "__main__":
    sys.exit(main())
