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

variable "backup" {
  type    = bool
  default = false
}

# One server in each zone.
resource "terraform_data" "server" {
  for_each = var.zones
  input    = "${var.name}-${each.key}"
}

resource "terraform_data" "backup" {
  count = var.backup ? 1 : 0
  input = [for zone in var.zones : terraform_data.server[zone].id]
}

output "servers" {
  value = [for server in terraform_data.server : server.input]
}
