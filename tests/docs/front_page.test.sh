#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Follows the README: builds its programs and its tests with its own commands, and compares their output
# with what it shows. Terraform validates the file, with a stub provider and a registry on 127.0.0.1.
#   front_page.test.sh LIBRARY
# The tests link LIBRARY, which is tfpp::compiled_library. TFPP_TEST_EXHAUSTIVE=1 builds the library too.
set -euo pipefail
library=$(realpath "$1")
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
# shellcheck source=tests/docs/fences.sh
source "$root/tests/docs/fences.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/fences" "$work/first" "$work/clone" "$work/vpc"
split_fences "$root/README.md" "$work/fences"
sources=("$work"/fences/*.cpp)
commands=("$work"/fences/*.sh)
templates=("$work"/fences/*.hcl)
# quoted START: prints the README's code in backticks that starts with this pattern.
quoted() { grep -o "\`$1[^\`]*\`" "$root/README.md" | tr -d '`'; }
cd "$work/clone"
ln -s "$root"/{include,src,cmake,tools} .
if [[ ${TFPP_TEST_EXHAUSTIVE:-} == 1 ]]; then
  cp "$root/CMakeLists.txt" .
else
  cat >CMakeLists.txt <<END
find_package(Boost CONFIG REQUIRED json)
add_library(tfpp_compiled_library INTERFACE)
add_library(tfpp::compiled_library ALIAS tfpp_compiled_library)
target_include_directories(tfpp_compiled_library INTERFACE include)
target_compile_features(tfpp_compiled_library INTERFACE cxx_std_23)
target_compile_definitions(tfpp_compiled_library INTERFACE TFPP_SEPARATE_COMPILATION)
target_link_libraries(tfpp_compiled_library INTERFACE "$library" Boost::json)
add_library(tfpp::compiled ALIAS tfpp_compiled_library)
add_library(tfpp::installed_libtfpp_compiled ALIAS tfpp_compiled_library)
include(cmake/tfppPrograms.cmake)
END
fi

cp "${sources[0]}" main.cpp
bash -e "${commands[0]}"
diff -u "$work"/fences/*.json main.tf.json
cp main.tf.json "$work/first"

mkdir "$work/project"
cd "$work/project"
ln -s "$work/clone" tfpp
cp "$work"/fences/*.cmake CMakeLists.txt
for source in "${sources[@]:1:3}"; do cp "$source" "$(sed -n '1s|^// ||p' "$source")"; done
if BOOST_TEST_COLOR_OUTPUT=no bash -e "${commands[1]}" >printed 2>&1; then
  echo 'the tests pass, but one should fail' && exit 1
fi
grep -q '1 failure is detected' printed || { cat printed && exit 1; }
sed -n "s|$PWD/|.../|; /: error: /,/evaluates to false/p" printed | diff -u "$work"/fences/*.text - || { cat printed && exit 1; }

sed -i "/auto jobs/s|;\$|$(quoted '\.set("tags"');|" stack.hpp
bash -e "${commands[1]}"

cd "$work/clone"
mkdir templates
cp "${templates[0]}" templates/queue.tf
cp "${sources[4]}" render.cpp
bash -ec "$(quoted 'g++ [^`]*render')" |
  diff -u <(sed "/^variable/d; s/name = .*/$(quoted 'name = ')/" templates/queue.tf) -

for program in terraform node npm openssl git; do
  command -v "$program" >/dev/null && continue
  echo "install $program"
  [[ ${TFPP_REQUIRE_TERRAFORM:-} == 1 ]] && exit 1
  exit 77
done
cd "$work/first"
printf 'variable "cidr" {}\noutput "vpc_id" { value = var.cidr }\n' >"$work/vpc/main.tf"
git -C "$work/vpc" init -q
git -C "$work/vpc" add .
git -C "$work/vpc" -c user.name=test -c user.email=test@example.test commit -qm vpc
git -C "$work/vpc" tag v1.0.0
coproc registry { "$root/tests/build/package/module_registry.py" "$work/vpc"; }
read -r port <&"${registry[0]}"
printf 'host "registry.terraform.io" {\n  services = { "modules.v1" = "http://127.0.0.1:%s/v1/modules/" }\n}\n' \
  "$port" >"$work/registry.tfrc"
TF_CLI_CONFIG_FILE=$work/registry.tfrc CHECKPOINT_DISABLE=1 terraform get -no-color
"${TFPP_TERRAFORM_OFFLINE:-$root/tests/terraform/replay/terraform-offline}" -schemas "$root/examples/typed/aws.json" \
  validate -no-color
