#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Documents, blocks and expressions cross the boundary of a shared library, however it is compiled and linked.
#   shared.sh [windows]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/shared"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
flags=(-std=c++23 -Wall -Wextra -Werror -I"$(realpath ../../../../include)" -DTFPP_CORE_ONLY)
echo '#include <tfpp/src.hpp>' >"$work/src.cpp"
separate=-DTFPP_SEPARATE_COMPILATION

g++ "${flags[@]}" -fPIC -c "$work/src.cpp" -o "$work/src.o"
g++ "${flags[@]}" $separate main.cpp parts.cpp "$work/src.o" -o "$work/whole"
"$work/whole" >"$work/shared-state"
grep -q '^2 resources' "$work/shared-state"
grep -q '^10 of two values' "$work/shared-state"
[[ $(grep -c '^a name outside its scope is refused' "$work/shared-state") == 2 ]]
# Binaries that share no symbol cannot choose distinct iterators, and must say so.
sed 's/^renamed$/refused/' "$work/shared-state" >"$work/own-state"

if [[ ${1:-} == windows ]]; then
  mingw=(clang++-22 --config="$(../../../../scripts/setup/cross.sh windows)" -pthread "${flags[@]}" "$separate" -O1)
  "${mingw[@]}" -c "$work/src.cpp" -o "$work/src.obj"
  printf 'EXPORTS\n' >"$work/parts.def"
  "${mingw[@]}" -c parts.cpp -o "$work/parts.obj"
  llvm-nm-22 "$work/parts.obj" | awk '$2 == "T" && $3 ~ /^_ZN5parts/ { print $3 }' >>"$work/parts.def"
  "${mingw[@]}" -shared "$work"/{parts.obj,src.obj,parts.def} -o "$work/parts.dll"
  "${mingw[@]}" main.cpp "$work/src.obj" "$work/parts.dll" -o "$work/app.exe"
  wine "$work/app.exe" | tr -d '\r' | diff -u "$work/own-state" -
  echo 'a DLL: passed'
  exit
fi

for file in main parts; do
  g++ "${flags[@]}" -fPIC -fvisibility=hidden -c $file.cpp -o "$work/$file-inline.o"
  g++ "${flags[@]}" -fPIC -c $file.cpp -o "$work/$file-visible.o"
  g++ "${flags[@]}" -fPIC -fvisibility=hidden $separate -c $file.cpp -o "$work/$file.o"
done
cd "$work"
ar rcs libsrc.a src.o
echo '{ global: _ZN5parts*; local: *; };' >only-parts
echo '{ local: extern "C++" { tfpp::detail::*; }; };' >no-details
echo '{ global: _ZN5parts*; extern "C++" { tfpp::detail::*; }; local: *; };' >only-details
echo '{ local: extern "C++" { tfpp::*; }; };' >no-tfpp

# try WHAT EXPECTED LIBRARY-ARGUMENTS PROGRAM-ARGUMENTS
try() {
  # shellcheck disable=SC2086  # lists of arguments
  g++ -shared $3 -o libparts.so && g++ $4 -Wl,-rpath,"$work" -o app
  ./app | diff -u "$2" -
  echo "a shared library, $1: passed"
}
try 'header-only and hidden' shared-state parts-inline.o 'main-inline.o libparts.so'
try 'header-only with a version script' own-state 'parts-inline.o -Wl,--version-script=only-parts' 'main-inline.o libparts.so'
try 'header-only with hidden details' shared-state 'parts-inline.o -Wl,--version-script=no-details' 'main-inline.o libparts.so'
try 'header-only with all but the details hidden' shared-state 'parts-visible.o -Wl,--version-script=only-details' \
  '-rdynamic main-visible.o libparts.so'
try 'header-only with a hidden namespace' shared-state 'parts-visible.o -Wl,--version-script=no-tfpp' \
  '-rdynamic main-visible.o libparts.so'
try 'which has the definitions' shared-state 'parts.o src.o' 'main.o libparts.so'
try 'which has them and binds to itself' shared-state 'parts.o src.o -Wl,-Bsymbolic' 'main.o libparts.so'
try 'with an archive in both' shared-state 'parts.o libsrc.a' 'main.o libparts.so libsrc.a'
try 'which hides the archive' own-state 'parts.o libsrc.a -Wl,--exclude-libs,ALL -Wl,--version-script=only-parts' \
  'main.o libparts.so libsrc.a'
try 'which hides only the archive' shared-state 'parts.o libsrc.a -Wl,--exclude-libs,ALL' 'main.o libparts.so libsrc.a'
try 'in a program that exports only data' shared-state 'parts.o libsrc.a -Wl,-Bsymbolic-functions' \
  'main.o libsrc.a libparts.so libsrc.a -Wl,--dynamic-list-data'
try 'compiled, in a header-only program' shared-state 'parts.o libsrc.a' 'main-inline.o libparts.so'
