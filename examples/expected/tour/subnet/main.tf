variable "vpc_id" {}

variable "cidr" {}

# Has no route to the internet.
resource "aws_subnet" "this" {
  vpc_id     = var.vpc_id
  cidr_block = var.cidr
}

output "id" {
  value = aws_subnet.this.id
}
