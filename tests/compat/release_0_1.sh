#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Checks that programs and CMake projects written for release 0.1 still work.
#   release_0_1.sh BUILD_DIR
# BUILD_DIR has libtfpp_compiled.a and libtfpp_run_program.a, built by CXX (default: g++) without
# TFPP_API_0_1. 0.1/ holds unedited copies of that release's examples and of its README's code
# blocks. Messages are not part of the promise; reworded_0_1/ has the outputs that quote one.
# shellcheck disable=SC2317  # The functions are called through `report`.
set -uo pipefail
build=$(realpath "${1:?usage: release_0_1.sh BUILD_DIR}")
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(realpath "$here/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
compiler=("${CXX:-g++}" -std=c++20 -O0 -Wall -Wextra -Wpedantic -Wconversion -Wshadow -Werror
  -I"$root/include" -DTFPP_SEPARATE_COMPILATION -DBOOST_TEST_DYN_LINK)
# g++ is faster if it collects its garbage less often.
"${compiler[0]}" --version | grep -q clang || compiler+=(--param=ggc-min-heapsize=1048576)
libraries=("$build/libtfpp_run_program.a" "$build/libtfpp_compiled.a" -pthread
  -lboost_json -lboost_container -lboost_unit_test_framework)
status=0

# report NAME COMMAND...: runs the command in an empty folder, and shows its output if it fails.
report() {
  local folder
  folder=$(mktemp -d -p "$work")
  (set -e; cd "$folder"; "${@:2}") >"$work/log" 2>&1
  # shellcheck disable=SC2181  # As a condition, the subshell would ignore `set -e`.
  if (($? == 0)); then
    echo "$1: passed"
  else
    cat "$work/log" >&2
    echo "$1: FAILED"
    status=1
  fi
}

precompile() {
  echo '#include <tfpp/tfpp.hpp>' >"$work/core.hpp"
  "${compiler[@]}" -DTFPP_API_0_1 -x c++-header "$work/core.hpp" -o "$work/core.hpp.gch"
}

# compile SOURCE: builds ./main.
compile() {
  "${compiler[@]}" -DTFPP_API_0_1 -include "$work/core.hpp" "$1" -o main "${libraries[@]}"
}

# example NAME: it writes the files that it wrote with 0.1.
example() {
  local examples=$here/0.1/examples arguments=()
  [[ $1 != csv_to_resources ]] || arguments=("$examples/data")
  [[ $1 != streaming ]] || arguments=(3)
  compile "$examples/$1.cpp"
  mkdir out
  ./main out "${arguments[@]}" >"$work/$1.printed"
  diff -ru "$examples/expected/$1" out
}

test_program() {
  compile "$1"
  ./main
}

# readme NUMBER: the next block of the README is what the program writes or prints.
readme() {
  local next
  next=$(printf '%02d' $((10#$1 + 1)))
  # The name of the file is part of what the programs print.
  cp "$here/0.1/readme/$1.cpp" main.cpp
  compile main.cpp
  ./main >"$work/$1.printed"
  if [[ -e $here/reworded_0_1/$next.text ]]; then
    diff -u "$here/reworded_0_1/$next.text" "$work/$1.printed"
  elif [[ -e $here/0.1/readme/$next.text ]]; then
    diff -u "$here/0.1/readme/$next.text" "$work/$1.printed"
  elif [[ -e $here/0.1/readme/$next.json ]]; then
    diff -u "$here/0.1/readme/$next.json" main.tf.json
  fi
}

planned() {
  grep -F 'creates terraform_data.hello with {"input":"Hello, Terraform!"' "$work/validated.printed"
  grep -F 'terraform_data.web {"input":"web-prod"' "$work/17.printed"
}

# Without the macro, an old name compiles with a warning, and the other old words are free.
deprecation() {
  cat >main.cpp <<'CPP'
#include <tfpp/tfpp.hpp>
using namespace tfpp;
struct Dependencies {};
Dependencies text;
int main() { return to_native(module_call("net")).empty() && &text != nullptr; }
CPP
  "${compiler[@]}" -fsyntax-only -Wno-error main.cpp 2>warnings
  grep 'deprecated: use module' warnings
}

# install_as VERSION: installs a copy of tfpp that claims this version into $work/VERSION.
install_as() {
  local major minor patch copy=$work/copy
  IFS=. read -r major minor patch <<<"$1"
  if [[ ! -d $copy ]]; then
    mkdir -p "$copy/tfpp"
    cp -r "$root"/{CMakeLists.txt,LICENSE,cmake,include,src} "$copy/tfpp"
    printf '%s\n' 'cmake_minimum_required(VERSION 3.24)' 'project(copy LANGUAGES CXX)' \
      'add_subdirectory(tfpp)' >"$copy/CMakeLists.txt"
  fi
  sed -E -e "s/(define TFPP_VERSION_MAJOR) .*/\1 $major/" \
    -e "s/(define TFPP_VERSION_MINOR) .*/\1 $minor/" -e "s/(define TFPP_VERSION_PATCH) .*/\1 $patch/" \
    "$root/include/tfpp/version.hpp" >"$copy/tfpp/include/tfpp/version.hpp"
  cmake -S "$copy" -B "$copy/build" -DTFPP_INSTALL=ON
  cmake --install "$copy/build" --prefix "$work/$1"
}

# answers VERSION ANSWER REQUEST...: what find_package(tfpp REQUEST) says of each request.
answers() {
  local request
  for request in "${@:3}"; do
    cat >CMakeLists.txt <<CMAKE
cmake_minimum_required(VERSION 3.24)
project(probe LANGUAGES NONE)
find_package(tfpp $request QUIET COMPONENTS core PATHS "$work/$1" NO_DEFAULT_PATH)
set(answer rejected)
if(tfpp_FOUND)
  get_target_property(macros tfpp::core INTERFACE_COMPILE_DEFINITIONS)
  set(answer accepted)
  if(TFPP_API_0_1 IN_LIST macros)
    set(answer accepted_with_macro)
  endif()
endif()
if(NOT answer STREQUAL $2)
  message(FATAL_ERROR "$request: \${answer}, expected $2")
endif()
CMAKE
    rm -rf probe
    cmake -S . -B probe
  done
}

versions() {
  install_as "$1"
  answers "$1" accepted_with_macro 0.1 0.1.0 '0.1...<0.2' 0.1...9
  answers "$1" accepted '' 0.2 0.2.0 '0.2...<0.3' "$1" "$1 EXACT"
  answers "$1" rejected "${1%.*}.1" 2.0 2.0...3.0 '0.1.0 EXACT'
}

consumer() {
  cmake -S "$here/consumer_0_1" -B . -DCMAKE_PREFIX_PATH="$work/1.0.0" \
    -DLIBRARY="$build/libtfpp_compiled.a"
  cmake --build .
  ./app >printed
  diff -u "$work/07.printed" printed
}

report 0.1/header precompile
for file in "$here"/0.1/examples/*.cpp; do
  name=$(basename "$file" .cpp)
  report "0.1/examples/$name" example "$name"
done
report 0.1/examples/unit_tested test_program "$here/0.1/examples/unit_tested/network.test.cpp"
for file in "$here"/0.1/readme/*.cpp; do
  name=$(basename "$file" .cpp)
  report "0.1/readme/$name" readme "$name"
done
if command -v terraform >/dev/null || command -v tofu >/dev/null; then
  report 0.1/plans planned
else
  echo '0.1/plans: skipped (install terraform or tofu)'
fi
report 0.1/names test_program "$here/names_0_1.cpp"
report 0.1/deprecation deprecation
for version in 0.2.0 0.3.0 1.0.0; do
  report "find_package/$version" versions "$version"
done
report find_package/consumer_0_1 consumer
exit $status
