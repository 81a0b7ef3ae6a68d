variable "listener" {
  type = object({ port = number, protocol = optional(string, "tcp") })
}

// Replaced whenever its text changes.
resource "terraform_data" "server" {
  triggers_replace = templatefile("${path.module}/server.tftpl", var.listener)
}

output "host" {
  value = "${terraform_data.server.id}.internal"
}


output "settings" {
  value = jsonencode({
    "port" = var.listener.port

    "paths" = [
      "/", # The start page.
      "/health",
    ]
  })

  description = <<-EOT
    The settings of the
    load balancer.
  EOT
}
