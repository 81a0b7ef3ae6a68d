#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# project.sh LINUX-BUILD WINDOWS-BUILD: a project from `tfpp init --env` with typed classes builds for Windows, and
# its generator and tests run under Wine. All its files are byte for byte those from Linux.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
linux=$(realpath "$1")
windows=$(realpath "$2")
export TFPP_EXE=$windows/tools/tfpp/tfpp.exe
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >schémas.json <<'END'
{"format_version": "1.0", "provider_schemas": {"registry.terraform.io/hashicorp/random": {"resource_schemas": {
  "random_pet": {"block": {"attributes": {"id": {"type": "string", "computed": true},
                                          "prefix": {"type": "string", "optional": true}}}}}}}}
END

# create FOLDER BUILD COMMAND CMAKE-ARGUMENT...: creates a project and configures its build.
create() {
  "$3" init "$1" --env dev --env prod --schemas schémas.json >/dev/null
  cmake -S "$1" -B "$1.build" -G Ninja --log-level=ERROR -Dtfpp_DIR="$here" -DTFPP_BUILD="$2" -DTFPP_PROGRAM="$3" \
    -DCMAKE_UNITY_BUILD=ON -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON "${@:4}"
}

create linux "$linux" "$linux/tools/tfpp/tfpp"
cmake --build linux.build --target generate
linux.build/generate

name='Windows 日本'
create "$name" "$windows" "$here/tfpp.sh" --toolchain "$here/toolchain.cmake"
cmake --build "$name.build"
wine "$name.build/generate.exe"
ctest --test-dir "$name.build" --output-on-failure --no-tests=error

grep -q random_pet linux/terraform/prod/*
[[ -s linux/terraform/.tfpp-manifest.json ]]
diff -r linux "$name"
diff -r {linux,"$name"}.build/tfpp_generated/infra
echo 'a project from init --env: passed'
