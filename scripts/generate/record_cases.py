#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Records the verdict of Terraform or OpenTofu on every configuration in a directory.

    scripts/generate/record_cases.py SOURCE TARGET [-j N]
    scripts/generate/record_cases.py --verify TARGET [--every N] [-j N]

TFPP_TERRAFORM names the program; the default is the `terraform` on PATH.

SOURCE has pairs of files NAME.tf.json and NAME.expect.json, or it is an earlier TARGET, such as
tests/terraform/cases. NAME.expect.json can have these keys:

    as      the name under which Terraform sees the file (main.tf.json)
    files   other files of the module, path -> text
    init    true: `terraform init` comes first
    stub    true: the provider `stub` of tests/terraform/cases/stub-provider.js is available (needs Node.js)

TARGET gets the configurations and a file of verdicts: verdicts.json for Terraform 1.11, and for
example verdicts/opentofu-1.11.json for another program. For each case it holds the keys above, the
diagnostics of `validate` with file, line and column, and, if `validate` finds no error, those of
`plan`. If `validate` only misses a module that `init` rejected, the diagnostics are those of `init`.

--verify compares the recording with the program: `validate` for every case, or every Nth, and
`plan` wherever the recorded plan has an error. It exits with 1 if they differ, and with 77 if the
program, its recording or Node.js is missing.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TERRAFORM = shutil.which(os.environ.get("TFPP_TERRAFORM") or "terraform")
STUB = Path(__file__).resolve().parents[2] / "tests/terraform/cases/stub-provider.js"
SKIPPED = 77
CRASH = {"severity": "error", "summary": "(the program crashes)"}


def run(env, cwd, *args):
    done = subprocess.run([os.path.abspath(TERRAFORM), *args], cwd=cwd, env=env, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=120, check=False)
    if b"TERRAFORM CRASH" in done.stderr or b"OPENTOFU CRASH" in done.stderr:
        return json.dumps({"diagnostic": CRASH, "diagnostics": [CRASH]})
    return done.stdout.decode("utf-8", "replace")


def diagnostics(entries):
    found = []
    for entry in entries:
        place = entry.get("range") or {}
        start = place.get("start", {})
        one = {"severity": entry["severity"], "summary": entry["summary"]}
        if place:
            one.update(file=place["filename"], line=start["line"], column=start["column"])
        if one not in found:
            found.append(one)
    return found


def diagnostics_of_events(env, cwd, command):
    lines = run(env, cwd, command, "-json", "-input=false").splitlines()
    events = [json.loads(line) for line in lines if line.startswith("{")]
    return diagnostics(e["diagnostic"] for e in events if "diagnostic" in e)


def has_error(found):
    return any(one["severity"] == "error" for one in found)


def observe(env, source, name, case, may_plan=True):
    work = Path(tempfile.mkdtemp(dir=env["RECORD_TMP"]))
    provider = None
    try:
        if case.get("stub"):
            provider = subprocess.Popen(["node", str(STUB), str(work) + ".sock"],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            env = dict(env, TF_REATTACH_PROVIDERS=provider.stdout.readline().decode().strip())
        file = work / case.get("as", "main.tf.json")
        file.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source / (name + ".tf.json"), file)
        for path, text in case.get("files", {}).items():
            (work / path).parent.mkdir(parents=True, exist_ok=True)
            (work / path).write_text(text, encoding="utf-8")
        initialized = diagnostics_of_events(env, work, "init") if case.get("init") else []
        verdict = {key: case[key] for key in ("as", "files", "init", "stage", "stub", "terraform") if key in case}
        said = run(env, work, "validate", "-json")
        if not said.startswith("{"):
            sys.exit(f"{name}: `validate` printed {said!r}")
        validated = json.loads(said)
        verdict["diagnostics"] = diagnostics(validated["diagnostics"])
        # Terraform 1.15 checks the arguments of a module call in `init`, and then installs nothing.
        if has_error(initialized) and [one["summary"] for one in verdict["diagnostics"]] == ["Module not installed"]:
            verdict["diagnostics"] = initialized
        if may_plan and not has_error(verdict["diagnostics"]):
            verdict["plan"] = diagnostics_of_events(env, work, "plan")
        return verdict
    finally:
        if provider:
            provider.stdin.close()
            provider.wait(timeout=10)
            provider.stdout.close()
        shutil.rmtree(work, ignore_errors=True)


def environment(tmp):
    """Returns an environment without the developer's settings, in which no provider can be downloaded."""
    env = {k: v for k, v in os.environ.items() if not k.startswith("TF_")}
    mirror = Path(tmp) / "no-providers"
    mirror.mkdir()
    config = Path(tmp) / "offline.tfrc"
    config.write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n')
    env.update(TF_CLI_CONFIG_FILE=str(config), CHECKPOINT_DISABLE="1", TF_IN_AUTOMATION="1",
               GOGC="400", GOMAXPROCS="1", RECORD_TMP=tmp)
    return env


def verdicts_file(env):
    said = run(env, env["RECORD_TMP"], "version")
    if not (found := re.match(r"(Terraform|OpenTofu) v(\d+\.\d+)", said)):
        sys.exit(f"{TERRAFORM} is neither Terraform nor OpenTofu: `version` printed {said!r}")
    program = f"{found[1].lower()}-{found[2]}"
    return "verdicts.json" if program == "terraform-1.11" else f"verdicts/{program}.json"


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


def record(env, source, target, jobs):
    cases = {p.name[:-len(".expect.json")]: read_json(p) for p in sorted(source.glob("*.expect.json"))}
    cases = cases or read_json(source / "verdicts.json")
    file = verdicts_file(env)
    with ThreadPoolExecutor(jobs) as pool:
        verdicts = list(pool.map(lambda n: observe(env, source, n, cases[n]), cases))
    if file != "verdicts.json":
        for verdict in verdicts:  # These two describe what Terraform 1.11 does.
            verdict.pop("terraform", None)
            verdict.pop("stage", None)
    (target / file).parent.mkdir(parents=True, exist_ok=True)
    if source != target:
        for name in cases:
            shutil.copyfile(source / (name + ".tf.json"), target / (name + ".tf.json"))
    lines = ",\n".join(json.dumps(n) + ": " + json.dumps(v, ensure_ascii=False, sort_keys=True)
                       for n, v in zip(cases, verdicts))
    (target / file).write_text("{\n" + lines + "\n}\n", encoding="utf-8")
    print(f"{len(cases)} cases in {file}")
    return 0


def comparable(found):
    """Removes what changes from run to run: the order of the diagnostics, and of the members of a cycle."""
    def summary(text):
        return "Cycle: " + ", ".join(sorted(text[7:].split(", "))) if text.startswith("Cycle: ") else text
    return sorted(json.dumps(dict(one, summary=summary(one["summary"])), sort_keys=True) for one in found)


def differences(env, folder, name, recorded):
    keys = ["diagnostics", "plan"] if has_error(recorded.get("plan", [])) else ["diagnostics"]
    seen = observe(env, folder, name, recorded, may_plan="plan" in keys)
    return [f"{name}: {key}\n  recorded: {recorded[key]}\n  seen:     {seen.get(key)}"
            for key in keys if comparable(seen.get(key, [])) != comparable(recorded[key])]


def verify(env, folder, every, jobs):
    file = folder / verdicts_file(env)
    if not file.exists():
        print(f"there is no {file.name}; install a recorded version with `./dev judges`")
        return SKIPPED
    cases = dict(list(read_json(file).items())[::every])
    with ThreadPoolExecutor(jobs) as pool:
        found = [text for texts in pool.map(lambda n: differences(env, folder, n, cases[n]), cases) for text in texts]
    print(*found, f"{len(cases)} cases, {len(found)} differences from {file.name}", sep="\n")
    return 1 if found else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    origin = parser.add_mutually_exclusive_group(required=True)
    origin.add_argument("--verify", action="store_true")
    origin.add_argument("source", nargs="?", type=Path)
    parser.add_argument("target", type=Path)
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("-j", type=int, default=os.cpu_count() or 1)
    options = parser.parse_args()
    for program, advice in ((TERRAFORM, "install Terraform, or name it in TFPP_TERRAFORM"),
                            (shutil.which("node"), "install Node.js")):
        if not program:
            print(advice)
            return SKIPPED if options.verify else 1
    with tempfile.TemporaryDirectory(prefix="record-cases-") as tmp:
        if options.verify:
            return verify(environment(tmp), options.target.resolve(), options.every, options.j)
        return record(environment(tmp), options.source.resolve(), options.target.resolve(), options.j)


if __name__ == "__main__":
    sys.exit(main())
