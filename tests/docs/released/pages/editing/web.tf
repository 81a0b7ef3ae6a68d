# Serves the site.
resource "aws_instance" "web" {
  ami  = "ami-1" # Debian
  tags = { Name = "web" }
}

output "id" { value = aws_instance.web.id }
