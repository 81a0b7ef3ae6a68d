#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: a library that links tfpp::compiled is installed with its targets, and a program uses it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The targets can also be exported if tfpp is built from its sources.
cmake -S library -B "$work/source" -G Ninja -DCMAKE_PREFIX_PATH="$1" -DTFPP_BUILD_FROM_SOURCE=ON -DCMAKE_UNITY_BUILD=ON \
  -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-O0
[[ $(ninja -C "$work/source" -t commands from_objects) == */tfpp_units/* ]]
cmake -S library -B "$work/library" -G Ninja -DCMAKE_PREFIX_PATH="$1"
cmake --build "$work/library" --target all from_objects
cmake --install "$work/library" --prefix "$work/prefix"
cmake -S app -B "$work/app" -G Ninja -DCMAKE_PREFIX_PATH="$1;$work/prefix"
cmake --build "$work/app"
"$work/app/app" | diff ../expected.tf.json -

# The library can also contain tfpp, and install it. Its archive does not need tfpp's to be built.
cmake -S vendoring -B "$work/vendoring" -G Ninja -DCMAKE_OPTIMIZE_DEPENDENCIES=ON
cmake --build "$work/vendoring" --target libparts.a
rm -r "$work/prefix"
cmake --install "$work/vendoring" --prefix "$work/prefix"
[[ -f $work/prefix/share/cmake/tfpp/tfppConfig.cmake && -z $(find "$work/prefix" -name 'tfpp-names*') ]]
grep -F '"tfpp::compiled;tfpp::compiled_library;tfpp::compiled_core;tfpp::functions"' "$work/prefix/share/parts/parts-config.cmake"
cmake "$work/app"
cmake --build "$work/app"
"$work/app/app" | diff ../expected.tf.json -
