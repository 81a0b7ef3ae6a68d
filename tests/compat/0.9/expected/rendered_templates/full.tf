# A queue, with an optional queue for its failures.

variable "region" { default = "north" }
variable "token" {
  type      = string
  sensitive = true
}

resource "cloud_queue" "main" {
  name      = "orders.fifo" # shown on the dashboard
  region    = var.region
  token     = var.token
  retention = 60 * 60
  redrive = jsonencode({
    target  = cloud_queue.failed[0].id
    retries = 3
  })
  tags = {
    Name  = "ORDERS"
    Order = "strict"
  }

  reader {
    name  = "web"
    batch = 10
  }

  reader {
    name  = "mail"
    batch = 1
  }

  depends_on = [cloud_queue.failed]
}

# Keeps the messages that failed.
resource "cloud_queue" "failed" {
  count = 1

  name = "orders-failed.fifo"
}

output "failed" {
  value = cloud_queue.failed[0].id
}

output "readers" {
  value = ["web@${cloud_queue.main.id}", "mail@${cloud_queue.main.id}"]
}
