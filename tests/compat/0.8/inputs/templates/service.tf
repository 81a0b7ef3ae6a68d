# A service in one environment.

variable "env" {
  type = string
  validation {
    condition     = contains(["dev", "prod"], var.env)
    error_message = "The environment is unknown."
  }
}
variable "zones" { type = set(string) }
variable "replicas" { type = number }
variable "public" { type = bool }
variable "greeting" { type = string }
variable "owner" { default = "platform" }

resource "terraform_data" "db" {
  for_each = var.zones

  input = "${var.env}-db-${each.key}" # shown on the dashboard
}

# The owner stays a variable.
resource "terraform_data" "web" {
  count = var.replicas
  input = {
    name      = "${var.owner}-${var.env}"
    title     = upper(var.env)
    port      = var.public ? 443 : 8080
    greeting  = var.greeting
    (var.env) = var.replicas + 1
  }

  lifecycle {
    precondition {
      condition     = var.replicas < 10
      error_message = "${var.env} has too many replicas."
    }
  }
}

output "hosts" {
  value = [for zone in var.zones : "${zone}.${var.env}"]
}

output "script" {
  value = <<-EOT
    deploy ${var.env}
    scale ${var.replicas}
  EOT
}
