resource "aws_sqs_queue" "orders" {
  name = "orders"
}

resource "aws_sqs_queue" "billing_fifo" {
  name = "billing.fifo"
}

output "urls" {
  value = [aws_sqs_queue.orders.url, aws_sqs_queue.billing_fifo.url]
}
