#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Another processor gives the same bytes, the real headers of Qt do no harm, and an old compiler is told so.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
flags=(-std=c++23 -Iinclude -Wall -Wextra -Wconversion -Werror -Wno-psabi)

# run_in FOLDER COMMAND...: afterwards the folder holds only what the command printed and wrote.
run_in() { rm -rf "$1" && mkdir "$1" && (cd "$1" && "${@:2}" >stdout); }

aarch64=--config=$(scripts/setup/cross.sh aarch64)
for program in tests/build/toolchains/flags.cpp examples/loops.cpp; do
  g++ "${flags[@]}" $program -o "$work/native"
  run_in "$work/expected" "$work/native"
  clang++-22 "$aarch64" "${flags[@]}" $program -o "$work/other"
  run_in "$work/actual" qemu-aarch64 "$work/other"
  diff -ru "$work/expected" "$work/actual"
  echo "$program on aarch64: passed"
done

read -ra qt < <(pkg-config --cflags Qt5Core | sed 's/-I/-isystem /g')
{ echo '#include <QtCore>' && (cd include && printf '#include <%s>\n' tfpp/*.hpp | grep -v src.hpp); } |
  g++ "${flags[@]}" "${qt[@]}" -fPIC -fsyntax-only -x c++ -
echo 'after the headers of Qt: passed'

for compiler in g++-12 clang++-14; do
  ! $compiler -std=c++2b -Iinclude -fsyntax-only examples/loops.cpp 2>"$work/errors" || exit 1
  grep -m 1 error: "$work/errors" | grep -q 'tfpp needs C++23'
  echo "$compiler is told that it is too old: passed"
done

# The configuration of a cross build must not need to run what it builds.
cmake -S . -B "$work/cross" -G Ninja -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 \
  -DCMAKE_CXX_COMPILER=clang++-22 -DCMAKE_CXX_FLAGS="$aarch64" -DTFPP_CORE_ONLY=ON >/dev/null
cmake --build "$work/cross" --target tfpp_compiled_core >/dev/null
cmake -S . -B "$work/tools" -G Ninja -DCMAKE_SYSTEM_NAME=Linux >/dev/null
[[ $(ninja -C "$work/tools" -t commands all) != *tfpp.1* ]]
echo 'a cross build: passed'
