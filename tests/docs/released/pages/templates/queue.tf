variable "name" { type = string }
variable "fifo" { default = false }
variable "retries" { default = 0 }

resource "aws_sqs_queue" "main" {
  name       = var.fifo ? "${var.name}.fifo" : var.name # shown on the dashboard
  fifo_queue = var.fifo ? true : null

  redrive_policy = var.retries == 0 ? null : jsonencode({
    deadLetterTargetArn = aws_sqs_queue.failed[0].arn
    maxReceiveCount     = var.retries
  })
}

resource "aws_sqs_queue" "failed" {
  count = var.retries > 0 ? 1 : 0

  name = "${var.name}-failed"
}
