variable "office" {
  type    = list(string)
  default = ["192.0.2.0/24"]
}
resource "aws_security_group" "web" {
  name = "web"
  ingress {
    # Only for administrators.
    from_port   = 22
    to_port     = 22
    protocol    = "tcp"
    cidr_blocks = var.office
  }
  ingress {
    from_port   = 443
    to_port     = 443
    protocol    = "tcp"
    cidr_blocks = ["0.0.0.0/0"]
  }
  egress {
    from_port = 0
    to_port   = 0
    protocol  = "-1"
    self      = true
  }
  tags = { Name = "web", Team = "shop" }
}
