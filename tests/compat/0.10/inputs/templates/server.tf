variable "provider_name" { default = null }
variable "scaled" { default = false }
variable "commands" { default = [] }

resource "aws_instance" "web" {
  provider      = var.provider_name
  instance_type = "t3.micro"

  dynamic "connection" {
    for_each = length(var.commands) > 0 ? [1] : []
    content {
      host = self.public_ip
    }
  }

  dynamic "provisioner" {
    for_each = var.commands
    labels   = ["remote-exec"]
    content {
      inline = [provisioner.value]
    }
  }

  lifecycle {
    create_before_destroy = true
  }

  dynamic "lifecycle" {
    for_each = var.scaled ? [1] : []
    content {
      ignore_changes = [instance_type]
    }
  }
}
