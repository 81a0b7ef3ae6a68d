resource "aws_security_group" "first_native" {
  dynamic "ingress" {
    for_each = [1]
    iterator = once

    content {
      from_port = 22
    }
  }

  dynamic "ingress" {
    for_each = [80]

    content {
      from_port = 80
    }
  }
}
