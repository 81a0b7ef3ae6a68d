variable "retries" { default = 0 }

resource "aws_sqs_queue" "main" {
  name = "jobs"

  redrive_policy = var.retries == 0 ? null : jsonencode({
    deadLetterTargetArn = aws_sqs_queue.failed[0].arn
    maxReceiveCount     = var.retries
  })
}

# Keeps the messages that no reader accepts.
resource "aws_sqs_queue" "failed" {
  count = var.retries == 0 ? 0 : 1
  name  = "failed-${count.index}"
}

resource "terraform_data" "reader" {
  count = 2
  input = "reader-${count.index}"
}

output "failed_url" { value = one(aws_sqs_queue.failed[*].url) }
output "failed_arns" { value = aws_sqs_queue.failed[*].arn }
