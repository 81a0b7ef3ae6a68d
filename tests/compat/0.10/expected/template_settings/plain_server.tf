resource "aws_instance" "web" {
  instance_type = "t3.micro"

  lifecycle {
    create_before_destroy = true
  }
}
