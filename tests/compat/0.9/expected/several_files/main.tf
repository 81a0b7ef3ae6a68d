# SPDX-License-Identifier: BSL-1.0

terraform {
  backend "local" {
    path = "prod.tfstate"
  }
}

terraform {
  required_version = ">= 1.9"
}

# --- Queues ---

resource "terraform_data" "jobs" {
  input = "jobs"
}

output "name" {
  value = 1
}
