resource "cloud_rule" "web" {
  target {
    host = "d"
    port = 443
  }

  # The standby.
  target {
    host = "c" # in the north
  }
}
