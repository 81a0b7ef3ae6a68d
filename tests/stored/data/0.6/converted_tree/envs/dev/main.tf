variable "env" {
  type = string
}

variable "retired" {
  default = true
}

# The teams edit this file.
locals {
  ports = jsondecode(file("${path.module}/ports.json"))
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

  # In the order of their names.
  match {
    ports = [for port in local.ports : port]
  }

  dynamic "target" {
    for_each = module.service

    content {
      host = target.value.host
    }
  }
}
