variable "names" { type = list(string) }
variable "none" { type = list(string) }
variable "sizes" { type = map(number) }
variable "absent" { type = string }
variable "port" { type = number }
variable "listener" { type = object({ port = number, protocol = optional(string, "tcp") }) }
variable "untyped" {}
variable "tier" {
  type     = string
  default  = "small"
  nullable = false
}

locals {
  names = var.names
}

resource "terraform_data" "server" {
  triggers_replace = var.names
}

resource "terraform_data" "disabled" {
  count = length(var.none)
  input = var.none[0]
}

output "names" { value = local.names }
output "none" { value = var.none }
output "sizes" { value = var.sizes }
output "absent" { value = var.absent }
output "port" { value = var.port }
output "listener" { value = var.listener }
output "protocol" { value = var.listener.protocol }
output "untyped" { value = var.untyped }
output "tier" { value = var.tier }
