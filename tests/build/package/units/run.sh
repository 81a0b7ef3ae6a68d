#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh: asks Ninja which sources a project compiles for the library, and for the tools too. It builds nothing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
src=$(realpath ../../../../src)
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT

fail() { echo "$1" && exit 1; }

compiled_files() { ninja -C "$build" -t commands "$@" | sed -nE 's/.* -c ([^ ]+)$/\1/p' | grep -v '/main\.cpp$'; }

# compiled_sources TARGET...: prints each source once for each time that it is compiled.
compiled_sources() {
  local file
  compiled_files "$@" | while read -r file; do
    if [[ $file == "$src"/* ]]; then echo "$file"; else cut -d '"' -f 2 "$file"; fi
  done | sort
}

all=$(printf '%s\n' "$src"/*.cpp "$src"/{core,files,project}/*.cpp | sort)
without_tools=$(grep -vE "^$src/(convert|project)" <<<"$all")

# check FILES CMAKE-ARG...: FILES is the number of files that the compiler gets.
check() {
  cmake -S . -B "$build" -G Ninja --fresh "${@:2}" >/dev/null
  diff <(echo "$without_tools") <(compiled_sources library) || fail "the library has other sources with ${*:2}"
  diff <(echo "$all") <(compiled_sources library tools) || fail "not each source is compiled once with ${*:2}"
  [[ $(compiled_files library tools | wc -l) == "$1" ]] || fail "expected $1 files with ${*:2}"
}

apart=$(wc -l <<<"$all")
check 4 -DCMAKE_BUILD_TYPE=
check 4 -DCMAKE_BUILD_TYPE=Debug -DTFPP_INSTALL=ON
check "$apart" -DCMAKE_BUILD_TYPE=RelWithDebInfo
check "$apart" -DCMAKE_UNITY_BUILD=OFF
check $((apart - 5)) -DCMAKE_BUILD_TYPE=Release
ninja -C "$build" -t commands library >"$build/commands"
grep -q -- '-O3 .* -O2 .*/src/load\.cpp$' "$build/commands" || fail 'the loader has lost its flags'
! grep -q -- '-O[12] .*/src/core/build\.cpp$' "$build/commands" || fail 'the code that builds is optimized less'
