variable "env" {
  type = string
}

variable "retired" {
  default = true
}

locals {
  # The teams edit this file.
  ports = jsondecode(file("${path.module}/ports.json"))
  idle  = 1
}

module "service" {
  source   = "../../modules/service"
  for_each = local.ports
  listener = {
    port    = each.value
    protocl = "udp"
  }
}

resource "cloud_rule" "services" {
  actions = ["allow", "log"]
  network = cloud_network.main.id

  match {
    ports = [for port in local.ports : port] # In the order of their names.
  }

  dynamic "target" {
    for_each = module.service

    content {
      host = target.value.host
    }
  }
}
