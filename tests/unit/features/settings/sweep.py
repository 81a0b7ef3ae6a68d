#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Sends random struct types through Terraform.

A generated program declares a variable of each type, gives it a value in a .tfvars file, and outputs
it. After `terraform apply`, the program reads `terraform output -json` back into the structs.
"""
import argparse
import os
import random
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
TERRAFORM = os.environ.get("TFPP_TERRAFORM") or "terraform"
TERRAFORM = os.path.abspath(TERRAFORM) if os.sep in TERRAFORM else TERRAFORM
STRINGS = ['""', '"a"', '"${x} %{y}"', r'"q\"\\\n"', '"é😀"', '"//"', '"null"']
SINGLE = {
    "bool": ["true", "false"],
    "int": ["0", "-1", "2147483647"],
    "std::int64_t": ["0", "INT64_MIN", "9007199254740993"],
    "std::uint64_t": ["UINT64_MAX", "1"],
    "double": ["0.1", "-2.5e-10", "1e21", "0.0"],
    "std::string": [f"std::string({text})" for text in STRINGS],
    "Color": ["Color::red", "Color::dark_green"],
}
NAMES = ["name", "port", "default_", "for_", "Size", "a1", "cidr_block", "type", "null"]
PROGRAM = """#include <tfpp/plan.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>
#include <iterator>
#include <map>
#include <set>
using namespace tfpp;
enum class Color { red, dark_green };
@types
void for_all(const auto& f) {
@calls
}
int main(int argc, char**) {
  Document doc;
  VariableValues values;
  if (argc == 1) {
    for_all([&]<class T>(const char* name, const T& value) {
      doc.add(Variable(name).type(types::of<T>()), Output(name).value(var(name)));
      values.set(name, value);
    });
    doc.save("main.tf.json");
    values.save("terraform.tfvars.json");
    return 0;
  }
  const State state = parse_outputs(std::string(std::istreambuf_iterator<char>(std::cin), {}));
  int failures = 0;
  for_all([&]<class T>(const char* name, const T& value) {
    const JsonValue& output = state.outputs.at(name).value;
    if (output.as<T>() == value && JsonValue(value).as<T>() == value) return;
    std::cerr << name << ": " << JsonValue(value) << " came back as " << output << '\\n';
    ++failures;
  });
  return failures == 0 ? 0 : 1;
}
"""


class Types:
    """Generates types. Each is a C++ name and a function that returns a random value."""

    def __init__(self, rng):
        self.rng = rng
        self.definitions = []

    def any(self, depth):
        kind = self.rng.choice(["single"] * 3 + (["vector", "set", "map", "struct"] if depth else []))
        if kind == "single":
            name = self.rng.choice(list(SINGLE))
            return name, lambda: self.rng.choice(SINGLE[name])
        if kind == "struct":
            return self.struct(depth - 1)
        inner, make = self.any(0 if kind == "set" else depth - 1)
        if kind == "map":
            name = f"std::map<std::string, {inner}>"
            return name, lambda: self.container(name, lambda: f"{{{self.rng.choice(STRINGS)}, {make()}}}")
        name = f"std::{kind}<{inner}>"
        return name, lambda: self.container(name, make)

    def container(self, name, make):
        return f"{name}{{{', '.join(make() for _ in range(self.rng.randint(0, 3)))}}}"

    def member(self, name, depth):
        inner, make = self.any(depth)
        form = self.rng.choice(["required", "default", "optional"])
        if form == "optional":
            return (f"std::optional<{inner}> {name};",
                    lambda: f"std::optional<{inner}>({self.rng.choice([make(), ''])})")
        return f"{inner} {name}{' = ' + make() if form == 'default' else ''};", make

    def struct(self, depth):
        names = self.rng.sample(NAMES, self.rng.randint(1, 5))
        # No object type can have `for` as its only attribute.
        members = [self.member(name, depth) for name in (["name"] if names == ["for_"] else names)]
        name = f"S{len(self.definitions)}"
        self.definitions.append(f"struct {name} {{ {' '.join(text for text, _ in members)} "
                                f"bool operator==(const {name}&) const = default; }};")
        return name, lambda: f"{name}{{{', '.join(make() for _, make in members)}}}"


def sweep(options, rng, count):
    types = Types(rng)
    calls = [f'  f("v{i}", {types.struct(2)[1]()});' for i in range(count)]
    source = PROGRAM.replace("@types", "\n".join(types.definitions)).replace("@calls", "\n".join(calls))
    with tempfile.TemporaryDirectory() as folder:
        def run(*command, text=None):
            return subprocess.run(command, cwd=folder, input=text, check=True, stdout=subprocess.PIPE,
                                  env={**os.environ, "CHECKPOINT_DISABLE": "1", "TF_CLI_CONFIG_FILE": os.devnull}).stdout

        Path(folder, "main.cpp").write_text(source)
        run(options.compiler, "-std=c++23", "-Wall", "-Wextra", "-Werror", "-DTFPP_SEPARATE_COMPILATION",
            f"-I{ROOT}/include", "main.cpp", options.archive.resolve(), "-lboost_json", "-o", "program")
        run("./program")
        run(TERRAFORM, "apply", "-auto-approve", "-no-color")
        run("./program", "read", text=run(TERRAFORM, "output", "-json"))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive", type=Path, help="libtfpp_compiled.a")
    parser.add_argument("--compiler", default="g++")
    parser.add_argument("--count", type=int, default=200)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    rng = random.Random(options.seed)
    for first in range(0, options.count, 50):
        sweep(options, rng, min(50, options.count - first))
    print(f"{options.count} struct types came back equal (seed {options.seed})")


if __name__ == "__main__":
    main()
