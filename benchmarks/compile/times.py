#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Prints the CPU time that g++ needs for header-only programs, or for an installation.

    benchmarks/compile/times.py            the README's programs, and two jobs with tfpp and with Boost.JSON
    benchmarks/compile/times.py DIRECTORY  the documented build of an installation, in this new directory

Each figure is user and system time: the median of three runs, or one run for a build of the whole library.
"""
import re
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
WITH_BOOST_JSON = ["-include", "boost/json/src.hpp"]
RUNS = 3


def cpu_seconds(*command: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def compile_time(source: Path, scratch: Path, *flags: str) -> float:
    return cpu_seconds("g++", "-std=c++23", f"-I{ROOT}/include", str(source), *flags, "-o", str(scratch / "program"))


def measure_header_only(scratch: Path, name: str, text: str, *flags: str) -> None:
    source = scratch / "main.cpp"
    source.write_text(text, "utf-8")
    seconds = statistics.median(compile_time(source, scratch, *flags) for _ in range(RUNS))
    print(f"the README's {name}, header-only: {seconds:.1f} s", flush=True)


def measure_readme(scratch: Path) -> None:
    readme = (ROOT / "README.md").read_text("utf-8")
    program, header, main, test, renderer = re.findall(r"^```cpp\n(.*?)^```$", readme, re.M | re.S)
    (scratch / "stack.hpp").write_text(header, "utf-8")
    start = "#define BOOST_TEST_DYN_LINK\n#define BOOST_TEST_MODULE stack\n"
    measure_header_only(scratch, "program", program)
    measure_header_only(scratch, "renderer", renderer, "-lboost_json")
    measure_header_only(scratch, "test", start + test, "-lboost_json", "-lboost_unit_test_framework")
    lists = re.findall(r"^```cmake\n(.*?)^```$", readme, re.M | re.S)[0].replace("(tfpp)", f'("{ROOT}" tfpp)')
    (scratch / "main.cpp").write_text(main, "utf-8")
    (scratch / "stack.test.cpp").write_text(test, "utf-8")
    for name, option in (("library", ""), ("tools", " TOOLS")):
        (scratch / "CMakeLists.txt").write_text(lists.replace("(stack_test", "(stack_test" + option), "utf-8")
        measure_edits(scratch, name, "stack.test.cpp", f"the README's test, with the {name}")


def measure_boost_test(scratch: Path) -> None:
    (scratch / "peer.cpp").write_text((HERE / "unit_test.boost.cpp").read_text("utf-8"), "utf-8")
    lists = f"""cmake_minimum_required(VERSION 4.4)
        project(peer CXX)
        set(CMAKE_CXX_STANDARD 23)
        set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
        find_package(Boost CONFIG REQUIRED json unit_test_framework)
        add_executable(peer peer.cpp "{ROOT}/cmake/tfppTestMain.cpp")
        target_link_libraries(peer PRIVATE Boost::json Boost::unit_test_framework)
        """
    precompiled = "target_precompile_headers(peer PRIVATE <boost/json.hpp> <boost/test/unit_test.hpp>)"
    for name, line in (("plain", ""), ("precompiled", precompiled)):
        (scratch / "CMakeLists.txt").write_text(lists + line, "utf-8")
        measure_edits(scratch, name, "peer.cpp", f"a test on Boost.JSON, {name}")


def measure_edits(project: Path, folder: str, edited: str, what: str) -> None:
    build = ["cmake", "--build", str(project / folder)]
    first = cpu_seconds("cmake", "-S", str(project), "-B", build[-1], "-G", "Ninja", "-DCMAKE_CXX_COMPILER_LAUNCHER=")
    first += cpu_seconds(*build)
    edits = []
    for _ in range(RUNS):
        (project / edited).touch()
        edits.append(cpu_seconds(*build))
    print(f"{what}: {statistics.median(edits):.1f} s, after a first build of {first:.0f} s", flush=True)


def measure_pair(scratch: Path, job: str, level: str, our_flags: list[str]) -> None:
    runs = [(compile_time(HERE / f"{job}.cpp", scratch, level, *our_flags),
             compile_time(HERE / f"{job}.boost.cpp", scratch, level, *WITH_BOOST_JSON)) for _ in range(RUNS)]
    ours, theirs = (statistics.median(times) for times in zip(*runs))
    print(f"{job} {level}: tfpp {ours:.1f} s, Boost.JSON {theirs:.1f} s, ratio {ours / theirs:.1f}", flush=True)


def measure_installation(directory: str) -> None:
    cpu_seconds("cmake", "-S", str(ROOT), "-B", directory, "-G", "Ninja", "-DCMAKE_BUILD_TYPE=Release",
                "-DCMAKE_CXX_COMPILER_LAUNCHER=")
    minutes = cpu_seconds("cmake", "--build", directory) / 60
    gigabytes = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1e6
    print(f"the installation: {minutes:.1f} minutes; its largest job: {gigabytes:.1f} GB")


def main(arguments: list[str]) -> None:
    if arguments:
        measure_installation(arguments[0])
        return
    with tempfile.TemporaryDirectory() as folder:
        scratch = Path(folder)
        measure_readme(scratch)
        measure_boost_test(scratch)
        measure_header_only(scratch, "comparison", (HERE / "compare.cpp").read_text("utf-8"), "-lboost_json")
        measure_pair(scratch, "quickstart", "-O0", [])
        measure_pair(scratch, "quickstart", "-O2", [])
        measure_pair(scratch, "verify", "-O0", WITH_BOOST_JSON)


if __name__ == "__main__":
    main(sys.argv[1:])
