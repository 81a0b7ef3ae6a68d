resource "aws_instance" "blue_web" {
  ami           = "ami-1"
  instance_type = "t3.micro"
  tags = {
    Name = "blue_web"
    Team = "shop"
  }
}

output "blue_ip" {
  value = aws_instance.blue_web.public_ip
}

resource "aws_instance" "green_web" {
  ami           = "ami-2"
  instance_type = "t3.micro"
  tags = {
    Name = "green_web"
    Team = "shop"
  }
}

output "green_ip" {
  value = aws_instance.green_web.public_ip
}
