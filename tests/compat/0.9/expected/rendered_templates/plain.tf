# A queue, with an optional queue for its failures.

variable "token" {
  type      = string
  sensitive = true
}

resource "cloud_queue" "main" {
  name      = "jobs" # shown on the dashboard
  region    = "north"
  token     = var.token
  retention = 60 * 60
  tags = {
    Name = "JOBS"
  }
}

output "failed" {
  value = null
}

output "readers" {
  value = []
}
