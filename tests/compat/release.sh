#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Checks that what was written against a release since 0.2 still works; see docs/compatibility.md.
#   release.sh VERSION BUILD_DIR [CHECK...]
# BUILD_DIR is a build such as build/dev with the targets tfpp_compiled, tfpp_run_program and
# tfpp_command up to date. Prints one line per check; the reasons for a failure go to standard error.
# TFPP_CMAKE_FACTS may name a file with the output of record_cmake.py, which several releases then share.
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
  if [[ -n ${TFPP_CMAKE_FACTS:-} ]]; then
    still_there "$frozen/record/cmake.txt" cat "$TFPP_CMAKE_FACTS"
    return
  fi
  # Their users ask for the version that these releases reported; see docs/upgrading.md.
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

# converted_unit PROJECT: prints the programs of a converted project as one translation unit. Only the generator's
# `main` keeps its name, because it ends without a `return`. The linker puts the last function in front of it.
converted_unit() {
  find "$1" -name '*.cpp' ! -name validate.cpp ! -name '*.test.cpp' -printf '#include "%p"\n' | sort
  cat <<EOF
#define main validate_main
#include "$1/validate.cpp"
#undef main
#define main tests_main
#include "$1/configuration.test.cpp"
#undef main
extern "C" int __real_main(int, char**);
extern "C" int __wrap_main(int argc, char** argv) {
  return (std::string_view(argv[0]).ends_with("/tests") ? tests_main : __real_main)(argc, argv);
}
EOF
}

# build_converted PROJECT: does what its CMakeLists.txt does, which would need an installation.
build_converted() {
  local providers
  mapfile -t providers < <(sed -n '/^set(providers/,/)/p' "$1/CMakeLists.txt" | grep -o '"[^"]*"' | tr -d '"')
  "$build/tools/tfpp/tfpp" gen --name infra --schemas "$1/providers.tfpp-schemas" \
    "${providers[@]/#/--require=}" -o "$work/classes" &&
    converted_unit "$1" >"$work/converted.cpp" &&
    "$compiler" -std=c++20 -w -I"$root/include" -I"$work/classes" -DTFPP_SEPARATE_COMPILATION -DBOOST_TEST_DYN_LINK \
      -DPROJECT_DIRECTORY="\"$1\"" "$work/converted.cpp" -o "$work/generate" -Wl,--wrap=main \
      "$build"/libtfpp_{run_program,compiled}.a -lboost_json -lboost_unit_test_framework -pthread &&
    ln -sf generate "$work/tests"
}

# generates_the_same STORED PROJECT: the manifest's format may change.
generates_the_same() { "$work/generate" && diff -ru -x .tfpp-manifest.json "$1" "$2" && "$work/tests"; }

# needs_known_findings PROJECT
needs_known_findings() {
  echo "Without the known findings, the tests must fail:"
  : >"$1/known_findings.txt"
  ! "$work/tests"
}

# The project's own tests require that its folder is current, and that it has only known findings.
check_converted_project() {
  local stored=$frozen/generated/converted project=$work/converted
  need "$build/tools/tfpp/tfpp" "CLI11, and build tfpp_command" || return
  cp -R "$stored" "$project" && build_converted "$project" || return 1
  echo "With the folder that the release saved:"
  # Without a manifest, the tests would skip the comparison.
  ls "$project/terraform/.tfpp-manifest.json" && "$work/tests" && generates_the_same "$stored" "$project" || return 1
  echo "Before the first save:"
  find "$project/terraform" -depth \( -type f ! -name .terraform.lock.hcl -o -type d -empty \) -delete
  generates_the_same "$stored" "$project" || return 1
  needs_known_findings "$project"
}

# The same for a repository that was converted in place, with the project in its folder infra.
check_project_in_place() {
  local stored=$frozen/generated/in_place repository=$work/in_place
  need "$build/tools/tfpp/tfpp" "CLI11, and build tfpp_command" || return
  cp -R "$stored" "$repository" && build_converted "$repository/infra" || return 1
  echo "With the folder that the release saved:"
  "$work/tests" && generates_the_same "$stored" "$repository" || return 1
  echo "Before the first save:"
  cp -R "$frozen/inputs/original/." "$repository" &&
    cp "$frozen/generated/first_manifest.json" "$repository/.tfpp-manifest.json" &&
    generates_the_same "$stored" "$repository" || return 1
  needs_known_findings "$repository/infra"
}

checks=("${@:3}")
if ((${#checks[@]} == 0)); then
  checks=(headers api cmake command compiled_programs)
  [[ ! -e $frozen/core.cpp ]] || checks+=(core_programs)
  [[ ! -e $frozen/functions.cpp ]] || checks+=(functions_programs)
  [[ ! -e $frozen/programs/running_terraform.cpp ]] || checks+=(terraform_program)
  [[ ! -e $frozen/generated/converted ]] || checks+=(converted_project)
  [[ ! -e $frozen/generated/in_place ]] || checks+=(project_in_place)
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
