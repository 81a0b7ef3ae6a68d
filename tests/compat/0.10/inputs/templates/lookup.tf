variable "id" {}

data "aws_vpc" "given" {
  id = var.id
}
