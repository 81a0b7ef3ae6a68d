variable "env" {}
resource "aws_sqs_queue" "jobs" {
  name = var.env == "prod" ? "jobs" : "jobs-${var.env}"
}
