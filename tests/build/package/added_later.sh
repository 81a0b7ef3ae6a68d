#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# added_later.sh PREFIX: adds typed classes and a component to both kinds of new project, as
# docs/first-project.md and docs/components.md say.
set -euo pipefail
source_dir=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=/dev/null
source "$source_dir/tests/docs/fences.sh"
judges=$source_dir/build/judges
[[ -f $judges/offline.tfrc ]] || { echo 'run ./dev judges'; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CMAKE_PREFIX_PATH=$1 TF_CLI_CONFIG_FILE=$judges/offline.tfrc PATH=$1/bin:$judges/bin:$PATH
mkdir "$work/recipe"
split_section "$source_dir/docs/first-project.md" 'Add typed classes later' "$work/recipe"

# follow NAME OPTION...
follow() {
  tfpp init "$work/$1" "${@:2}"
  cd "$work/$1"
  echo '// An edit of the user.' >>configuration.hpp
  sh "$work/recipe/01.sh" "${@:2}"
  grep -q 'An edit of the user' configuration.hpp
  echo '#include <infra/random/pet.hpp>' >subnet.cpp
  sed -n 's/^    \(.*subnet\.cpp)\)$/\1/p' "$source_dir/docs/components.md" >>CMakeLists.txt
  cmake -S . -B build -G Ninja
  cmake --build build
  grep -q subnet.cpp build/compile_commands.json
  build/generate
  [[ $(ctest --test-dir build --output-on-failure) == *'validate .'*Passed*'100% tests passed'* ]]
}

follow plain
follow team --env dev --env prod
