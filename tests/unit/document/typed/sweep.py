#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Tests generated classes on whole schemas.

programs  Writes random C++ programs over the typed API and runs them. `tfpp check` must accept
          their documents, and so must Terraform if TFPP_SCHEMAS is set.
headers   Compiles each generated header on its own and instantiates its class.
"""
import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from random_program import RandomProgram

ROOT = Path(__file__).resolve().parents[4]
OFFLINE = os.environ.get("TFPP_TERRAFORM_OFFLINE") or ROOT / "tests/terraform/replay/terraform-offline"
FLAGS = ["-std=gnu++23", f"-I{ROOT}/include", "-I.", "-Wall", "-Wextra", "-Wpedantic",
         "-Wconversion", "-Wshadow", "-Werror"]
SECTIONS = {"": "resource_schemas", "data": "data_source_schemas",
            "ephemeral": "ephemeral_resource_schemas"}
PROGRAMS_PER_FILE = 100
compiled_classes = set()  # Versions of a provider have many identical headers.


def run(*command):
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        sys.exit(f"failed: {' '.join(map(str, command))}\n{(result.stdout + result.stderr)[:6000]}")
    return result.stdout


def generate(options, schema):
    """Generates the library `g`. Returns the address, class and header of each entry."""
    command = [options.tfpp, "gen", "--name=g", f"--schemas={schema}"]
    run(*command)
    return [line.split("\t") for line in run(*command, "--list").splitlines()]


def in_parallel(options, function, items):
    with ThreadPoolExecutor(options.jobs) as pool:
        try:
            list(pool.map(function, items))
        finally:
            pool.shutdown(cancel_futures=True)


def sweep_programs(options, schema, rng):
    providers = json.loads(schema.read_text())["provider_schemas"]
    subjects = []
    for address, name, header in generate(options, schema):
        kind, _, type_name = address.rpartition(".")
        subjects += [(kind, name, header, each[SECTIONS[kind]][type_name]["block"])
                     for each in providers.values() if type_name in each.get(SECTIONS.get(kind), {})]
    programs = [RandomProgram(rng, f"p{i}", *rng.choice(subjects)) for i in range(options.count)]
    module = Path(tempfile.mkdtemp(dir="."))

    def build_and_run(first):
        batch = programs[first:first + PROGRAMS_PER_FILE]
        lines = [f"#include <{each.header}>" for each in batch]
        lines += ["using namespace tfpp;", *(each.source for each in batch), "int main() {"]
        lines += [f'{each.name}().save("{module}/{each.name}.tf.json");' for each in batch]
        Path(f"{first}.cpp").write_text("\n".join(lines) + "\n}\n")
        run(options.compiler, *FLAGS, "-Wno-deprecated-declarations", f"{first}.cpp", "-o", str(first))
        run(f"./{first}")

    in_parallel(options, build_and_run, range(0, len(programs), PROGRAMS_PER_FILE))
    for each in programs:
        written = (module / f"{each.name}.tf.json").read_text()
        if lost := set(re.findall(r"text\d+_", each.source)) - set(re.findall(r"text\d+_", written)):
            sys.exit(f"{lost} is missing from the output of\n{each.source}")
    required = {source.split("/")[-1]: {"source": source} for source in providers}
    (module / "main.tf.json").write_text(json.dumps(
        {"terraform": {"required_providers": required}, "variable": RandomProgram.VARIABLES}))
    run(options.tfpp, "check", module, f"--schemas={schema}")
    if not os.environ.get("TFPP_SCHEMAS"):
        return f"{len(programs)} programs pass check; set TFPP_SCHEMAS to ask Terraform too"
    run(OFFLINE, "-schemas", schema, f"-chdir={module}", "validate", "-no-color")
    return f"{len(programs)} programs pass check and Terraform"


def reaches_the_end(command, source):
    """Returns whether a file of templates compiles without a message. A final error stops the
    compiler before it instantiates tfpp's own functions, which takes g++ five times as long."""
    result = subprocess.run([*command[:-1], "-Wfatal-errors", "-xc++", "-"], capture_output=True, text=True,
                            input=source.read_text() + 'static_assert(false, "the end");', check=False)
    return "the end" in result.stderr.partition("\n")[0]


def sweep_headers(options, schema, rng):
    generate(options, schema)
    if not Path("base.hpp").exists():
        Path("base.hpp").write_text("#include <tfpp/typed.hpp>\n")
        eager = ["-fpch-instantiate-templates"] if "clang" in options.compiler else []
        run(options.compiler, *FLAGS, *eager, "base.hpp", "-o", "base.hpp.gch")
    headers = sorted(Path("g").rglob("*.hpp"))
    headers = rng.sample(headers, min(options.count, len(headers)))

    def compile_alone(header):
        text = header.read_text()
        scope = re.search(r"^namespace (\S+::generated::\w+) \{", text, re.M)
        if scope and text in compiled_classes:
            return
        compiled_classes.add(text)
        classes = re.findall(r"^struct (\w+)\s+:", text, re.M) if header.stem != "functions" else []
        source = header.with_suffix(".cpp")
        source.write_text(f"#include <{header}>\n" + "".join(
            f"static_assert(sizeof({scope[1]}::{name}<>) != 0);\n" for name in classes))
        command = [options.compiler, *FLAGS, "-include", "base.hpp", "-fsyntax-only", source]
        if not (classes and reaches_the_end(command, source)):
            run(*command)

    in_parallel(options, compile_alone, headers)
    return f"{len(headers)} headers compile"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("what", choices=["programs", "headers"])
    parser.add_argument("tfpp", type=os.path.abspath)
    parser.add_argument("schemas", nargs="+", type=lambda path: Path(path).resolve())
    parser.add_argument("--compiler", default="g++")
    parser.add_argument("--count", type=int, default=100, help="the most to try for each schema")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    options = parser.parse_args()
    seed = int(os.environ.get("TFPP_TEST_SEED", 1))
    print(f"TFPP_TEST_SEED={seed}")
    sweep = sweep_programs if options.what == "programs" else sweep_headers
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for schema in options.schemas:
            print(f"{schema.name}: {sweep(options, schema, random.Random(seed))}", flush=True)


if __name__ == "__main__":
    main()
