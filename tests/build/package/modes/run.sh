#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: builds one program from the headers there, without a build system: header-only, with
# <tfpp/src.hpp>, and with the two mixed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
compile=("${CXX:-g++}" -std=c++23 -Wall -Wextra -Werror -I"$1/include")

for file in main other; do
  "${compile[@]}" -c "$file.cpp" -o "$work/$file-inline.o"
  "${compile[@]}" -DTFPP_SEPARATE_COMPILATION -c "$file.cpp" -o "$work/$file-separate.o"
done
"${compile[@]}" -DTFPP_CORE_ONLY -x c++ -c - -o "$work/src.o" <<<'#include <tfpp/src.hpp>'

runs() { (cd "$work" && "${compile[@]}" "$@" -o app && ./app) | diff ../expected.tf.json -; }
runs main-inline.o other-inline.o
runs main-separate.o other-separate.o src.o
runs main-inline.o other-separate.o src.o
runs main-separate.o other-inline.o src.o

# fails_with TEXT ARGUMENT...
fails_with() { ! output=$(cd "$work" && "${compile[@]}" "${@:2}" -o app 2>&1) && [[ $output == *"$1"* ]]; }
remedy=link_tfpp_compiled_or_include_tfpp_src_hpp
fails_with $remedy main-separate.o other-separate.o
fails_with $remedy main-inline.o other-separate.o
fails_with $remedy -D_GLIBCXX_USE_CXX11_ABI=0 -DTFPP_SEPARATE_COMPILATION "$PWD/../main.cpp" src.o
printf '#include <tfpp/%s.hpp>\n' tfpp src >"$work/late.cpp"
fails_with 'Include <tfpp/src.hpp> first' -E late.cpp
