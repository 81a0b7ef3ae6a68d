#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# providers.sh PREFIX: `tfpp init` with two real providers, from the mirror that `./dev judges` installs.
set -euo pipefail
judges=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)/build/judges
[[ -f $judges/offline.tfrc ]] || { echo 'run ./dev judges'; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export CMAKE_PREFIX_PATH=$1 TF_CLI_CONFIG_FILE=$judges/offline.tfrc PATH=$judges/bin:$PATH
fail() { echo "$1" && exit 1; }

"$1/bin/tfpp" init 'my infra' --provider hashicorp/random --provider 'hashicorp/tls=>= 4.0'
cd 'my infra'
cmake -S . -B build -G Ninja
mv providers.tfpp-schemas first
cmake --build build --target refresh_schemas
cmp first providers.tfpp-schemas || fail 'refreshing changed the schemas'
cmake --build build
build/generate
[[ $(ctest --test-dir build --output-on-failure) == *'validate .'*Passed*'100% tests passed'* ]] || fail 'the tests fail'
grep -q '"version": ">= 4.0"' main.tf.json || fail 'the constraint is not required'
[[ $(env -u TFPP_TERRAFORM PATH="$work" "$(command -v ctest)" --test-dir build) == *'validate (Skipped)'* ]] ||
  fail 'without Terraform, the test is not reported as skipped'

# Only the provider knows its algorithms, and the schemas know its arguments.
sed -i 's/ED25519/ED2/' configuration.cpp
cmake --build build --target validate
output=$(build/validate) && fail 'a value that the provider refuses went unnoticed'
[[ $output == *'configuration.cpp:'*algorithm* ]] || fail "$output"
sed -i 's/"ED2"})/&.set("bitz", 1)/' configuration.cpp
cmake --build build --target generate
output=$(build/generate 2>&1) && fail 'the generator accepted an unknown argument'
[[ $output == *bitz* && $(<main.tf.json) != *bitz* ]] || fail "$output"
sed -i 's/^  Document doc;/  static_cast<void>(ports.at("misspelled"));\n&/' configuration.cpp
cmake --build build --target generate
[[ $(build/generate 2>&1 || echo "status $?") == *'map::at'*'status 1' ]] || fail 'the generator does not report an exception'
