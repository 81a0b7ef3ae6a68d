#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Freezes a release: replaces tests/docs/released/, and adds samples of its stored formats to tests/stored/data/.

The programs come from the commit's user pages and examples, and from its tfpp command. Their expected results come
from running them with the commit's library.
"""
import argparse
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
INPUTS = HERE / "inputs"
sys.path.insert(0, str(ROOT / "tests/docs"))
import run_examples  # noqa: E402
from run_released import RELEASED, Build, Program, check_all, write_table  # noqa: E402

STORED = ROOT / "tests/stored/data"
# The files that run_examples.py gives to every page, and the examples that they come from.
SHARED_INPUTS = {"schemas.json": "examples/unit_tested/schemas.json", "aws.json": "examples/guards/aws.json"}
# This excerpt of a provider's schemas is not copied, because it does not depend on the release.
AWS = "../../../examples/typed/aws.json"


def run(*command: object, folder: Path = ROOT) -> None:
    subprocess.run([str(word) for word in command], cwd=folder, stdout=subprocess.DEVNULL, check=True)


def write(name: str, text: str) -> None:
    (RELEASED / name).parent.mkdir(parents=True, exist_ok=True)
    (RELEASED / name).write_text(text, "utf-8")


def fenced(page: str, language: str) -> list[str]:
    return [match[3] for match in run_examples.FENCED.finditer(page) if match[2] == language]


def runs(*commands: str) -> dict[str, str]:
    return dict.fromkeys(commands, "")


def source_of(program: run_examples.Program) -> str:
    """Puts the blocks that continue `main` at its end, and lets an environment variable select the block.

    The blocks are not indented, because that would change their raw strings.
    """
    branches = " else ".join(f'if (std::getenv("BLOCK_{block.number}")) {{\n{block.text}}}'
                             for block in program.continuations)
    if not branches:
        return program.block.text
    return program.block.text.removesuffix("}\n") + f"{branches}\n}}\n"


def page_command(program: run_examples.Program, block: run_examples.Block) -> str:
    """Printed configurations go to a file, so that they are compared. Printed messages may be reworded."""
    command = "main" if block is program.block else f"BLOCK_{block.number}=1 main"
    if not block.output or block.output.language == "text":
        return command
    if block is not program.block and program.block.output and program.block.output.language == "text":
        return f"{command} | tail -n {len(block.output.text.splitlines())} >printed"
    return f"{command} >printed"


def freeze_page(name: str, page: str) -> list[Program]:
    """Freezes the programs that run_examples.py finds in a page."""
    found, files = run_examples.read_page(page)
    folder = f"pages/{name}"
    for file, text in files.items():
        if file not in SHARED_INPUTS:
            write(f"{folder}/{file}", text)
    programs = []
    for number, program in enumerate(found, 1):
        source = source_of(program)
        write(f"{folder}/{number}.cpp", source)
        inputs = [folder, *(path for file, path in SHARED_INPUTS.items() if f'"{file}"' in source)]
        commands = [page_command(program, block) for block in [program.block, *program.continuations]]
        programs.append(Program(f"{folder}/{number}", inputs, {"main": [f"{number}.cpp"]}, runs(*commands),
                                flags=["--include=cstdlib"] * bool(program.continuations),
                                needs_terraform="find_terraform" in source))
    return programs


def freeze_readme(page: str) -> list[Program]:
    """Saves the files of the README as it tells its reader to."""
    first, header, main, test, render = fenced(page, "cpp")
    files = {"first.cpp": first, "stack.hpp": header, "main.cpp": main, "render.cpp": render,
             "stack.test.cpp": "#define BOOST_TEST_MODULE stack\n" + test, "templates/queue.tf": fenced(page, "hcl")[0]}
    for name, text in files.items():
        write(f"pages/README/{name}", text)
    executables = {"main": ["main.cpp"], "tests": ["stack.test.cpp"], "render": ["render.cpp"]}
    return [Program("pages/README/header_only", ["pages/README"], {"main": ["first.cpp"]}, runs("main"),
                    header_only=True),
            Program("pages/README/compiled", ["pages/README"], executables,
                    runs("main && tests -t the_file_holds_what_was_built", "main && tests", "render >printed"))]


def freeze_typed_classes(page: str, tree: Path) -> list[Program]:
    """The page shows a program, and then functions that use its declarations."""
    main, *functions = fenced(page, "cpp")
    calls = ("  Document more, reader;\n  add_role(more);\n  add_network(more);\n  share_state(more, reader);\n"
             '  more.save("more.tf.json");\n  reader.save("reader.tf.json");\n')
    folder = "pages/typed-classes"
    write(f"{folder}/main.cpp",
          main.removesuffix("}\n").replace("int main", "".join(functions) + "int main") + calls + "}\n")
    shutil.copytree(next(tree.glob("tests/**/typed/network")), RELEASED / folder / "modules/network")
    return [Program(folder, [folder, AWS], {"main": ["main.cpp"]}, runs("main"),
                    classes=[["--name=infra", "--schemas=aws.json", "--version=~> 6.0"],
                             ["module", "modules/network", "--name=network"]])]


def freeze_component_library() -> list[Program]:
    """Calls the library whose files `freeze_page` has taken from components.md."""
    folder = "pages/components/network"
    write(f"{folder}/main.cpp", '#include <network/subnet.hpp>\n'
                                'int main() { network::subnet("vpc-1").save("main.tf.json"); }\n')
    return [Program(folder, [folder, AWS], {"main": ["main.cpp", "subnet.cpp"]}, runs("main", configure(".")),
                    classes=[["--name=network_types", "--schemas=aws.json", "--include=aws_subnet"]],
                    flags=["-Iinclude"])]


def freeze_pages(tree: Path) -> list[Program]:
    programs = freeze_readme((tree / "README.md").read_text("utf-8"))
    for file in sorted((tree / "docs").rglob("*.md")):
        name, page = str(file.relative_to(tree / "docs").with_suffix("")), file.read_text("utf-8")
        if name.startswith(("architecture/", "contributing/")) or not fenced(page, "cpp"):
            continue
        if name == "typed-classes":
            programs += freeze_typed_classes(page, tree)
        elif name == "converting":
            # The page shows only statements of a converted file.
            programs += freeze_page(name, "```cpp\n#include <tfpp/tfpp.hpp>\nusing namespace tfpp;\nint main() {\n"
                                          f'Document doc;\n{"".join(fenced(page, "cpp"))}'
                                          'doc.save("main.tf.json");\n}\n```\n')
        else:
            programs += freeze_page(name, page)
    return programs + freeze_component_library()


def freeze_examples(tree: Path) -> list[Program]:
    """Each source with a `main` or a test module is a program. It also gets the other sources of its folder."""
    examples = RELEASED / "examples"
    shutil.copytree(tree / "examples", examples,
                    ignore=shutil.ignore_patterns("expected", "CMakeLists.txt", "README.md", "check.sh"))
    (examples / "typed/aws.json").unlink()
    sources = {file: file.read_text("utf-8") for file in sorted(examples.rglob("*.cpp"))}
    mains = [file for file, text in sources.items() if re.search("^(int main|#define BOOST_TEST_MODULE)", text, re.M)]
    arguments = {"streaming": " . 3", "tour": " . aws.json"}
    programs = []
    for file in mains:
        path = file.relative_to(RELEASED)
        inputs = [str(path if file.parent == examples else path.parent)]
        inputs += [AWS] * (file.stem == "tour" or file.parent.name == "typed")
        others = [other.name for other in sources if other.parent == file.parent and other not in mains]
        programs.append(Program(
            str(path).removesuffix(".cpp"), inputs, {"main": [file.name, *others]},
            runs("main" + arguments.get(file.stem, "")),
            classes=[["--name=infra", "--schemas=aws.json", "--version=~> 6.0"]] * ("<infra/" in sources[file]),
            flags=['-DGUARD_SCHEMAS="aws.json"'] * ("GUARD_SCHEMAS" in sources[file]),
            needs_terraform="find_terraform" in sources[file]))
    return programs


def configure(project: str) -> str:
    """Returns a command that configures a project against an installation. Building it would compile the library."""
    return ('cmake --install "$TFPP_BUILD_DIR" --prefix ../prefix && '
            f'cmake -S {project} -B ../cmake -G Ninja -DCMAKE_PREFIX_PATH="$PWD/../prefix"')


def project_program(name: str, project: str, inputs: list[str], commands: list[str]) -> Program:
    """Drops the files of a project from `tfpp init` that its build does not read."""
    folder = RELEASED / name
    for file in ("README.md", ".gitignore"):
        (folder / project / file).unlink()
    mains = {"main.cpp": "generate", "configuration.test.cpp": "tests", "validate.cpp": "validate"}
    sources = [str(file.relative_to(folder)) for file in sorted(folder.rglob("*.cpp"))]
    main_of = {source: mains.get(str(Path(source).relative_to(project))) for source in sources}
    library = [source for source in sources if not main_of[source]]
    return Program(name, [*inputs, name], {main: [source, *library] for source, main in main_of.items() if main},
                   runs(*commands, configure(project)),
                   # In a real build, tfpp_add_test supplies the `main` of the tests.
                   flags=[f'-DPROJECT_DIRECTORY="{project}"', "-DBOOST_TEST_MODULE=tests"])


def freeze_new_project(build: Build) -> Program:
    run(build.command, "init", RELEASED / "generated/new_project")
    return project_program("generated/new_project", ".", [], ["generate && tests"])


def freeze_converted_project(build: Build, scratch: Path) -> Program:
    """The original is not frozen again, because it never changes. `validate` is built but needs a real provider."""
    name, repository = "generated/converted_project", scratch / "repository"
    shutil.copytree(STORED / "original", repository)
    run(build.command, "init", "infra", "--from", ".", "--in-place", "--only", "envs/dev", "--only", "modules/service",
        "--except", "envs/dev/outputs.tf", "--schemas", INPUTS / "cloud.json", folder=repository)
    shutil.copytree(repository / "infra", RELEASED / name / "infra")
    shutil.copy(repository / ".tfpp-manifest.json", RELEASED / name)
    originals = " ".join(json.loads((repository / ".tfpp-manifest.json").read_bytes())["originals"])
    program = project_program(name, "infra", ["../../stored/data/original"], [
        "generate && tests", f"generate && rm {originals} && generate && tests",
        "generate && : >infra/known_findings.txt && ! tests"])
    program.classes = [["--name=infra", "--schemas=infra/providers.tfpp-schemas"]]
    return program


def freeze_classes(build: Build) -> Program:
    """The classes are frozen too, because a project may commit them. `tfpp cpp` writes the program that uses them."""
    name = "generated/classes"
    folder, schemas = RELEASED / name, f"--schemas={INPUTS / 'farm.json'}"
    folder.mkdir()
    shutil.copy(INPUTS / "call_module.cpp", folder)
    run(build.command, "gen", "--name=infra", schemas, "-o", folder)
    run(build.command, "gen", "module", "./queue", "--name=queue", "-o", folder, folder=INPUTS)
    run(build.command, "cpp", "server.tf", "--classes=infra", schemas, "-o", folder / "server.cpp", folder=INPUTS)
    return Program(name, [name], {"server": ["server.cpp"], "call_module": ["call_module.cpp"]},
                   runs("server", "call_module"))


def content_of(path: Path) -> dict[Path, bytes]:
    return {file.relative_to(path): file.read_bytes() for file in [path, *path.rglob("*")] if file.is_file()}


def store_samples(release: str, samples: Path) -> None:
    """Adds a row to samples.txt. A sample that has the bytes of an earlier one is not stored again."""
    table = STORED / "samples.txt"
    rows = [row for row in table.read_text("utf-8").splitlines() if row.split()[0] != release]
    earlier = [path for row in rows if not row.startswith("#") for path in row.split()[1:]]
    paths = []
    for sample in sorted(samples.iterdir()):
        path = next((path for path in earlier if Path(path).name == sample.name
                     and content_of(STORED / path) == content_of(sample)), f"{release}/{sample.name}")
        for name, content in content_of(sample).items():
            (STORED / path / name).parent.mkdir(parents=True, exist_ok=True)
            (STORED / path / name).write_bytes(content)
        paths.append(path)
    table.write_text("".join(row + "\n" for row in [*rows, " ".join([release, *paths])]), "utf-8")


def freeze_stored_formats(build: Build, scratch: Path, converted: Program) -> None:
    samples, writer = scratch / "samples", scratch / "write_samples"
    samples.mkdir()
    run(build.compiler, "-std=c++23", "-DTFPP_SEPARATE_COMPILATION", f"-I{build.tree}/include", "-I.",
        "-ffile-prefix-map=./=", HERE / "write_samples.cpp", "-o", writer, *build.libraries, folder=STORED)
    run(writer, samples, folder=STORED)
    project = RELEASED / converted.name
    (samples / "converted_tree").mkdir()
    shutil.copy(project / ".tfpp-manifest.json", samples / "first_manifest.json")
    for file in (scratch / converted.name / "1/.tfpp-manifest.json", project / "infra/known_findings.txt",
                 project / "infra/providers.tfpp-schemas"):
        shutil.copy(file, samples / "converted_tree")
    version = subprocess.run([build.command, "--version"], stdout=subprocess.PIPE, text=True, check=True).stdout
    store_samples(re.findall(r"\d+\.\d+", version)[0], samples)


def commit_of(name: str, repository: Path) -> str:
    return subprocess.run(["git", "rev-parse", "--verify", name + "^{commit}"], cwd=repository,
                          stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def build_release(commit: str, clone: Path) -> Path:
    print(f"Building {commit}. This takes a few minutes.", flush=True)
    run("git", "clone", "--quiet", "--no-checkout", ROOT, clone)
    run("git", "checkout", "--quiet", "--detach", commit, folder=clone)
    run("cmake", "--preset", "dev", folder=clone)
    run("cmake", "--build", "--preset", "dev", "--target", "tfpp_compiled", "tfpp_functions_archive",
        "tfpp_run_program", "tfpp_command", folder=clone)
    return clone / "build/dev"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", metavar="COMMIT")
    parser.add_argument("build", type=Path, nargs="?", metavar="BUILD_DIR",
                        help="the build of a clean clone of COMMIT (default: clone and build it)")
    options = parser.parse_args()
    commit = commit_of(options.commit, ROOT)
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        build = Build(options.build or build_release(commit, scratch / "clone"))
        if commit_of("HEAD", build.tree) != commit:
            parser.error(f"{build.folder} is not a build of {options.commit}")
        shutil.rmtree(RELEASED, ignore_errors=True)
        write("commit.txt", commit + "\n")
        programs = freeze_examples(build.tree) + freeze_pages(build.tree)
        converted = freeze_converted_project(build, scratch)
        programs = [converted, freeze_new_project(build), freeze_classes(build), *programs]
        has_passed = check_all(programs, build, scratch, record=True)
        write_table(programs)
        if not has_passed:
            return 1
        freeze_stored_formats(build, scratch, converted)
    print("These commands fail with the release. Check that its pages say so:")
    for program in programs:
        for command in [command for command, result in program.runs.items() if not result.startswith("0 ")]:
            print(f"    {program.name}: {command}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
