#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh GENERATOR [PREFIX]: follows docs/typed-classes.md in a new project, and then changes its
# inputs. Without PREFIX, the project adds this source tree instead of finding the package.
set -euxo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
source "$root/tests/docs/fences.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/my project/modules"
split_fences "$root/docs/typed-classes.md" "$work"
cd "$work/my project"
cat ../*.cmake >CMakeLists.txt
cat ../*.cpp >main.cpp
cp "$root/examples/typed/aws.json" .
cp -r "$root/tests/unit/document/typed/network" modules
[[ ${2:-} ]] || sed -i "s|^find_package(tfpp.*|add_subdirectory($root tfpp)|" CMakeLists.txt

build() { cmake --build build --parallel "$(nproc)" 2>&1 | tee log; }
build_fails_with() { ! build && grep -q "error.*$1" log; }

cmake -B build -G "$1" -DCMAKE_PREFIX_PATH="${2:-}" -DCMAKE_UNITY_BUILD=ON
build
build/app
diff ../*.json main.tf.json
build
if grep -E 'Generating|Building' log; then exit 1; fi

# The very next build must notice a new file in the module, and a changed schema.
echo '{"variable": {"zone": {}}}' >modules/network/more.tf.json
build_fails_with 'write Module.*[.]zone = '
rm modules/network/more.tf.json
build
sed -i 's/"monitoring"/"watching"/' aws.json
build_fails_with monitoring
