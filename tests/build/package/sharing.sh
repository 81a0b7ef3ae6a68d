#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# sharing.sh PREFIX: a project uses the library of components in docs/components.md, in both ways that the page shows.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
source "$root/tests/docs/fences.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export CMAKE_PREFIX_PATH=$1:$work/installed
export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_NAME=test GIT_{AUTHOR,COMMITTER}_EMAIL=test@example.test

mkdir blocks
split_fences "$root/docs/components.md" blocks
for name in blocks/*.name; do install -D -m 644 "${name%name}"c* "$(<"$name")"; done
cp "$root/examples/typed/aws.json" network
(cd network && git init -q && git add -A && git commit -qm start && git tag v1.0.0)

"$1/bin/tfpp" init infra --env dev --schemas network/aws.json --provider hashicorp/aws
sed -i -e '1a #include <network/subnet.hpp>' -e 's/^  return root;/  root.add(network::subnet("vpc-1"));\n&/' infra/configuration.cpp
cp infra/CMakeLists.txt untouched

# generates_with TEXT: adds the block that has TEXT to the project, and runs the generator.
generates_with() {
  sed "s|https://[^ ]*|$work/network|" untouched "$(grep -l "$1" blocks/*.cmake)" >infra/CMakeLists.txt
  cmake -S infra -B infra/build
  cmake --build infra/build --target generate
  rm -rf infra/terraform
  infra/build/generate
  grep -F 'aws_subnet.main.id' infra/terraform/dev/main.tf.json
}
generates_with FetchContent

cmake -S network -B network/build
cmake --build network/build
cmake --install network/build --prefix installed
rm -rf network
generates_with 'find_package(network'
