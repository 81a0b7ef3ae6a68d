# SPDX-License-Identifier: BSL-1.0

terraform {
  required_version = ">= 1.5"
}

# --- Queues ---

resource "terraform_data" "jobs" {
  input = "jobs"
}
