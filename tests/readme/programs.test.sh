#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Compiles and runs each C++ block of the README. A JSON block after it must match the main.tf.json
# it writes, and a text block must match its output.
#   programs.test.sh README COMPILER FLAG... -- LIBRARY...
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

programs=0
outputs=0
for program in [0-9]*.cpp; do
  mkdir run
  # The programs print their source file name.
  cp "$program" run/main.cpp
  cp "$schemas" run
  (cd run && "${compile[@]}" main.cpp -o main "${libraries[@]:1}" && ./main >printed)
  next=$(printf '%02d' $((10#${program%.cpp} + 1)))
  if [[ -e $next.json ]]; then
    diff -u "$next.json" run/main.tf.json
    outputs=$((outputs + 1))
  elif [[ -e $next.text ]]; then
    diff -u "$next.text" run/printed
    outputs=$((outputs + 1))
  fi
  rm -r run
  programs=$((programs + 1))
done
printf '%s programs compiled, %s outputs as shown\n' "$programs" "$outputs"
# A README without them would pass unnoticed.
((programs > 0 && outputs > 0))
