#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Asks the real providers of the guides and examples for their schemas, and writes JUDGES/schemas.json.
#
#     scripts/setup/record_schemas.sh JUDGES
#
# JUDGES is the directory of judges.sh. The AWS provider is deleted afterwards: it is large, and no test may run it.
set -euo pipefail
judges=$1
work=$(mktemp -d "$judges/recording-XXXXXX")
trap 'rm -rf "$work"' EXIT
micromamba create --quiet --yes --prefix "$work/env" --override-channels --channel conda-forge \
  terraform-provider-aws=6.46 terraform-provider-archive
cd "$work"
printf 'provider "%s" {}\n' archive aws local null random time tls >main.tf
export TF_CLI_CONFIG_FILE=$judges/offline.tfrc
"$judges/bin/terraform" init -plugin-dir=env/plugins -plugin-dir="$judges/providers" >/dev/null
"$judges/bin/terraform" providers schema -json >schemas.json
mv schemas.json "$judges"
