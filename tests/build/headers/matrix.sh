#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Compiles the library with other compilers, standards and optimization levels than the tests use.
# Any warning is a failure.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.." || exit
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0

# The link exposes Boost to the cross compiler without the host's other headers.
ln -s "${BOOST_ROOT:-/usr}/include/boost" "$work"
flags=(-Iinclude -Iexamples/emitter -isystem "$work" -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Werror)
{
  printf '#ifdef _WIN32\n#include <windows.h>\n#else\n#include <tfpp/terraform.hpp>\n#endif\n'
  (cd include && printf '#include <%s>\n' tfpp/*.hpp | grep -v "terraform.hpp\|src.hpp")
  cat examples/emitter/emitter.cpp
} >"$work/everything.cpp"

try() {
  local started=$SECONDS verdict=works
  "$1" "${flags[@]}" "${@:2}" || verdict=FAILS failed=1
  printf 'matrix: %s: %s (%d s)\n' "${*//$work\//}" "$verdict" $((SECONDS - started))
}

try g++ -std=c++26 -fsyntax-only "$work/everything.cpp"
try clang++-22 -std=c++26 -stdlib=libc++ -fno-rtti -fsyntax-only "$work/everything.cpp"
try clang++-22 --config="$(scripts/setup/cross.sh windows)" -std=c++23 -fno-rtti -fsyntax-only "$work/everything.cpp"

# The other standard library must give the same output.
try clang++-22 -std=c++26 -stdlib=libc++ examples/loops.cpp -o "$work/loops"
examples/check.sh golden "$work/loops" || failed=1

# g++ finds some warnings only when it inlines. The benchmarks cover -O3.
for level in -O1 -O2 -Os; do try g++ -std=c++23 "$level" -c examples/json_block_types.cpp -o /dev/null; done
exit "$failed"
