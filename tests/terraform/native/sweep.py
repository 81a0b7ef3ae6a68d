#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Compares the tfpp tool with Terraform on all configurations under some directories.

  format   `tfpp fmt` gives what `terraform fmt` gives, also after the spaces have been scrambled
  read     both give the same verdict, first summary and line for each native file, or for mutants
  convert  each file keeps its meaning in the other syntax, and `terraform fmt` leaves it alone
  cpp      the program from `tfpp cpp` compiles and writes the same configuration

TFPP_TERRAFORM names Terraform or OpenTofu; the default is the `terraform` on PATH.
repositories.tsv lists public repositories to run this on.
"""
import argparse
import collections
import concurrent.futures
import functools
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
TERRAFORM = os.environ.get("TFPP_TERRAFORM") or "terraform"
TERRAFORM = os.path.abspath(TERRAFORM) if os.sep in TERRAFORM else TERRAFORM
OFFLINE = os.environ.get("TFPP_TERRAFORM_OFFLINE") or ROOT / "tests/terraform/replay/terraform-offline"
NATIVE = (".tf", ".tfvars", ".tftest.hcl")
JSON = (".tf.json", ".tfvars.json", ".tftest.json")
LOAD_RULES = set(re.findall(r'"([\w-]+)",\s+load,', (ROOT / "include/tfpp/impl/language/diagnostic/rules.def").read_text()))
# Terraform stops with these after it has read the files, and before it evaluates anything.
NOT_INSTALLED = ("Missing required provider", "Missing required provisioner plugin", "Module not installed",
                 "Failed to load plugin schemas")
KNOWN = set(re.findall(r'\.(?:rule|summary) = "(.*?)",\s+\.why', (ROOT / "tests/terraform/known_differences.hpp").read_text()))
TOKEN = re.compile(r'<<-?\w+|[$%]\{|[\w-]+|\S|\n')
INSERTED = [*'{}[]()=,."#:?\n', "${", "%{", "/*", "1", "null", '"x"', "x", "x.y", "f()", "x {}\n", "x = 1\n", "[]", "{}"]


def run(*command, **options):
    environment = {**os.environ, "CHECKPOINT_DISABLE": "1", "GOGC": "400"}
    return subprocess.run(command, capture_output=True, env=environment, check=False, **options)


def read(path):
    return path.read_bytes().decode(errors="surrogateescape")


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(text.encode(errors="surrogateescape"))


@functools.cache
def target_flag():
    """Returns the tool's --target for the product and version that TERRAFORM prints."""
    product, version = re.match(r"(\w+) v(\d+\.\d+)", run(TERRAFORM, "version").stdout.decode()).groups()
    return f"--target={product.lower()}:{version}"


def suffix_of(path):
    return next(suffix for suffix in NATIVE + JSON if path.name.endswith(suffix))


class Sweep:
    def __init__(self, options, work):
        self.options, self.work, self.tool = options, work, options.tool.resolve()
        self.random = random.Random(options.seed)
        self.totals = collections.Counter()
        self.schemas = [f"--schemas={options.schemas.resolve()}"] if options.schemas else []

    def files(self, suffixes):
        found = sorted(path for folder in self.options.directories for path in folder.resolve().rglob("*")
                       if path.name.endswith(suffixes) and path.is_file() and not path.is_symlink())
        return self.random.sample(found, min(len(found), self.options.count or len(found)))

    def each(self, judge, inputs):
        """Calls judge(folder, input), which returns an outcome and, for a failure, its details."""
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            for outcome in pool.map(lambda pair: judge(self.work / str(pair[0]), pair[1]), enumerate(inputs)):
                self.record(*outcome)

    def record(self, outcome, failure=None):
        self.totals[outcome if failure is None else "FAILED: " + outcome] += 1
        if failure is not None:
            print(f"{outcome}: {failure}", flush=True)

    def format(self):
        origins = {}
        for number, path in enumerate(self.files(NATIVE)):
            scrambled = re.sub(r" +", lambda _: self.random.choice([" ", "   ", "\t"]), read(path))
            for variant, text in (("a", read(path)), ("b", re.sub(r"(?<=[,={])[ \t]+", "", scrambled))):
                name = f"{number}{variant}{suffix_of(path)}"
                origins[name] = path
                write(self.work / "ours" / name, text)
                write(self.work / "theirs" / name, text)
        run(self.tool, "fmt", self.work / "ours")
        run(TERRAFORM, "fmt", cwd=self.work / "theirs")
        for name, path in origins.items():
            if read(self.work / "ours" / name) == read(self.work / "theirs" / name):
                self.record("same text")
            else:
                self.record("other text", f"{path}\n" + run("diff", f"theirs/{name}", f"ours/{name}", cwd=self.work).stdout.decode()[:400])

    def mutant(self, text):
        tokens = list(TOKEN.finditer(text + "\n"))
        token = self.random.choice(tokens)
        lines = text.splitlines(keepends=True) or [""]
        line = self.random.randrange(len(lines))
        new = self.random.choice(INSERTED)
        return self.random.choice([
            *(text[:token.start()] + middle + text[token.end():]
              for middle in ("", new, f"{new} {token[0]}", self.random.choice(tokens)[0])),
            *("".join(lines[:line] + middle + lines[line + 1:]) for middle in (
                [], [self.random.choice(lines), lines[line]], [re.sub(r"= .*", lambda _: "= " + new, lines[line])],
                [re.sub(r"(= )?\{$", lambda match: "{" if match[1] else "= {", lines[line])]))])

    def read(self):
        texts = [(path, read(path)) for path in self.files(".tf")]
        if self.options.mutants:
            texts = [(path, self.mutant(text)) for path, text in self.random.choices(texts, k=self.options.mutants)]
        self.each(self.judge_reading, texts)

    def judge_reading(self, folder, case):
        path, text = case
        write(folder / "main.tf", text)
        answer = run(TERRAFORM, "validate", "-json", cwd=folder).stdout
        if not answer:
            return ("Terraform crashes",)
        theirs = [each for each in json.loads(answer)["diagnostics"] if each["severity"] == "error"]
        checked = run(self.tool, "check", target_flag(), "--format=github", "main.tf", cwd=folder)
        if checked.returncode not in (0, 1):
            return "tfpp fails", f"{path}: {checked.stderr}"
        ours = [(int(line), summary.replace("%2C", ",").replace("%3A", ":"), rule) for line, summary, rule in re.findall(
            r"^::error file=\./main\.tf,line=(\d+).*?title=(.*?) \[([\w-]+)\]::", checked.stdout.decode(errors="replace"), re.M)]
        errors = [((each.get("range") or {}).get("start", {}).get("line", 0), each["summary"])
                  for each in theirs if each["summary"] not in NOT_INSTALLED]
        if (ours and not errors and ours[0][2] in KNOWN) or (errors and errors[0][1] in KNOWN):
            return ("known difference",)
        if not errors:
            if not theirs and ours:
                return "false alarm", f"{path}: {ours[0]}"
            return ("only tfpp reads this far" if any(rule in LOAD_RULES for *_, rule in ours) else "both accept",)
        if any(errors[0] in ((line, summary), (0, summary)) for line, summary, _ in ours):
            return ("same first error",)
        quoted = (text.split("\n") + [""])[errors[0][0] - 1].strip()[:100]
        details = f"{path}: Terraform {errors[:2]}, tfpp {ours[:2]}: {quoted}"
        if not ours:
            return "missed", details
        if any(each[:2] in errors for each in ours):
            return ("same error, but Terraform lists another one first",)
        if errors[0][1].startswith("Missing close bracket on ") and errors[0][1] == ours[0][1]:
            return ("same error at a known other line",)
        return "other error", details

    def convert(self):
        self.each(self.judge_conversion, self.files(NATIVE + JSON))
        changed = run(TERRAFORM, "fmt", "-check", "-diff", "-recursive", cwd=self.work)
        if changed.returncode != 0:
            self.record("not formatted", (changed.stdout + changed.stderr).decode()[:6000])

    def judge_conversion(self, folder, path):
        folder.mkdir()
        number = (NATIVE + JSON).index(suffix_of(path))
        steps = [("json", JSON[number % 3]), ("hcl", NATIVE[number % 3])][::1 if number < 3 else -1]
        # `tfpp diff` also compares the called modules, so both sides must lack them.
        source = original = folder / ".original" / path.name
        write(original, read(path))
        for command, suffix in steps:
            target = folder / (path.name.removesuffix(suffix_of(path)) + suffix)
            result = run(self.tool, command, source, "-o", target,
                         "--target=terraform:1.11" if self.schemas else target_flag(), *self.schemas)
            if source == original and b"has errors" in result.stderr:
                return ("does not load",)
            if result.returncode == 0:
                result = run(self.tool, "diff", source, target, *self.schemas)
            if result.returncode != 0:
                return f"changed by tfpp {command}", f"{path}\n" + (result.stdout + result.stderr).decode()[-500:]
            source = target
        if not self.options.plan or number % 3 != 0:
            return ("same meaning",)
        plans = [self.plan(folder / f".{step}", file) for step, file in enumerate([path, *folder.glob("*.tf*")])]
        if any(each != plans[0] for each in plans):
            return "other plan", f"{path}: {[each[:200] for each in plans]}"
        return ("same plan" if plans[0].startswith("[") else "all " + plans[0],)

    def plan(self, folder, file):
        """Returns the planned changes, or the step that fails."""
        write(folder / ("main" + suffix_of(file)), read(file))
        terraform = [OFFLINE, "-schemas", self.options.schemas.resolve()] if self.schemas else [TERRAFORM]
        for step in (["validate"], ["plan", "-input=false", "-out=plan"], ["show", "-json", "plan"]):
            result = run(*terraform, *step, cwd=folder)
            if result.returncode != 0:
                return "rejected by " + step[0]
        plan = json.loads(result.stdout.replace(bytes(folder), b""))
        return json.dumps([plan.get("resource_changes"), plan.get("output_changes")])

    def cpp(self):
        classes = ["--classes=infra", *self.schemas] if self.schemas else []
        if classes:
            run(self.tool, "gen", "--name=infra", "-o", self.work, *self.schemas).check_returncode()
        batches, size = [[]], 0
        for number, path in enumerate(self.files(NATIVE + JSON)):
            copy = self.work / "in" / str(number) / ("main" + suffix_of(path))
            write(copy, read(path))
            run(self.tool, "fmt", copy)
            code = run(self.tool, "cpp", copy, f"--namespace=n{number}", *classes)
            if code.returncode != 0:
                self.record("does not load", None if b"has errors" in code.stderr else f"{path}: {code.stderr}")
                continue
            if (size := size + len(code.stdout)) > 600_000:
                batches, size = [*batches, []], 0
            batches[-1].append((path, copy, code.stdout.decode()))
        self.each(self.judge_program, batches)

    def judge_program(self, folder, batch):
        calls = "".join(
            f'  try {{ n{copy.parent.name}::{copy.name.replace(".", "_")}().save("{copy.parent.name}{copy.name}"); }}'
            f' catch (const tfpp::Error& error) {{ std::puts(error.what()); }}\n' for _, copy, _ in batch)
        write(folder / "main.cpp", "".join(f'#line 1 "{path}"\n{code}' for path, _, code in batch)
              + f"#include <tfpp/write_hcl.hpp>\nint main() {{\n{calls}}}\n")
        result = run(self.options.compiler, "-std=c++23", "-Wall", "-Wextra", "-Wshadow", "-Werror",
                     "-Wno-deprecated-declarations", f"-I{ROOT}/include", f"-I{self.work}", "main.cpp", cwd=folder)
        if result.returncode != 0:
            return "batch does not compile", "\n".join(re.findall(r".*(?:error|\.tf\S*:\d+).*", result.stderr.decode()))[:4000]
        print(run("./a.out", cwd=folder).stdout.decode(), end="")
        for path, copy, _ in batch:
            written = folder / (copy.parent.name + copy.name)
            if written.exists() and read(written) == read(copy):
                self.record("same bytes")
                continue
            result = run(self.tool, "diff", copy, written, *self.schemas)
            if result.returncode != 0:
                self.record("other document", f"{path}\n" + (result.stdout + result.stderr).decode()[:400])
            elif copy.suffix == ".json" and not self.schemas and not re.search(r',\s*"//":', read(copy)):
                self.record("other bytes", f"{path}\n" + run("diff", copy, written).stdout.decode()[:300])
            else:
                self.record("equal document")
        return ("batch compiles",)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("mode", choices=["format", "read", "convert", "cpp"])
    parser.add_argument("tool", type=Path, help="the tfpp program")
    parser.add_argument("directories", type=Path, nargs="+")
    parser.add_argument("--count", type=int, help="use only this many files")
    parser.add_argument("--mutants", type=int, help="read this many mutants instead of the files")
    parser.add_argument("--schemas", type=Path, help="convert with these schemas, and use typed classes")
    parser.add_argument("--plan", action="store_true", help="also compare the plans of the converted files")
    parser.add_argument("--compiler", default="g++")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        sweep = Sweep(options, Path(work))
        getattr(sweep, options.mode)()
    for outcome, count in sweep.totals.most_common():
        print(f"{count:6} {outcome}")
    return not sweep.totals or any(outcome.startswith("FAILED") for outcome in sweep.totals)


if __name__ == "__main__":
    sys.exit(main())
