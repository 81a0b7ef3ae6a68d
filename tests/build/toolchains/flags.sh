#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# A header-only program gives the same bytes with the flags that its users may have.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

output_with() {
  g++ -std=c++23 -Iinclude "$@" tests/build/toolchains/flags.cpp -o "$work/program"
  "$work/program"
}

output_with >"$work/expected"
grep -q '^nan is refused' "$work/expected"
for flag in -fmodules-ts -ffast-math -D_GLIBCXX_DEBUG; do
  output_with "$flag" | diff -u "$work/expected" -
  echo "the same bytes with $flag: passed"
done

# Qt and <windows.h> define these. `.ci/run slow portability` uses their real headers.
g++ -std=c++23 -Iinclude -DTFPP_SEPARATE_COMPILATION -fsyntax-only -x c++ - <<'END'
#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#define emit
#define signals public
#define slots
#define min(a, b) a
#define max(a, b) a
#include <tfpp/tfpp.hpp>
const tfpp::Expr larger = (tfpp::fn::max)(1, 2);
END
echo 'after the macros of Qt and Windows: passed'

g++ -std=c++23 -Iinclude -DTFPP_SEPARATE_COMPILATION -Werror -fsyntax-only -x c++ - <<'END'
#include <tfpp/tfpp.hpp>
void save(const tfpp::Document& document) { document.save("main.tf.json"); }
#include <tfpp/write_hcl.hpp>
END
echo 'a save before write_hcl.hpp gives no warning: passed'

errors=$(! g++ -std=c++20 -Iinclude -fsyntax-only tests/build/toolchains/flags.cpp 2>&1)
[[ $(grep -c 'error:' <<<"$errors") == 2 && $(grep -m 1 'error:' <<<"$errors") == *'compile with -std=c++23'* ]]
echo 'C++20 gets the remedy: passed'
