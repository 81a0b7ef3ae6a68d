data "cloud_zones" "all" {}

/* All services share it. */
resource "cloud_network" "main" {
  name = "${var.env}-main"
  # A new zone needs no edit.
  zones = data.cloud_zones.all.names
  peers = [{ name = "office" }]
  tags = {
    Env       = var.env # For the bill.
    Workspace = terraform.workspace
  }
}
