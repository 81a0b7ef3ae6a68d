variable "name" {
  type = string
}

variable "zones" {
  type    = list(string)
  default = []
}

output "url" {
  value = "https://${var.name}"
}
