#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# first_month.sh PREFIX PROGRAM: a team's project with git, a real provider, and terraform or tofu. It is started,
# applied, given another environment, renamed, merged and upgraded. It calls a registry module and a Git module, upgrades
# one and vendors the other. No resource is ever destroyed.
set -euo pipefail
source_dir=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
source "$source_dir/tests/docs/fences.sh"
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
  for root in terraform/*/main.tf.json; do "$program" -chdir="${root%/*}" "$@" -no-color; done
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
edit() { sed -i "$1" settings.json && build/generate --accept-moves && commit "$1"; }
# advised WORDS: runs the command that the last refusal has printed after "WORDS, run", on that line or the next.
advised() { bash -ec "$(sed -n "s/^$1, run //p; /^$1, run:\$/{n;p}" "$work/log" | grep . || echo false)"; }
accept_all() { advised 'If they were renamed' || advised 'To accept these losses'; }
# Follows the steps that the generator prints for a conflict. They must stage all generated files.
finish_merge() {
  local steps step
  ! build/generate 2>"$work/log" || fail 'a conflicted manifest was read'
  mapfile -t steps < <(grep '^  ' "$work/log")
  for step in "${steps[@]}"; do
    bash -ec "$step" 2>"$work/log" || advised 'To discard these changes' || fail "$(<"$work/log")"
  done
  git add settings.json
  git commit -qm merge
  [[ -z $(git status --porcelain) ]] || fail 'the steps leave files out of the commit'
}
refreshed() { cmake --build build --target refresh_schemas 2>&1; }

echo '== start and apply'
publish 3.1.0
tfpp init infra --env dev --env prod --provider hashicorp/random --program "$program"
cd infra
git init -qb main
cmake -S . -B build -G Ninja
cmake --build build 2>&1 | tee "$work/log"
[[ $(grep -c 'Building.*cmake_pch' "$work/log") == 2 ]] || fail 'only the tests should precompile a header of their own'
! grep -E 'warning|run_program' "$work/log" || fail 'the build warns, or compiles the code that runs Terraform'
echo '// An edit.' >>service.cpp
compiled=$(cmake --build build | grep -o 'Building.*')
[[ $compiled == 'Building CXX object CMakeFiles/configuration.dir/service.cpp.o' ]] || fail "an edit compiles more: $compiled"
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
  sh "$work/03.sh" dev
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
line=$(sed -nE 's/^  dev:([^ ]+) -> ([^ ]+) .*/Moved("\1", "\2")/p' "$work/log")
[[ $line == 'Moved("terraform_data.api", "terraform_data.orders")' ]] || fail "$(<"$work/log")"
sed -i "s/^  return root;/  root.add($line);\n&/" configuration.cpp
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
finish_merge
deploy 0
passes_tests

echo '== cherry-pick a rename without the one before it'
git switch -qc renames
edit 's/"sales"/"shop"/'
edit 's/"site"/"www"/'
git switch -q main
! git cherry-pick renames || fail 'the commit was meant to conflict'
git checkout main -- settings.json
sed -i 's/"site"/"www"/' settings.json
finish_merge
deploy 0

echo '== undo an applied rename, as docs/refactoring.md does'
! indented_lines "$source_dir/docs/refactoring.md" 'Undo a rename' | bash -e 2>"$work/log" || fail 'a move was saved unasked'
accept_all
grep -q '"site"' terraform/dev/main.tf.json
deploy 0
commit undo

echo '== call a registry module and a Git module'
# release NAME VERSION SIZE: tags a module with one resource.
release() {
  git init -q "$work/$1"
  printf 'variable "name" {}\nresource "terraform_data" "this" {\n  input = { name = var.name, size = %s }\n}\n' "$3" \
    >"$work/$1/main.tf"
  (cd "$work/$1" && commit "$2" && git tag "v$2")
}
release net 1.0.0 1
release dns 1.0.0 1
coproc registry { "$source_dir/tests/build/package/module_registry.py" "$work/net"; }
read -r port <&"${registry[0]}"
printf 'host "registry.example.test" {\n  services = { "modules.v1" = "http://127.0.0.1:%s/v1/modules/" }\n}\n' "$port" \
  >>"$work/mirror.tfrc"
add_line() { sed -i "s|^  return root;|  $1\n&|" configuration.cpp; }
add_line 'root.add(Module("net").source("registry.example.test/acme/net/aws").version("1.0.0").set("name", env));'
add_line "root.add(Module(\"dns\").source(\"git::file://$work/dns?ref=v1.0.0\").set(\"name\", env));"
add_line 'Scope(root, "blue").add(service("blue", 2000), service("cache", 2001));'
cat >>configuration.test.cpp <<'END'

BOOST_AUTO_TEST_CASE(the_modules_are_small) {
  BOOST_TEST(all(plan(settings()), creates("module.*.terraform_data.this"), with("input.size", at_most(2))));
}
END
rebuild() { cmake --build build --target generate tests; }
rebuild
build/generate
[[ $(build/tests 2>&1) == *'terraform/dev get'* ]] || fail 'the tests do not say how to install the modules'
cmake --build build --target install_modules
[[ $(build/generate 2>&1) != *note* ]] || fail 'an installed module is reported'
build/tests
deploy 12
commit modules

echo '== generate a class for the registry module, once'
echo 'tfpp_generate(net MODULE registry.example.test/acme/net/aws VERSION 1.0.0)' >>CMakeLists.txt
if [[ $program == terraform ]]; then
  cmake --build build --target net_headers
  [[ $(cmake --build build --target net_headers) != *'classes of net'* ]] || fail 'each build downloads the module'
fi
git checkout -q CMakeLists.txt

echo '== upgrade one module, vendor the other, and rename a component'
release net 1.1.0 3
cp -R terraform/dev/.terraform/modules/dns dns && rm -rf dns/.git
sed -i -e 's/version("1.0.0")/version("1.1.0")/' -e 's/"blue", 2000), service("cache", 2001/"blue", 3000), service("cache", 3001/' \
  -e 's/Scope(root, "blue")/Scope(root, "green")/' \
  -e 's|Module("dns").source([^)]*)|root.call("dns", LocalModule("modules/dns"))|' \
  -e 's|^  tfpp::Project project;|&\n  project.add(tfpp::LocalModule("modules/dns").copy(".", PROJECT_DIRECTORY "/dns"));|' configuration.cpp
cmake --build build --target generate
! build/generate 2>"$work/log" || fail 'a loss was saved'
grep -q 'dev:terraform_data.blue_cache.*terraform_data.green_cache' "$work/log" || fail "$(<"$work/log")"
sed -i 's/^  return project;/  project.move_scope("blue", "green");\n&/' configuration.cpp
rebuild
build/generate --accept-losses module.dns
[[ $(build/tests 2>&1) == *'1.0.0 does not satisfy'* ]] || fail 'an old module went unnoticed'
cmake --build build --target install_modules
[[ $(build/tests 2>&1) == *'expected a number <= 2, found 3'* ]] || fail 'the guard misses the new version'
sed -i 's/at_most(2)/at_most(3)/' configuration.test.cpp
cmake --build build
deploy 0
commit vendor

echo '== remove an environment, and upgrade the provider'
sed -i '/"test"/d' settings.json
! build/generate 2>"$work/log" || fail 'a root was deleted unasked'
accept_all
[[ -f terraform/test/.terraform.lock.hcl ]] || fail 'the lock file was meant to stay'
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

echo '== throw an exception that does not come from tfpp'
sed -i 's/^  tfpp::Project project;/  static_cast<void>(environments.at("misspelled"));\n&/' configuration.cpp
cmake --build build --target generate validate
for each in generate validate; do
  [[ $(build/$each 2>&1 || echo "status $?") == *'map::at'*'status 1' ]] || fail "$each does not report the exception"
done
