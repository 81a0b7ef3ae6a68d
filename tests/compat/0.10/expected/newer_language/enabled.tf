variable "on" {
  type = bool
}

module "dns" {
  source = "./dns"

  lifecycle {
    enabled = var.on
  }
}
