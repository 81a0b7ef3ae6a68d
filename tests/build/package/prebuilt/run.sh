#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: a project links the libraries that are installed there, unless its flags do not fit them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
prefix=$1

configure() { cmake -S . -B "$work/build" -G Ninja --fresh -DCMAKE_PREFIX_PATH="$prefix" "$@" | tee "$work/log"; }
builds_tfpp() { [[ $(ninja -C "$work/build" -t commands core library whole) =~ share/tfpp/src/|/tfpp_units/ ]]; }
builds_runner() { [[ $(ninja -C "$work/build" -t commands "$1") == *run_program.cpp* ]]; }
fail() { echo "$1" && exit 1; }

configure -DCMAKE_BUILD_TYPE=Debug
! builds_tfpp || fail 'the installed libraries were not used'
! builds_runner running || fail 'the installed code that runs Terraform was not used'
builds_runner running_header_only || fail 'a header-only program got code that was built for tfpp::compiled'
builds_runner running_library || fail 'a static library depends on what its users find installed'
! grep 'from source' "$work/log" || fail 'a build from source was announced'
cmake --build "$work/build"
for program in core library whole small running; do "$work/build/$program" | diff ../expected.tf.json -; done
[[ $(nm -C "$work/build/whole") == *JsonLoader* ]] || fail 'the loader has another name'
[[ $(nm -C "$work/build/small") != *JsonLoader* ]] || fail 'a program that only writes links the loader'
# A version script for `tfpp::*` would hide the variables but not their guards.
guards=$(find "$prefix" -name 'libtfpp*.a' -exec readelf -sW {} + | awk '$8 ~ /^_ZGVZNK?4tfpp/ && $5 != "LOCAL" { print $6, $8 }')
[[ $guards == *HIDDEN* && $guards != *DEFAULT* ]] || fail "these need TFPP_HIDDEN: $(grep DEFAULT <<<"$guards" | c++filt)"

# from_source REASON CMAKE-ARG...
from_source() {
  configure "${@:2}"
  [[ $(grep -c "tfpp: building the library from source.* $1" "$work/log") == 1 ]] || fail "expected one line about $1"
  builds_tfpp || fail "the installed libraries were used despite $1"
}
from_source __SANITIZE_ADDRESS__ '-DEARLY_OPTIONS=$<$<COMPILE_LANGUAGE:CXX>:-fsanitize=address>'
from_source layout -DCMAKE_CXX_FLAGS=-fshort-enums
builds_runner running || fail 'the installed code that runs Terraform was used despite another layout'
from_source _GLIBCXX_DEBUG -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-D_GLIBCXX_DEBUG
[[ $(uname -m) != x86_64 ]] || from_source __CHAR_UNSIGNED__ -DLATE_OPTIONS=-funsigned-char
from_source instrumentation '-DCMAKE_CXX_FLAGS=--coverage -fsanitize=undefined'
from_source instrumentation -DCMAKE_CXX_FLAGS=-fprofile-generate
mkdir -p "$work/other/boost" && echo '#define BOOST_VERSION 108600' >"$work/other/boost/version.hpp"
from_source BOOST_VERSION -DOTHER_BOOST="$work/other"
from_source _GLIBCXX_USE_CXX11_ABI -DLATE_FLAGS=-D_GLIBCXX_USE_CXX11_ABI=0
from_source _GLIBCXX_USE_CXX11_ABI -DLATE_OPTIONS=-D_GLIBCXX_USE_CXX11_ABI=0 -DCMAKE_UNITY_BUILD=ON
cmake --build "$work/build" --target core
"$work/build/core" | diff ../expected.tf.json -
# CMake does not tell the flags of a target, so the linker must refuse.
configure '-DTARGET_OPTIONS=-fpack-struct=2;-fdata-sections' -DCMAKE_EXE_LINKER_FLAGS=-Wl,--gc-sections
[[ $(cmake --build "$work/build" --target small 2>&1) == *link_tfpp_compiled_or* ]] || fail 'another layout was linked'
configure -DTFPP_BUILD_FROM_SOURCE=ON
builds_tfpp || fail 'TFPP_BUILD_FROM_SOURCE was ignored'

# A program that measures its coverage links the installed libraries.
for flags in '-fprofile-arcs -ftest-coverage -fprofile-update=atomic' --coverage; do
  configure -DCMAKE_CXX_FLAGS="$flags"
  ! builds_tfpp || fail "the installed libraries were not used with $flags"
done
cmake --build "$work/build" --target small
"$work/build/small" | diff ../expected.tf.json -
[[ -n $(find "$work/build" -name main.cpp.gcda) ]] || fail 'no coverage was recorded'

# A static RE2 brings what its own package lists.
mkdir "$work/re2" && touch "$work/re2/libre2.a" "$work/re2/libabsl.a"
printf '%s\n' 'add_library(re2::re2 INTERFACE IMPORTED)' \
  "target_link_libraries(re2::re2 INTERFACE $work/re2/libabsl.a)" >"$work/re2/re2Config.cmake"
configure -DTFPP_re2_LIBRARY="$work/re2/libre2.a" -Dre2_DIR="$work/re2"
[[ $(ninja -C "$work/build" -t commands computing) == *libabsl.a* ]] || fail 'a static RE2 is linked without Abseil'

# The copy keeps its times, because CMake takes a file of the same second for up to date.
cp -rp "$prefix" "$work/prefix" && prefix=$work/prefix
mkdir "$work/commit" && cp -r ../../../../{CMakeLists.txt,LICENSE,cmake,include,src} "$work/commit"

# Libraries that were built with coverage serve only a program that has its runtime. The abi.txt of
# such a build stands in for them.
abi=$(find "$prefix" -name abi.txt)
cmake -S "$work/commit" -B "$work/covered" -DTFPP_BUILD_TOOLS=OFF -DCMAKE_CXX_FLAGS=--coverage
mv "$abi" "$work/abi.txt" && cp "$work/covered/abi.txt" "$abi"
from_source coverage
configure -DCMAKE_CXX_FLAGS=--coverage
! builds_tfpp || fail 'libraries with coverage were not used by a program with coverage'
mv "$work/abi.txt" "$abi"

# Headers of another commit, installed over these without a build, do not get the old archives.
echo '// changed' >>"$work/commit/include/tfpp/error.hpp"
cmake -S "$work/commit" -B "$work/commit/build" -DTFPP_BUILD_TOOLS=OFF && cmake --install "$work/commit/build" --prefix "$prefix"
from_source sources
