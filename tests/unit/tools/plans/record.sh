#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Records the plans in tests/unit/tools/plans/recorded with the `terraform` on PATH and the programs of `./dev judges`.
#
#     tests/unit/tools/plans/record.sh [JUDGES_DIR]
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
judges=${1:-$here/../../../../build/judges}
export CHECKPOINT_DISABLE=1 GOGC=400 GOMAXPROCS=1 TF_CLI_CONFIG_FILE=$judges/offline.tfrc
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

run() { "$program" "$@" >"$scratch/log" 2>&1 || { cat "$scratch/log" >&2; return 1; }; }
apply() { run apply -auto-approve; }

# Starts an empty directory whose main.tf is the standard input.
start() {
  cd "$(mktemp -d -p "$scratch")"
  cat >main.tf
  run init
}

# record NAME [PLAN_OPTION...]
record() {
  run plan -out=plan "${@:2}"
  "$program" show -json plan >"$out/$1.json"
}

record_built_in() {
  start <<'END'
resource "terraform_data" "a" { input = "kept" }
resource "terraform_data" "b" { input = "other" }
END
  apply
  record targeted -target=terraform_data.a
  cat >>main.tf <<'END'
resource "terraform_data" "c" {}
import {
  to = terraform_data.c
  id = "x"
}
END
  record import
  cat >main.tf <<'END'
resource "terraform_data" "a" { input = "kept" }
removed {
  from = terraform_data.b
  lifecycle { destroy = false }
}
END
  record forget

  start <<'END'
variable "n" { default = 0 }
resource "terraform_data" "a" {
  triggers_replace = var.n
  lifecycle { create_before_destroy = true }
  provisioner "local-exec" { command = "exit ${var.n}" }
}
END
  apply
  if run apply -auto-approve -var n=1 2>/dev/null; then return 1; fi
  run untaint terraform_data.a
  record deposed -var n=1
}

# Only OpenTofu, whose plans do not say whether they are complete.
record_targeting() {
  start <<'END'
resource "terraform_data" "a" {}
resource "terraform_data" "b" {}
output "b" { value = terraform_data.b.id }
END
  run apply -auto-approve -target=terraform_data.a
  record skips_output -exclude=terraform_data.b
  record skips_everything -target=terraform_data.other

  start <<'END'
resource "terraform_data" "a" {}
resource "terraform_data" "b" {
  lifecycle {
    postcondition {
      condition     = self.id != ""
      error_message = "No ID."
    }
  }
}
END
  record skips_condition -target=terraform_data.a

  start <<'END'
resource "terraform_data" "a" { count = length(path.module) + 1 }
END
  record skips_index '-target=terraform_data.a[1]'

  start </dev/null
  mkdir m
  cat >m/main.tf <<'END'
resource "terraform_data" "a" { count = 2 }
resource "terraform_data" "b" { for_each = { k = 1 } }
END
  cat >main.tf <<'END'
module "m" {
  source   = "./m"
  for_each = { "x.y]" = 1 }
}
END
  run init
  record skips_count -target='module.m["x.y]"].terraform_data.a[0]' -target='module.m["x.y]"].terraform_data.b'
  record skips_for_each -exclude='module.m["x.y]"].terraform_data.b'

  cat >>main.tf <<'END'
module "off" {
  source = "./m"
  lifecycle { enabled = false }
}
resource "terraform_data" "off" {
  lifecycle {
    enabled = false
    postcondition {
      condition     = self.id != ""
      error_message = "No ID."
    }
  }
}
resource "terraform_data" "empty" {
  for_each = toset([])
  lifecycle {
    postcondition {
      condition     = self.id != ""
      error_message = "No ID."
    }
  }
}
output "nothing" { value = null }
output "one" { value = 1 }
END
  run init
  record whole_empty_destroy -destroy
  apply
  record whole
  record whole_refresh -refresh-only
  record whole_destroy -destroy
}

record_with_providers() {
  start <<'END'
variable "password" {
  default   = "hunter2"
  sensitive = true
}
resource "local_sensitive_file" "f" {
  filename = "f.txt"
  content  = var.password
}
resource "terraform_data" "a" { input = { user = "admin", password = var.password } }
END
  record sensitive
  apply
  record sensitive_destroy -destroy
  rm f.txt
  record refresh_only -refresh-only

  start <<'END'
ephemeral "random_password" "e" { length = 8 }
END
  apply
  record ephemeral
}

record_action() {
  start <<'END'
action "local_command" "x" {
  config { command = "true" }
}
END
  record action -invoke=action.local_command.x
}

for program in terraform "$judges/bin/terraform" "$judges/bin/tofu"; do
  # For example, terraform-1.11.
  name=$("$program" version | sed -nE '1s/^(\w+) v([0-9]+\.[0-9]+).*/\L\1-\2/p')
  out=$here/recorded/$name
  mkdir -p "$out"
  record_built_in
  record_with_providers
  [[ $name != terraform-1.15 ]] || record_action
  [[ $name != opentofu-* ]] || record_targeting
done
