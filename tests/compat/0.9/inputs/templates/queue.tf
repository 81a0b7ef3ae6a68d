# A queue, with an optional queue for its failures.

variable "name" {
  type = string
  validation {
    condition     = length(var.name) > 2
    error_message = "The name is too short."
  }
}
variable "fifo" { default = false }
variable "retries" { default = 0 }
variable "region" { default = "north" }
variable "readers" {
  type    = list(object({ name = string, batch = optional(number, 10) }))
  default = []
}
variable "token" {
  type      = string
  sensitive = true
}

locals {
  suffix = var.fifo ? ".fifo" : ""
}

resource "cloud_queue" "main" {
  name      = "${var.name}${local.suffix}" # shown on the dashboard
  region    = var.region
  token     = var.token
  retention = 60 * 60
  redrive = var.retries == 0 ? null : jsonencode({
    target  = cloud_queue.failed[0].id
    retries = var.retries
  })
  tags = merge({ Name = upper(var.name) }, var.fifo ? { Order = "strict" } : {})

  dynamic "reader" {
    for_each = var.readers
    content {
      name  = reader.value.name
      batch = reader.value.batch
    }
  }

  depends_on = [cloud_queue.failed]
}

# Keeps the messages that failed.
resource "cloud_queue" "failed" {
  count = var.retries > 0 ? 1 : 0

  name = "${var.name}-failed${local.suffix}"
}

output "failed" {
  value = length(cloud_queue.failed) > 0 ? cloud_queue.failed[0].id : null
}

output "readers" {
  value = [for reader in var.readers : "${reader.name}@${cloud_queue.main.id}"]
}
