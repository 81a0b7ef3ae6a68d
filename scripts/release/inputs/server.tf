# Serves the site.
resource "farm_server" "web" {
  image = "debian"
  tags  = { Name = "web-${terraform.workspace}" }

  disk {
    size = 20
  }
}

output "ip" {
  value = farm_server.web.ip
}
