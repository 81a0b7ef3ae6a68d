# The gateway's settings.

variable "zone" { default = "north" }
variable "listener" {
  default = { port = 443 }

  type = object({
    port     = number # Not a range.
    protocol = optional(string, "tcp")
  })
}

// Shared by all routes.
locals {
  weights = [1, 0.50, -2, 1e3]
  flags   = { "open" = true, owner = null } # For the audit.

  routes = [
    # One for each weight.
    for i, weight in local.weights : "${var.zone}-${i}" if weight > 0
  ]
  banner = <<-EOT
    Port ${var.listener.port}, and $${text}
  EOT
}

resource "terraform_data" "routes" {
  lifecycle { ignore_changes = [input] }
  input = local.flags.open ? join(",", local.routes[*]) : local.banner
}
