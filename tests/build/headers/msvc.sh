#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# What can be checked without MSVC: the sources need neither /Zc:preprocessor nor /utf-8, they call no
# function that /sdl rejects, the CMake targets set /bigobj, and an installation offers no archives.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# refuse REASON PATTERN GREP-OPTION...
refuse() {
  local status=0
  LC_ALL=C grep -rnP --include='*.[chi]pp' --include='*.def' "${@:3}" "$2" include src tools/tfpp || status=$?
  ((status == 1)) || { echo "$1" && exit 1; }
}
refuse 'The default preprocessor of MSVC lacks __VA_OPT__.' '__VA_OPT__'
refuse 'The default preprocessor of MSVC passes __VA_ARGS__ on as one argument.' 'TFPP_\w+\([^()]*__VA_ARGS__'
refuse 'Without /utf-8, MSVC converts these characters to a code page; write \x bytes.' \
  '[^\x00-\x7F]|^(?!\s*//).*(?<!\\)\\(u[0-9A-Fa-f]{4}|U[0-9A-Fa-f]{8})'
# The code that runs Terraform is for POSIX only.
refuse 'Under /sdl, MSVC rejects these calls; use the functions of impl/base/system.hpp.' \
  '\b(getenv|strerror|_wopen|fopen|sprintf|sscanf|strn?cpy|localtime|gmtime)\(' --exclude=system.hpp --exclude-dir=terraform

echo 'int main() {}' >"$work/main.cpp"
cat >"$work/CMakeLists.txt" <<END
cmake_minimum_required(VERSION 4.4)
project(app LANGUAGES CXX)
set(CMAKE_CXX_COMPILER_ID MSVC)
set(TFPP_CORE_ONLY ON)
add_subdirectory("$PWD" tfpp)
add_executable(app main.cpp)
target_link_libraries(app PRIVATE tfpp::core)
END
cmake -S "$work" -B "$work/build" -G Ninja -DCMAKE_EXPORT_COMPILE_COMMANDS=ON >/dev/null
commands=$(grep '"command"' "$work/build/compile_commands.json")
[[ $commands == *main.cpp* && $commands == *tfpp_compiled_core.dir* ]]
if grep -v /bigobj <<<"$commands"; then echo 'These commands lack /bigobj.' && exit 1; fi

# A Debug program cannot link a Release archive there, so an installation must offer none.
for is_msvc in OFF ON; do
  cmake -S . -B "$work/$is_msvc" -G Ninja -DTFPP_CORE_ONLY=ON -DMSVC=$is_msvc >/dev/null
done
[[ -e $work/OFF/abi.txt && ! -e $work/ON/abi.txt ]]
