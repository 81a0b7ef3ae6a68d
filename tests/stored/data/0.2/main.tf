terraform {
  required_version = ">= 1.4"
}

variable "env" {
  type    = string
  default = "dev"
}

# Serves the site.
resource "terraform_data" "web" {
  for_each = toset(["blue", "green"])
  input = {
    name = "web-${var.env}"
    note = <<-EOT
      a literal $${dollar}
    EOT
    port = 80
  }

  lifecycle {
    create_before_destroy = true
    ignore_changes        = [input]
  }

  provisioner "local-exec" {
    command = "date"
  }
}

moved {
  from = terraform_data.old
  to   = terraform_data.web
}

locals {
  replicas = var.env == "prod" ? 3 : 1
}

output "id" {
  value      = terraform_data.web["blue"].id
  depends_on = [terraform_data.web]
}
