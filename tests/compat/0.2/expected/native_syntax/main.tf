# Serves the site.
resource "aws_instance" "web" {
  ami       = "ami-1"
  user_data = <<-EOT
    #!/bin/sh
    echo $${HOME}
  EOT

  root_block_device {
    volume_size = 100
  }
}
