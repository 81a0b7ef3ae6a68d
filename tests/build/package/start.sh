#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# start.sh PREFIX: runs the commands of docs/first-project.md with the tfpp that is installed there.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
source "$root/tests/docs/fences.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
split_fences <(sed '/^## Add typed classes later$/,$d' "$root/docs/first-project.md") .
export PATH=$1/bin:$PATH CMAKE_PREFIX_PATH=$1

cat ./*.sh >commands
# The next section continues in the same shell. Its providers would need Terraform and a network.
sed -n '/^## With real providers/,/^## Next/{s/ --provider .*//;s/^    //p}' "$root/docs/first-project.md" >>commands
bash -e commands 2>&1 | tee log
shown=$(cat ./*.hcl)
[[ $(<log) == *"$shown"* ]] || { echo 'docs/first-project.md shows another configuration'; exit 1; }
grep 'configuration.cpp:[0-9]*: error: .*undeclared-local' log
grep -q 'Did you mean "prefix"?' log
grep -A5 'configuration.cpp:[0-9]*: error: .*reference-in-text' log | grep tmpl
[[ $(grep -c '^100% tests passed' log) == 2 ]] || { echo 'the guide does not end with passing tests'; exit 1; }
infra/build/tests
projects=(./*/configuration.cpp)
((${#projects[@]} == 2)) || { echo 'the project with providers is not next to the first'; exit 1; }

# CMake treats a number sign in a definition and in a build folder specially.
tfpp init 'a#b' >/dev/null
cmake -S 'a#b' -B 'a#b/build' -G Ninja >/dev/null
grep -q 'PROJECT_DIRECTORY=' 'a#b/build/build.ninja'

cd infra
[[ $(build/generate main.tf 2>&1) == *usage:* && ! -e main.tf ]] || { echo 'generate accepts a file name'; exit 1; }

echo '== a new source file compiles nothing else'
cmake --build build
touch extra.cpp
sed -i 's/STATIC configuration.cpp/& extra.cpp/' CMakeLists.txt
compiled=$(cmake --build build | grep 'Building CXX')
[[ $compiled == *extra.cpp* && $compiled != *$'\n'* ]] || { echo "a new file compiles: $compiled"; exit 1; }

echo '== an edit by hand fails the tests, and stops the save'
sed -i 's/8080/8081/' main.tf.json
for command in build/tests build/generate; do
  ! $command || { echo "$command accepts an edit"; exit 1; }
done
build/generate --overwrite-edits

echo '== rename a resource, and change to HCL'
sed -i 's/"terraform_data", name/& == "web" ? "site" : name/' configuration.cpp
sed -i 's/"main.tf.json"/"main.tf"/' configuration.hpp
cmake --build build --target generate
if build/generate; then echo 'generate moves a resource unasked' && exit 1; fi
build/generate --accept-moves
grep '"to": "terraform_data.site"' moved.tf.json
[[ -f main.tf && ! -e main.tf.json ]]
