#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests scripts/checks/counted_ctest.py on ctest entries whose results are known.
#   counted_ctest.test.sh PROGRAM    PROGRAM is built from counted_cases.cpp
set -euo pipefail
tool=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/counted_ctest.py")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/CTestTestfile.cmake" <<END
add_test(good sh -c "exit 0")
add_test(skips sh -c "echo noise; echo install a tool; exit 77")
set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)
add_test(cases $1 --run_test=!fails)
add_test(bad_cases $1)
add_test(bad_exit sh -c "yes | head -n 9999; printf '\\\\\\\\033\\\\\\\\377\\\\\\\\n'; $1 --run_test=passes; exit 1")
add_test(bad_path $work/missing)
END

# ends_with STATUS EXPECTED CTEST-ARG...
ends_with() {
  local status=0
  "$tool" --test-dir "$work" "${@:3}" >"$work/out" 2>&1 || status=1
  diff -u <(printf '%s\n' "$2" "status $1") <(tail -n "$(wc -l <<<"$2")" "$work/out" && echo "status $status")
}

ends_with 0 '1 passed, 0 failed, 0 skipped' -R '^good'
ends_with 0 'skipped 2: install a suite
skipped 1: install a tool
skipped 1: install a case
2 passed, 0 failed, 4 skipped' -E '^bad'
ends_with 1 '1 passed, 1 failed, 3 skipped' -R bad_cases
ends_with 1 '1 passed, 1 failed, 0 skipped' -R bad_exit
ends_with 1 '0 passed, 1 failed, 0 skipped' -R bad_path
ends_with 1 '0 passed, 1 failed, 0 skipped' -R nothing --no-tests=error
