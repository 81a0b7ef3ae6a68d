#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Compiles for macOS on arm64 with zig, which has Apple's C headers and a libc++. Nothing is run.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
zig=$PWD/build/zig/bin/zig
if [[ ! -x $zig ]] && ! command -v micromamba >/dev/null; then
  echo 'macOS: skipped (install micromamba)'
  exit 0
fi
[[ -x $zig ]] || micromamba create -y -q -p "$PWD/build/zig" -c conda-forge zig=0.15
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export ZIG_GLOBAL_CACHE_DIR=$PWD/build/zig/cache ZIG_LOCAL_CACHE_DIR=$work/cache

# The links expose Boost and CLI11 without the host's other headers.
mkdir "$work/include"
for header in boost/version.hpp CLI/CLI.hpp; do
  found=$(g++ -M -x c++ - <<<"#include <$header>" | grep -o "[^ ]*/$header")
  ln -s "${found%/*}" "$work/include"
done
compile=("$zig" c++ -target aarch64-macos.13.3 -std=c++23 -O0 -g0 -fno-sanitize=undefined -Iinclude -isystem "$work/include")

"${compile[@]}" examples/quickstart.cpp -o "$work/quickstart" 2>"$work/log" || { cat "$work/log" && exit 1; }
[[ $(od -An -tx1 -N8 "$work/quickstart") == ' cf fa ed fe 0c 00 00 01' ]]
echo 'the quickstart links for macOS on arm64: passed'

# compiles NAME FILE...: as one translation unit.
compiles() {
  printf '#include "%s"\n' "${@:2}" >"$work/unit.cpp"
  "${compile[@]}" -Wall -Wextra -Werror -DTFPP_SEPARATE_COMPILATION -I. -Isrc -c "$work/unit.cpp" -o "$work/unit.o"
  echo "$1 compiles for macOS: passed"
}
compiles 'the library' include/tfpp/src.hpp
compiles 'the code that runs Terraform' src/terraform/run_program.cpp
compiles 'the command' src/generate/{class_writer,generate,inputs,library,providers,start}.cpp tools/tfpp/*.cpp
