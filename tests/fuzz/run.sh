#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Fuzzes the parser, both loaders and the schema readers in parallel:
#   run.sh BUILD_FOLDER replay                      the recorded texts
#   run.sh BUILD_FOLDER SECONDS [LIBFUZZER_ARG...]  mutations of them, with a new seed each time
# `found` holds inputs that failed in the past. New inputs and FUZZER.log go to the build directory.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
folder=$1
seconds=$2
shift 2

# fuzz NAME MAX_LENGTH TEXTS LIBFUZZER_ARG...
fuzz() {
  local name=$1 length=$2 texts=$3 run=(-runs=0)
  shift 3
  mkdir -p "$folder/corpus_$name"
  [[ $seconds == replay ]] || run=(-max_total_time="$seconds" "$folder/corpus_$name")
  "$folder/tests/fuzz/tfpp_${name}_fuzzer" "${run[@]}" -max_len="$length" \
    -timeout=5 -rss_limit_mb=1024 -print_final_stats=1 -dict="$here/$name.dict" \
    -artifact_prefix="$folder/$name-" "$@" "$here/found/$name" "$texts" \
    >"$folder/$name.log" 2>&1
}

fuzz syntax 400 "$here/corpus" "$@" &
syntax=$!
fuzz load 1200 "$here/../terraform/cases" "$@" &
load=$!
fuzz schema 1200 "$here/../unit/features/schemas" "$@" &
schema=$!
fuzz native 600 "$here/../terraform/native/module" "$@" &
native=$!
status=0
wait "$syntax" || status=$?
wait "$load" || status=$?
wait "$schema" || status=$?
wait "$native" || status=$?
for name in syntax load schema native; do
  printf '%s:\n' "$name"
  tail -n 20 "$folder/$name.log"
done
exit "$status"
