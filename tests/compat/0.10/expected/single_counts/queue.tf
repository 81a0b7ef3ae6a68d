resource "aws_sqs_queue" "main" {
  name = "jobs"

  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.failed.arn
    maxReceiveCount     = 5
  })
}

# Keeps the messages that no reader accepts.
resource "aws_sqs_queue" "failed" {
  name = "failed-0"
}

resource "terraform_data" "reader" {
  count = 2
  input = "reader-${count.index}"
}

output "failed_url" { value = aws_sqs_queue.failed.url }
output "failed_arns" { value = [aws_sqs_queue.failed.arn] }
