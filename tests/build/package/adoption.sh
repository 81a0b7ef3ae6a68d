#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# adoption.sh PREFIX PROGRAM: applies two hand-written roots that share a module, and converts them with
# `tfpp init --from`. With the old states, and without the old folder, terraform or tofu must plan no change.
set -euo pipefail
source_dir=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
source "$source_dir/tests/docs/fences.sh"
judges=$source_dir/build/judges
[[ -f $judges/offline.tfrc ]] || { echo 'run ./dev judges'; exit 77; }
program=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export CMAKE_PREFIX_PATH=$1 TF_CLI_CONFIG_FILE=$judges/offline.tfrc PATH=$1/bin:$judges/bin:$PATH
export GIT_CONFIG_GLOBAL=/dev/null
unset TFPP_TERRAFORM

fail() { echo "$1" && exit 1; }
# fails_with TEXT COMMAND...
fails_with() {
  local output
  if output=$("${@:2}" 2>&1) || [[ $output != *"$1"* ]]; then fail "expected a failure with $1: $output"; fi
}
passes_tests() { [[ $(ctest --test-dir build --output-on-failure | tee -a /dev/stderr) == *'validate .'*Passed*'100% tests passed'* ]]; }

echo '== apply the original'
cp -R "$source_dir/tests/build/package/adopted" old
git init -q old
echo '*.auto.tfvars' >old/.gitignore
echo 'owner = "hunter2"' >old/envs/prod/owner.auto.tfvars
for root in dev prod; do
  "$program" -chdir=old/envs/$root init >/dev/null
  "$program" -chdir=old/envs/$root apply -auto-approve >/dev/null
done
"$program" -chdir=old/envs/dev plan -out=next >/dev/null

echo '== convert, and follow the steps'
tfpp init infra --from old --program "$program" | tee steps
grep -q 'unused-variable' steps
grep -q 'envs/dev/next (a plan)' steps
! grep -rE 'hunter2|"lineage"' infra || fail 'a secret was copied'
cd infra
grep -q 'random::Pet' src/modules/service/main.cpp
eval "$(grep '^  cp ' ../steps)"
cmake -S . -B build -G Ninja
cmake --build build 2>&1 | tee "$work/log"
! grep warning "$work/log" || fail 'the build warns'
build/generate 2>&1 | tee "$work/log"
! grep 'cannot be compared' "$work/log" || fail 'the first save doubts a state'
eval "$(grep '^  mv ' ../steps)"
for folder in envs/dev envs/prod modules/service; do
  tfpp diff ../old/$folder terraform/$folder
  cmp ../old/$folder/main.tf terraform/$folder/main.tf
done
rm -rf ../old
for root in dev prod; do
  "$program" -chdir=terraform/envs/$root init -lockfile=readonly >/dev/null
  "$program" -chdir=terraform/envs/$root plan -no-color -detailed-exitcode | grep 'No changes'
done
passes_tests
git init -q && git add -A
! git ls-files | grep -E 'tfstate|auto.tfvars' || fail 'git tracks a secret'

echo '== a changed lock file stops no save, and the copied script runs'
echo '# An upgrade.' >>terraform/envs/dev/.terraform.lock.hcl
build/generate
"$program" -chdir=terraform/envs/dev apply -auto-approve -replace=module.web.terraform_data.settings | grep 'Hello from dev'

echo '== an edit compiles one file, and a new finding of a known rule fails'
sed -i 's/^  return doc;/  doc.add(Variable("spare").default_(1));\n&/' src/envs/dev/main.cpp
compiled=$(cmake --build build --target generate tests | grep -o 'Building.*')
[[ $compiled == 'Building CXX object CMakeFiles/configuration.dir/src/envs/dev/main.cpp.o' ]] || fail "an edit compiles: $compiled"
fails_with the_generated_files_are_current build/tests
build/generate
fails_with 'Unused variable' build/tests
build/generate 2>&1 | sed -n 's/.*known_findings.txt: //p' >"$work/log"
cat "$work/log" >>known_findings.txt
build/tests

echo '== validate is skipped if a source cannot be reached, and fails for a missing provider or an invalid root'
rm -rf terraform/envs/*/.terraform
mkdir "$work/none"
sed "s|$judges/providers|$work/none|" "$judges/offline.tfrc" >"$work/none.tfrc"
[[ $(TF_CLI_CONFIG_FILE=$work/none.tfrc build/validate || echo "status $?") == *'status 1' ]] ||
  fail 'validate excuses a provider that does not exist'
closed_port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
sed "s|filesystem_mirror|network_mirror|; s|path = .*|url = \"https://127.0.0.1:$closed_port/\"|" "$judges/offline.tfrc" >"$work/none.tfrc"
[[ $(TF_CLI_CONFIG_FILE=$work/none.tfrc ctest --test-dir build) == *'validate .'*Skipped*'100% tests passed'* ]] ||
  fail 'validate is not skipped without a connection'
echo 'output "broken" { value = var.none }' >files/envs/prod/broken.tf
[[ $(build/validate || echo "status $?") == *'status 1' ]] || fail 'validate accepts an invalid root'
rm files/envs/prod/broken.tf

echo '== fold the environments, as docs/converting.md does'
split_fences "$source_dir/docs/converting.md" "$work"
sed -i -e "/^using tfpp::Document/r $(echo "$work"/*.c++)" -e 's/dev_root::main_tf()/environment("dev", 8080)/' \
  -e 's/prod_root::main_tf()/environment("prod", 443)/' configuration.cpp
rm src/envs/{dev,prod}/main.cpp
sed -i 's|src/envs/.*/main.cpp||' CMakeLists.txt
cmake --build build --target generate
build/generate
git diff --exit-code 'terraform/*.tf'

echo '== a loss stops the save'
sed -i '/"database.tf"/s/\.file(.*())//' configuration.cpp
cmake --build build --target generate
fails_with 'would destroy' build/generate
