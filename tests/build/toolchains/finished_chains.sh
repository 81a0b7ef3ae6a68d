#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# A reference to a finished chain throws with both compilers, with and without optimization,
# header-only and compiled.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cmake --preset dev >/dev/null && cmake --build --preset dev --target tfpp_compiled >/dev/null

for compiler in g++ clang++-22; do
  for level in -O0 -O2; do
    for mode in header-only compiled; do
      library=()
      [[ $mode != compiled ]] || library=(-DTFPP_SEPARATE_COMPILATION build/dev/libtfpp_compiled.a)
      "$compiler" -std=c++23 "$level" -Iinclude -DBOOST_TEST_DYN_LINK tests/build/toolchains/finished_chains.cpp \
        "${library[@]}" -lboost_json -lboost_unit_test_framework -o "$work/program"
      "$work/program"
      echo "a finished chain throws with $compiler $level, $mode: passed"
    done
  done
done
