#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests how scripts/checks/count_gate.awk counts the log of a gate's check.
set -euo pipefail
tool=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/count_gate.awk

# counts STATUS LOG EXPECTED
counts() {
  diff -u <(printf '%b\n' "$3") \
    <(printf '%b\n' "$2" | awk -v status="$1" -v gate=g -v reasons=/dev/stdout -f "$tool")
}

counts 0 'some output' 'passed 1 0 0'
counts 2 'some output' 'FAILED 0 1 0'
counts 0 'skipped 2: install x\n5 passed, 0 failed, 2 skipped\na: passed' 'g: skipped 2: install x\npassed 6 0 2'
counts 0 'Conan: skipped (install conan)' 'g: Conan: skipped (install conan)\nskipped 0 0 1'
counts 0 'a: passed\nb: FAILED' 'FAILED 1 1 0'
counts 124 '5 passed, 0 failed, 0 skipped' 'FAILED 5 1 0'
