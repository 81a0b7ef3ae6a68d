#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Checks that what was written against a release since 0.2 still works; see docs/compatibility.md.
#   release.sh VERSION BUILD_DIR [CHECK...]
# BUILD_DIR is a build such as build/dev with the targets tfpp_compiled, tfpp_run_program and
# tfpp_command up to date. Prints one line per check; the reasons for a failure go to standard error.
set -uo pipefail
version=${1:-}
build=$(realpath -e "${2:?usage: release.sh VERSION BUILD_DIR [CHECK...]}") || exit 2
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
frozen=$(realpath -e "$root/tests/compat/$version") || exit 2
compiler=$(sed -n 's/^CMAKE_CXX_COMPILER:[A-Z]*=//p' "$build/CMakeCache.txt") || exit 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export LC_ALL=C

# A check returns this after printing what to install.
skipped=77

# need PROGRAM WHAT_TO_INSTALL
need() {
  command -v "$1" >/dev/null || { echo "install $2" && return "$skipped"; }
}

# still_there RECORD COMMAND...: passes if COMMAND prints every line of RECORD.
still_there() {
  "${@:2}" >"$work/facts" && [[ -s $1 ]] || return 1
  comm -23 <(sort -u "$1") <(sort -u "$work/facts") | sed 's/^/missing: /' >"$work/missing"
  cat "$work/missing"
  [[ ! -s $work/missing ]]
}

# programs_of FILE: prints the names of the programs in that translation unit.
programs_of() { sed -n 's|^#include "programs/\(.*\)\.cpp"$|\1|p' "$1"; }

# build_unit UNIT FLAG...: warnings are off, because deprecating is allowed.
build_unit() {
  [[ -x $work/$1 ]] ||
    "$compiler" -std=c++20 -w -I"$root/include" -I"$frozen/generated" "$frozen/$1.cpp" -o "$work/$1" "${@:2}"
}

build_compiled() {
  build_unit compiled -DTFPP_SEPARATE_COMPILATION "$build"/libtfpp_{run_program,compiled}.a -lboost_json -pthread
}

# run_programs UNIT NAME...: each must write and print what the release did. The manifest's format may change.
run_programs() {
  local name status=0
  (($# > 1)) || return 1
  for name in "${@:2}"; do
    mkdir -p "$work/results/$name"
    (cd "$work/results/$name" && "$work/$1" "$name" >printed.txt) || { echo "$name failed" && status=1; }
    find "$work/results/$name" -depth -mindepth 1 \( -empty -o -name .tfpp-manifest.json \) -delete
    diff -ru "$frozen/expected/$name" "$work/results/$name" || status=1
  done
  return "$status"
}

# A release has programs only for what it added, so those of the others count too.
check_headers() {
  local unit name
  for unit in "$root"/tests/compat/[0-9]*/*.cpp; do
    for name in $(programs_of "$unit"); do cat "${unit%/*}/programs/$name.cpp"; done
  done >"$work/sources"
  grep '^#include <tfpp/' "$frozen/record/api.cpp" >"$work/headers"
  still_there "$work/headers" cat "$work/sources"
}

check_api() {
  need clang++-16 clang-16 || return
  clang++-16 -std=c++20 -fsyntax-only -DTFPP_SEPARATE_COMPILATION -Wno-everything -Werror=reorder-init-list \
    -I"$root/include" "$frozen/record/api.cpp"
}

check_cmake() {
  need pkg-config pkg-config || return
  # These releases reported the version before theirs, so their targets must come with a request for that one.
  local -A reported=([0.3]=0.2 [0.4]=0.3 [0.5]=0.4)
  still_there "$frozen/record/cmake.txt" "$root/tools/release_record/record_cmake.py" "$root" \
    "${reported[$version]:-$version}"
}

check_command() {
  need "$build/tools/tfpp/tfpp" "CLI11, and build tfpp_command" || return
  still_there "$frozen/record/command.txt" "$root/tools/release_record/record_command.py" "$build/tools/tfpp/tfpp"
}

check_core_programs() {
  local names
  mapfile -t names < <(programs_of "$frozen/core.cpp")
  build_unit core && run_programs core "${names[@]}"
}

check_compiled_programs() {
  local names
  mapfile -t names < <(programs_of "$frozen/compiled.cpp" | grep -vx running_terraform)
  build_compiled && run_programs compiled "${names[@]}"
}

check_functions_programs() {
  local names libraries
  need pkg-config pkg-config || return
  if [[ ! -e $build/libtfpp_functions.a ]]; then
    echo "install RE2, libyaml, OpenSSL, zlib and utf8proc, and build tfpp_command"
    return "$skipped"
  fi
  mapfile -t names < <(programs_of "$frozen/functions.cpp")
  read -ra libraries < <(PKG_CONFIG_PATH=$build:${PKG_CONFIG_PATH:-} pkg-config --libs tfpp-functions)
  build_unit functions -DTFPP_SEPARATE_COMPILATION -Wl,--whole-archive "$build/libtfpp_functions.a" \
    -Wl,--no-whole-archive "$build/libtfpp_compiled.a" "${libraries[@]}" -lboost_json -pthread &&
    run_programs functions "${names[@]}"
}

check_terraform_program() {
  if ! command -v "${TFPP_TERRAFORM:-terraform}" tofu >/dev/null; then
    echo "install Terraform or OpenTofu"
    [[ ${TFPP_REQUIRE_TERRAFORM:-} == 1 ]] && return 1
    return "$skipped"
  fi
  build_compiled && run_programs compiled running_terraform
}

checks=("${@:3}")
if ((${#checks[@]} == 0)); then
  checks=(headers api cmake command compiled_programs)
  [[ ! -e $frozen/core.cpp ]] || checks+=(core_programs)
  [[ ! -e $frozen/functions.cpp ]] || checks+=(functions_programs)
  [[ ! -e $frozen/programs/running_terraform.cpp ]] || checks+=(terraform_program)
fi
ln -s "$frozen/inputs" "$work/inputs"
failed=0
for check in "${checks[@]}"; do
  "check_$check" >"$work/log" 2>&1
  case $? in
    0) echo "$version/$check: passed" ;;
    "$skipped") echo "$version/$check: skipped ($(<"$work/log"))" ;;
    *)
      echo "$version/$check: FAILED"
      head -n 100 "$work/log" | sed 's/^/    /' >&2
      failed=1
      ;;
  esac
done
((failed == 0))
