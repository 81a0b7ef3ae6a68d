variable "size" {
  type    = number
  default = 20
  validation {
    condition     = var.size >= 8
    error_message = "The image needs 8 GB."
  }
}
data "aws_ami" "debian" {
  most_recent = true
  filter {
    name   = "name"
    values = ["debian-12-*"]
  }
}
resource "aws_instance" "web" {
  ami           = data.aws_ami.debian.id
  instance_type = "t3.micro"
  root_block_device {
    # The system disk.
    encrypted   = false
    volume_size = var.size
  }
  metadata_options {
    http_tokens = "optional"
  }
  timeouts {
    create = "5m"
  }
  lifecycle {
    create_before_destroy = true
    ignore_changes        = [ami]
  }
}
output "id" {
  value = aws_instance.web.id
}
