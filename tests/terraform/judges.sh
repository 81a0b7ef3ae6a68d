#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Runs the tests of the runner and of the functions, and the examples, with the programs that `./dev judges` installs.
# Compares the recorded cases with those programs and with the `terraform` on PATH.
#
#     tests/terraform/judges.sh BUILD_DIR [JUDGES_DIR]
#
# BUILD_DIR has the targets `all` and `tfpp_conformance_tests` built. JUDGES_DIR is build/judges by default.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
build=${1:?usage: tests/terraform/judges.sh BUILD_DIR [JUDGES_DIR]}
judges=${2:-$root/build/judges}
[[ $judges == /* ]] || judges=$PWD/$judges
status=0

export CHECKPOINT_DISABLE=1 GOGC=400 GOMAXPROCS=1
[[ ! -d $judges/providers ]] || export TFPP_PROVIDERS=$judges/providers
[[ ! -f $judges/offline.tfrc ]] || export TF_CLI_CONFIG_FILE=$judges/offline.tfrc

# verify_recording TITLE PROGRAM [OPTION...]
verify_recording() {
  local name="recorded cases with $1" output code=0
  output=$(TFPP_TERRAFORM=$2 "$root/scripts/generate/record_cases.py" --verify "$root/tests/terraform/cases" "${@:3}" 2>&1) || code=$?
  case $code in
    0) echo "$name: passed" ;;
    77) echo "$name: skipped ($output)" ;;
    *)
      printf '%s\n%s: FAILED\n' "$output" "$name"
      status=1
      ;;
  esac
}

# judge_with TITLE PROGRAM
judge_with() {
  if [[ ! -x $2 ]]; then
    printf '%s with %s: skipped (install it with ./dev judges)\n' 'runner and examples' "$1" 'recorded cases' "$1"
    return
  fi
  echo "Runner and examples with $1"
  # aws_web_stack and tour are judged by the program that replays provider schemas, whatever TFPP_TERRAFORM says.
  TFPP_TERRAFORM=$2 "$root/scripts/checks/counted_ctest.py" --test-dir "$build" -C conformance --output-on-failure --no-tests=error \
    --parallel "$(getconf _NPROCESSORS_ONLN)" -R '^(functions|runner)_judged$|^examples/.*/terraform$' \
    -E '^examples/(aws_web_stack|tour)/' || status=1
  TFPP_TERRAFORM=$2 "$build/tests/tfpp_laws_judged_tests" --run_test='laws_modules/*provider*' || status=1
  verify_recording "$@"
}

# Many other tests ask this program, so a sample is enough.
verify_recording 'the terraform on PATH (every fourth)' terraform --every 4
judge_with 'Terraform 1.15' "$judges/bin/terraform"
judge_with 'OpenTofu 1.11' "$judges/bin/tofu"
exit "$status"
