#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Installs a newer Terraform, OpenTofu and five providers from conda-forge, for tests/terraform/judges.sh.
#
#     scripts/setup/judges.sh [DIRECTORY]
#
# DIRECTORY is build/judges by default. It gets:
#
#     bin/terraform, bin/tofu   the programs, for TFPP_TERRAFORM
#     providers/                a mirror for both programs, for TFPP_PROVIDERS
#     offline.tfrc              settings that take providers from that mirror only, for TF_CLI_CONFIG_FILE
#     schemas.json              the schemas of those providers, AWS and archive, for TFPP_REAL_SCHEMAS
#
# Nothing is downloaded if the packages are already there.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
judges=${1:-$root/build/judges}
[[ $judges == /* ]] || judges=$PWD/$judges
packages=(terraform=1.15 opentofu=1.11 terraform-provider-{random,local,tls,time,null})

is_installed() {
  [[ -x $judges/bin/terraform && -x $judges/bin/tofu && -d $judges/providers && -f $judges/offline.tfrc &&
    -f $judges/packages.txt && $(<"$judges/packages.txt") == "${packages[*]}" ]]
}

explain() {
  cat >&2 <<END
micromamba is not installed. Install it (https://mamba.readthedocs.io) and run this again, or put these in place yourself:

    $judges/bin/terraform   Terraform 1.15
    $judges/bin/tofu        OpenTofu 1.11
    $judges/providers       the providers random, local, tls, time and null

For the last, run \`terraform providers mirror $judges/providers\` in a module that requires them, and
then the same with \`tofu\`.
END
}

install() {
  rm -rf "$judges"/{packages.txt,env,providers}
  micromamba create --quiet --yes --prefix "$judges/env" --override-channels --channel conda-forge "${packages[@]}"
  mkdir -p "$judges/bin" "$judges/providers"
  ln -sf ../env/bin/terraform ../env/bin/tofu "$judges/bin"
  # Each program looks under the name of its own registry, and OpenTofu does not follow a link there.
  local registry
  for registry in registry.terraform.io registry.opentofu.org; do
    cp -R "$judges/env/plugins/registry.terraform.io" "$judges/providers/$registry"
  done
  cat >"$judges/offline.tfrc" <<END
disable_checkpoint = true
provider_installation {
  filesystem_mirror {
    path = "$judges/providers"
  }
}
END
  echo "${packages[*]}" >"$judges/packages.txt"
}

if ! is_installed; then
  command -v micromamba >/dev/null || { explain; exit 1; }
  install
fi
for program in terraform tofu; do
  version=$(TF_CLI_CONFIG_FILE=$judges/offline.tfrc CHECKPOINT_DISABLE=1 "$judges/bin/$program" version)
  echo "${version%%$'\n'*}: $judges/bin/$program"
done
echo "providers: $judges/providers"
[[ -f $judges/schemas.json ]] || "$root/scripts/setup/record_schemas.sh" "$judges"
echo "schemas: $judges/schemas.json"
