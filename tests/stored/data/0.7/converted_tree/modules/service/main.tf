variable "listener" {
  type = object({ port = number, protocol = optional(string, "tcp") })
}

# Replaced whenever its text changes.
resource "terraform_data" "server" {
  triggers_replace = templatefile("${path.module}/server.tftpl", var.listener)
}

output "host" {
  value = "${terraform_data.server.id}.internal"
}
