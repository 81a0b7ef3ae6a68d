data "cloud_zones" "all" {}

# All services share it.
resource "cloud_network" "main" {
  name  = "${var.env}-main"
  zones = data.cloud_zones.all.names
  tags = {
    Env = var.env
  }
}
