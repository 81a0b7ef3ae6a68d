resource "aws_vpc" "hub" {}
