#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# debugger.test.sh PROGRAM: gdb prints the objects of debugged.cpp as their text, and the program goes on.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
run() { LC_ALL=C.UTF-8 gdb -nx -batch "$@" 2>&1; }
run -ex 'python import sys' -ex run "$1" | grep -q 'exited normally' ||
  { echo 'gdb is missing, lacks Python, or cannot run a program here'; exit 77; }
# gdb 13 cannot restore the registers of a processor with AMX.
[[ $(run -ex 'break main' -ex run -ex 'print (int) getpid()' "$1") != *'extended state'* ]] ||
  { echo 'this gdb cannot call functions on this processor; install a newer one'; exit 77; }

commands=("source $root/src/tfpp_printers.py" 'break main' run 'print doc' 'break inspect' continue
  'break tfpp::detail::debug_text' backtrace 'print given' up)
for name in name tags typed all view team; do commands+=("echo $name:" "print $name"); done
arguments=()
for command in "${commands[@]}" continue; do arguments+=(-ex "$command"); done
output=$(run "${arguments[@]}" "$1" | tr -d ' \n')
# shellcheck disable=SC2016  # Terraform's own ${}
for expected in '"variable":{"env":{}}' '"unfinished":{}' 'name:$3="web-${var.env}"' 'tags:$4={Team="Zoë"}' \
  'typed:$5={"terraform_data":{"typed":{"input":"web-${var.env}"}}}' '{"a_vm":{"web":{"tags":{"Team":"Zoë"}}}}' \
  'view:$7={' 'team:$8="Zoë"' exitednormally; do
  [[ $output == *"$expected"* ]] || { printf 'gdb did not print %s in:\n%s\n' "$expected" "$output"; exit 1; }
done
