resource "aws_vpc" "hub" {}

data "aws_vpc" "given" {
  id = local.hub_id_for_aws_vpc_given
}

locals {
  hub_id_for_aws_vpc_given = aws_vpc.hub.id
}
