variable "name" {
  type = string
}

variable "size" {
  type    = number
  default = 1
}

output "label" {
  value = "${var.name}-${var.size}"
}
