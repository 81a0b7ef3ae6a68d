#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# src_hpp.sh PREFIX: loads, checks and tests with all of the installed <tfpp/src.hpp>.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
echo '#include <tfpp/src.hpp>' >"$work/tfpp.cpp"
"${CXX:-g++}" -std=c++20 -DTFPP_SEPARATE_COMPILATION -I"$1/include" main.cpp other.cpp "$work/tfpp.cpp" \
  -lboost_json -o "$work/consumer"
"$work/consumer" | diff ../expected.tf.json -
