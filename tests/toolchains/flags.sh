#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# A header-only program gives the same bytes with the flags that its users may have.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

output_with() {
  g++ -std=c++20 -Iinclude "$@" tests/toolchains/flags.cpp -o "$work/program"
  "$work/program"
}

output_with >"$work/expected"
grep -q '^nan is refused' "$work/expected"
for flag in -ffast-math -D_GLIBCXX_DEBUG; do
  output_with "$flag" | diff -u "$work/expected" -
  echo "the same bytes with $flag: passed"
done
