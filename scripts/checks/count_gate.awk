# SPDX-License-Identifier: BSL-1.0
# Counts the tests in the log of one check of .ci/run, and prints "VERDICT PASSED FAILED SKIPPED".
#   awk -v status=EXIT-STATUS -v gate=NAME -v reasons=FILE -f count_gate.awk LOG
# It reads the closing lines of counted_ctest.py, and these lines for a single test:
#   NAME: passed    NAME: FAILED    NAME: skipped (REASON)
# A check that prints no such line is one test. The reasons for skipping are appended to FILE.
/^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$/ { passed += $1; failed += $3; skipped += $5; next }
/^skipped [0-9]+: / { print gate ": " $0 >>reasons; next }
/: passed$/ { passed++ }
/: FAILED$/ { failed++ }
/: skipped \(.*\)$/ { skipped++; print gate ": " $0 >>reasons }
END {
  if (status != 0 && failed == 0) failed = 1
  if (passed + failed + skipped == 0) passed = 1
  print (failed ? "FAILED" : passed ? "passed" : "skipped"), passed + 0, failed + 0, skipped + 0
}
