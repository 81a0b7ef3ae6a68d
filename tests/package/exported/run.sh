#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: a library that links tfpp::compiled is installed with its targets, and a program uses it.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The targets can also be exported if tfpp is built from its sources.
for from_source in ON OFF; do
  cmake -S library -B "$work/library" -G Ninja -DCMAKE_PREFIX_PATH="$1" -DTFPP_BUILD_FROM_SOURCE=$from_source
done
cmake --build "$work/library"
cmake --install "$work/library" --prefix "$work/prefix"
cmake -S app -B "$work/app" -G Ninja -DCMAKE_PREFIX_PATH="$1;$work/prefix"
cmake --build "$work/app"
"$work/app/app" | diff ../expected.tf.json -
