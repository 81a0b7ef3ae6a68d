resource "aws_sqs_queue" "mail" {
  for_each = toset(["in", "out"])
  name     = each.key
}
import {
  to = aws_sqs_queue.mail["in"]
  id = "in"
}
removed {
  from = aws_sqs_queue.old
  lifecycle {
    destroy = false
  }
}
check "network" {
  data "aws_vpc" "default" {
    default = true
  }
  assert {
    condition     = data.aws_vpc.default.cidr_block != ""
    error_message = "There is no default network."
  }
}
