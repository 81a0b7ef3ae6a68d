#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Compiles and runs each C++ block of a page that has an #include. A JSON or HCL block after it must
# match the main.tf.json or main.tf that it writes, and a text block must match its output. If
# recorded schemas are available, Terraform must accept the modules that it writes.
#   programs.test.sh PAGE COMPILER FLAG... -- LIBRARY...
set -euo pipefail
readme=$(realpath "$1")
cd "$(dirname "${BASH_SOURCE[0]}")"
source fences.sh
schemas=$(realpath ../../examples/unit_tested/schemas.json)
compile=()
libraries=()
for argument in "${@:2}"; do
  if [[ $argument == -- ]]; then
    libraries=("")
  elif ((${#libraries[@]})); then
    libraries+=("$argument")
  else
    compile+=("$argument")
  fi
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
split_fences "$readme" "$work"
cd "$work"

# validate DIRECTORY
validate() {
  local terraform=("$TFPP_TERRAFORM_OFFLINE" -schemas "$TFPP_SCHEMAS/aws-v6-popular__assembled.json" -chdir="$1")
  "${terraform[@]}" get -no-color && "${terraform[@]}" validate -no-color
}

programs=0
for program in [0-9]*.cpp; do
  grep -q '^#include' "$program" || continue
  mkdir run
  # The programs print their source file name.
  cp "$program" run/main.cpp
  cp "$schemas" run
  (cd run && "${compile[@]}" main.cpp -o main "${libraries[@]:1}" && ./main >printed)
  next=$(printf '%02d' $((10#${program%.cpp} + 1)))
  for output in json:main.tf.json hcl:main.tf text:printed; do
    [[ ! -e $next.${output%:*} ]] || diff -u "$next.${output%:*}" "run/${output#*:}"
  done
  if [[ ${TFPP_TERRAFORM_OFFLINE:-} ]]; then
    for file in run/{,*/}main.tf{,.json}; do
      [[ ! -e $file ]] || validate "${file%/*}"
    done
  fi
  rm -r run
  programs=$((programs + 1))
done
printf '%s programs work as shown\n' "$programs"
# A page without them would pass unnoticed.
((programs > 0))
