variable "allowed" {
  type    = map(list(string))
  default = { tcp = ["22", "80"], udp = ["53"] }
}
resource "google_compute_firewall" "web" {
  name    = "web"
  network = "default"
  dynamic "allow" {
    for_each = var.allowed
    content {
      protocol = allow.key
      ports    = allow.value
    }
  }
  log_config {
    metadata = "INCLUDE_ALL_METADATA"
  }
}
