#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# The CSV example reads tables as spreadsheets save them, or says what is wrong.
#   csv_to_resources.test.sh PROGRAM
set -euo pipefail
program=$(realpath "$1")
examples=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cp "$examples/data/services.csv" .

run_on() { printf '%b' "$1" >records.csv && "$program" . . 2>&1; }

# same TEXT: TEXT means what data/records.csv does.
same() { run_on "$1" && diff "$examples/expected/csv_to_resources/records.tf.json" records.tf.json; }

# rejects TEXT MESSAGE
rejects() {
  if output=$(run_on "$1") || [[ $output != *"records.csv:$2"* ]]; then
    printf 'expected "%s" for %s, but got: %s\n' "$2" "$1" "$output"
    exit 1
  fi
}

same 'name,target,ttl\r\nwww,192.0.2.10,300\r\nmail,192.0.2.25,\r\n\r\n'
same 'name,target,ttl\rwww,192.0.2.10,300\r,,\rmail,192.0.2.25,'
same '\xEF\xBB\xBF"name";"target";"ttl"\n"www";"192.0.2.10";"300"\n"mail";"192.0.2.25";""\n'
same 'Target\tName\tTTL\t\n192.0.2.10\twww\t300\t\n192.0.2.25\tmail\t\t\n'
run_on 'name,target,ttl\nwww,"a, ""b""",1\n' && grep -qF '"target": "a, \"b\""' records.tf.json
rejects '' '1: the file is empty'
rejects 'www,192.0.2.10,300\n' '1: the first row must name'
rejects 'name,target,ttl\n\nwww,a,b,1\n' '3: a cell is in no column'
rejects 'name,target,ttl\nwww,a\n' '2: the row has fewer cells'
rejects 'name,target,ttl\nwww,"a,1' '2: a quoted cell is not closed'
rejects 'name,target,ttl\r\nwww,a,x\r\n' '2: ttl: "x" is not a number'
rejects 'name,target,ttl\n,a,1\n' '2: name: the cell is empty'
rejects '\xFF\xFEn\0a\0' '1: this is UTF-16'
