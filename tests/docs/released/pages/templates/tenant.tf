variable "name" {
  type = string
  validation {
    condition     = lower(var.name) == var.name
    error_message = "A name is in lower case."
  }
}

variable "queues" {
  type = number
  validation {
    condition     = var.queues <= 10
    error_message = "A tenant has at most 10 queues."
  }
}

resource "aws_sqs_queue" "jobs" {
  count = var.queues
  name  = "${var.name}-${count.index}"
}
