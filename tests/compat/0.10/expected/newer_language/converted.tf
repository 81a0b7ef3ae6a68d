variable "ports" {}

variable "loop" {}

output "ports" {
  value = convert(var.ports, set(number))
}

output "loop" {
  value = convert(var.loop, object({ after = number, for = string }))
}
