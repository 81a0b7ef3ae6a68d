#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# src_hpp.sh PREFIX: loads, checks and tests with the installed <tfpp/src.hpp>, with and without the tools.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
compile=("${CXX:-g++}" -std=c++23 -DTFPP_SEPARATE_COMPILATION -I"$1/include")
echo '#include <tfpp/src.hpp>' >"$work/tfpp.cpp"
"${compile[@]}" -c "$work/tfpp.cpp" -o "$work/all.o"
"${compile[@]}" -c "$work/tfpp.cpp" -o "$work/library.o" -DTFPP_LIBRARY_ONLY
for name in main other; do "${compile[@]}" -c $name.cpp -o "$work/$name.o"; done
"${compile[@]}" -c ../units/tools.cpp -o "$work/tools.o"

for object in all library; do
  "${compile[@]}" "$work"/{main,other,"$object"}.o -lboost_json -o "$work/consumer"
  "$work/consumer" | diff ../expected.tf.json -
done

"${compile[@]}" "$work"/{tools,all}.o -lboost_json -o "$work/consumer"
# docs/troubleshooting.md names this error.
errors=$(LC_ALL=C "${compile[@]}" "$work"/{tools,library}.o -lboost_json -o "$work/consumer" 2>&1) && exit 1
[[ $errors == *'undefined reference to `tfpp::Project::'* ]]
