variable "env" {
  type = string
}

variable "port" {
  type    = number
  default = 80
}

# Lint reports this variable.
variable "legacy" {
  default = false
}
