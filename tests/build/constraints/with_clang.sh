#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Requires clang to warn at the lines of FILE that say so, and at no others.
#   with_clang.sh FILE FLAG...
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
for compiler in clang++-22 clang++; do
  # The default clang of a system may be too old for the library.
  if "$compiler" -std=c++23 -E -x c++ "$here/../../../include/tfpp/impl/base/compiler.hpp" &>/dev/null; then
    exec "$compiler" -std=c++23 -fsyntax-only -Xclang -verify -I"$here/../../../include" "${@:2}" "$here/$1"
  fi
done
echo 'only clang 22 and newer can run this test; install clang-22'
exit 77
