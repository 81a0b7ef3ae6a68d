variable "enabled" {
  type    = bool
  default = true
}
resource "aws_instance" "store" {
  count         = var.enabled ? 1 : 0
  ami           = "ami-1"
  instance_type = "m5.large"
  ebs_block_device {
    device_name = "/dev/sdb"
    encrypted   = true
  }
  ebs_block_device {
    device_name = "/dev/sdc"
    encrypted   = false
  }
  tags = { Name = "store-${count.index}" }
}
output "first" {
  value = one(aws_instance.store[*].id)
}
