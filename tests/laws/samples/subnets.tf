variable "zones" {
  type    = map(object({ number = number, public = optional(bool, false) }))
  default = { a = { number = 1 }, b = { number = 2, public = true } }
}
variable "vpc" {
  default = "vpc-1"
}
locals {
  public = [for name, zone in var.zones : name if zone.public]
  tags   = { Team = "network" }
}
data "aws_vpc" "given" {
  id = var.vpc
}
resource "aws_subnet" "all" {
  for_each   = var.zones
  vpc_id     = data.aws_vpc.given.id
  cidr_block = cidrsubnet(data.aws_vpc.given.cidr_block, 8, each.value.number)
  tags       = merge(local.tags, { Name = "subnet-${each.key}" })
}
output "public" {
  value = [for name in local.public : aws_subnet.all[name].id]
}
