#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# The code that runs Terraform compiles with two traits of macOS: a libc++ without std::stop_token, and signal set
# functions that are macros. This is no test on macOS itself.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
if ! command -v micromamba >/dev/null || ! command -v clang++-22 >/dev/null; then
  echo 'libc++ without std::stop_token: skipped (install clang-22 and micromamba)'
  exit 0
fi
# Debian's versions of libc++ exclude each other, and `.ci/run portability:matrix` needs a newer one.
headers=build/libc++-16/include/c++/v1
[[ -d $headers ]] || micromamba create -y -q -p "$PWD/build/libc++-16" -c conda-forge libcxx=16.0.0
compile=(clang++-22 -std=c++23 -nostdinc++ -isystem "$headers" -Wall -Wextra -Werror -Iinclude
  -DTFPP_SEPARATE_COMPILATION -fsyntax-only -x c++ -)
"${compile[@]}" <<'END'
#include <version>
#ifdef __cpp_lib_jthread
#error this libc++ has std::stop_token
#endif
#include <signal.h>
#define sigemptyset(set) (*(set) = sigset_t(), 0)
#include "src/terraform/run_program.cpp"
#include <tfpp/terraform.hpp>
END
echo 'libc++ without std::stop_token: passed'
"${compile[@]}" <<<'#include <tfpp/src.hpp>'
echo 'the whole library with libc++ 16: passed'
