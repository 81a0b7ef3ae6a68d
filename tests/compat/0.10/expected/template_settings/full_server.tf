resource "aws_instance" "web" {
  provider      = aws.west
  instance_type = "t3.micro"

  connection {
    host = self.public_ip
  }

  provisioner "remote-exec" {
    inline = ["uptime"]
  }

  provisioner "remote-exec" {
    inline = ["date"]
  }

  lifecycle {
    create_before_destroy = true
    ignore_changes        = [instance_type]
  }
}
