#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# first_month.sh PREFIX PROGRAM: a team's project with git, a real provider, and terraform or tofu. It is started,
# applied, given another environment, renamed, merged and upgraded, and no resource is ever destroyed.
set -euo pipefail
source_dir=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source "$source_dir/tests/readme/fences.sh"
judges=$source_dir/build/judges
[[ -f $judges/offline.tfrc ]] || { echo 'run ./dev judges'; exit 77; }
program=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export CMAKE_PREFIX_PATH=$1 TF_CLI_CONFIG_FILE=$work/mirror.tfrc PATH=$1/bin:$judges/bin:$PATH
export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_NAME=test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.test
unset TFPP_TERRAFORM
sed "s|$judges/providers|$work/mirror|" "$judges/offline.tfrc" >mirror.tfrc

fail() { echo "$1" && exit 1; }

# publish VERSION: puts the provider random into the mirror. Only the folder's name gives it its version.
publish() {
  local registry
  for registry in "$judges"/providers/*; do
    mkdir -p "$work/mirror/${registry##*/}/hashicorp/random"
    cp -R "$registry"/hashicorp/random/* "$work/mirror/${registry##*/}/hashicorp/random/$1"
  done
}

in_each_root() {
  local root
  for root in terraform/*/; do "$program" -chdir="$root" "$@" -no-color; done
}

# deploy COUNT: applies all roots, which must create so many resources and destroy none.
deploy() {
  in_each_root init >/dev/null
  in_each_root apply -auto-approve >"$work/log"
  ! grep Destroying "$work/log" || fail 'a resource was destroyed'
  [[ $(grep -c 'Creation complete' "$work/log") == "$1" ]] || fail "$(<"$work/log")"
}

commit() { git add -A && git commit -qm "$1"; }
passes_tests() { [[ $(ctest --test-dir build --output-on-failure | tee -a /dev/stderr) == *'validate .'*Passed*'100% tests passed'* ]]; }
# edit SED-SCRIPT: changes the settings, and commits them with what they generate.
edit() { sed -i "$1" settings.json && build/generate && commit "$1"; }
refreshed() { cmake --build build --target refresh_schemas 2>&1; }

echo '== start and apply'
publish 3.1.0
tfpp init infra --env dev --env prod --provider hashicorp/random --program "$program"
cd infra
git init -qb main
cmake -S . -B build -G Ninja
cmake --build build
build/generate
deploy 6
commit start
git ls-files --error-unmatch terraform/dev/.terraform.lock.hcl terraform/.tfpp-manifest.json
! git ls-files | grep -E 'tfstate|\.terraform/|^build/' || fail 'git tracks a state or a cache'
passes_tests

if [[ $program == terraform ]]; then
  echo '== the scripts of docs/recipes/ci.md'
  split_fences "$source_dir/docs/recipes/ci.md" "$work"
  sh "$work/01.sh"
  sh "$work/02.sh" dev
  git rm -q --cached terraform/dev/main.tf.json && git commit -qm 'forget a file'
  ! sh "$work/01.sh" >/dev/null || fail 'the pipeline misses a file that was not committed'
  commit 'add the file'
fi

echo '== add an environment'
sed -i '1a "test": {"services": {"api": 8080}},' settings.json
! build/tests >/dev/null 2>&1 || fail 'the tests pass although the folder is out of date'
build/generate
deploy 2
commit environment

echo '== rename and change at once'
sed -i 's/"api": 8080/"orders": 8081/' settings.json
! build/generate 2>"$work/log" || fail 'a loss was saved'
[[ -z $(git status --porcelain terraform) ]] || fail 'the refused save wrote something'
line=$(grep -om1 'Moved(.*)' "$work/log")
sed -i "s/^  return root;/  if (!given.services.contains(\"api\")) root.add($line);\n&/" configuration.hpp
cmake --build build --target generate tests
build/generate
deploy 0
commit rename

echo '== merge two branches that rename'
git switch -qc theirs
edit 's/"web"/"site"/'
edit 's/8000/8001/'
git switch -q main
edit 's/"orders"/"sales"/'
! git merge theirs || fail 'the branches were meant to conflict'
git checkout --ours settings.json
sed -i 's/"web": 8000/"site": 8001/' settings.json
! build/generate 2>"$work/log" || fail 'a conflicted manifest was read'
eval "$(grep 'git checkout' "$work/log")"
build/generate --overwrite-edits
eval "$(grep 'git add' "$work/log")"
commit merge
deploy 0
passes_tests

echo '== upgrade the provider'
publish 3.2.0
[[ $(refreshed) == *'random 3.1.0'* ]] || fail 'the schemas ignore the lock files'
"$program" -chdir=terraform/dev init -upgrade >/dev/null
[[ $(refreshed) == *'has 3.2.0; run init -upgrade'* ]] || fail 'roots with different versions went unnoticed'
in_each_root init -upgrade >/dev/null
[[ $(refreshed) == *'random 3.2.0'* ]] || fail 'the schemas were not upgraded'
deploy 0
passes_tests
sed -i 's/"3.2.0"/"3.3.0"/' terraform/prod/.terraform.lock.hcl
[[ $(build/validate) == *'dev: terraform validate succeeded'*'prod: terraform validate failed'* ]] ||
  fail 'validate ignores the lock file'
