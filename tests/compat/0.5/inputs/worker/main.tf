variable "name" {
  type = string
}

output "label" {
  value = "worker-${var.name}"
}
