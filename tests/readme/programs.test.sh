#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Compiles and runs each C++ block of a page that has an #include.
#   programs.test.sh PAGE COMPILER FLAG... -- LIBRARY...
# - A JSON or HCL block after it must match the main.tf.json or main.tf that it writes.
# - A text block after it must match its stdout and stderr together. It must exit with 1 if that
#   block shows "error:", and with 0 otherwise.
# - A block after a paragraph such as `teams.json`: is a file for the programs that follow.
# - If recorded schemas are available, Terraform must accept the modules that it writes.
# - If TFPP_RECORDS is set, its folder is kept as TFPP_RECORDS/PAGE/NUMBER for check_schemas.py.
set -euo pipefail
readme=$(realpath "$1")
cd "$(dirname "${BASH_SOURCE[0]}")"
source fences.sh
schemas=$(realpath ../../examples/unit_tested/schemas.json)
offline=${TFPP_TERRAFORM_OFFLINE:-$PWD/../replay/terraform-offline}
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
records=${TFPP_RECORDS:-$work/records}/$(basename "$readme" .md)
rm -rf "$records"
mkdir -p "$records"

# validate DIRECTORY
validate() {
  local terraform=("$offline" -schemas "$TFPP_SCHEMAS/aws-v6-popular__assembled.json" -chdir="$1")
  "${terraform[@]}" get -no-color && "${terraform[@]}" validate -no-color
}

programs=0
mkdir files
cp "$schemas" files
for program in [0-9]*; do
  number=${program%%.*}
  if [[ -e $number.name ]]; then
    [[ $program == *.name ]] || install -D -m 644 "$program" "files/$(<"$number.name")"
    continue
  fi
  [[ $program == *.cpp ]] || continue
  grep -q '^#include' "$program" || continue
  cp -r files run
  # The programs print their source file name.
  cp "$program" run/main.cpp
  (cd run && "${compile[@]}" main.cpp -o main "${libraries[@]:1}")
  status=0
  (cd run && TFPP_DOCUMENTS=$work/documents ./main >printed 2>&1) || status=$?
  next=$(printf '%02d' $((10#$number + 1)))
  [[ ! -e $next.name ]] || next=none
  for output in json:main.tf.json hcl:main.tf text:printed; do
    [[ ! -e $next.${output%:*} ]] || diff -u "$next.${output%:*}" "run/${output#*:}"
  done
  expected=0
  if grep -q 'error:' run/printed; then expected=1; fi
  if ((status != expected)) || [[ $expected == 1 && ! -e $next.text ]]; then
    cat run/printed
    echo "block $number exits with $status; a program exits with 1 if and only if its text block shows error:"
    exit 1
  fi
  if [[ ${TFPP_SCHEMAS:-} ]]; then
    for file in run/{,*/}main.tf{,.json}; do
      [[ ! -e $file ]] || validate "${file%/*}"
    done
  fi
  rm run/main
  [[ ! -e documents ]] || mv documents run/recorded-documents
  mv run "$records/$number"
  programs=$((programs + 1))
done
printf '%s programs work as shown\n' "$programs"
# A page without them would pass unnoticed.
((programs > 0))
