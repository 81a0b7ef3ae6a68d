# SPDX-License-Identifier: BSL-1.0

variable "name" {
  type = string

  validation {
    condition     = lower(var.name) == var.name
    error_message = "The name must be in lowercase."
  }
}

variable "zones" {
  type = set(string)
}

# One server in each zone.
resource "terraform_data" "server" {
  for_each = var.zones
  input    = "${var.name}-${each.key}"
}

output "servers" {
  value = [for server in terraform_data.server : server.input]
}
