# A service in one environment.

variable "owner" {
  default = "platform"
}

resource "terraform_data" "db" {
  for_each = toset(["a", "b"])
  input    = "prod-db-${each.key}" # shown on the dashboard
}

# The owner stays a variable.
resource "terraform_data" "web" {
  count = 2
  input = {
    name     = "${var.owner}-prod"
    title    = upper("prod")
    port     = true ? 443 : 8080
    greeting = "Hello, $${name}"
    prod     = 2 + 1
  }

  lifecycle {
    precondition {
      condition     = path.module != "" && 2 < 10
      error_message = "prod has too many replicas."
    }
  }
}

output "hosts" {
  value = [for zone in toset(["a", "b"]) : "${zone}.prod"]
}

output "script" {
  value = <<-EOT
    deploy prod
    scale 2
  EOT
}
