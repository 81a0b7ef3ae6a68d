variable "key" {
  # It opens the door.
  sensitive = true
  nullable  = false # always needed
}

# --- Servers ---

resource "cloud_server" "web" {
  # scanner:skip=public

  # Debian 12
  image = "image-1"
  readers = [
    "10.1.0.0/16", # office
    "10.2.0.0/16",
  ]
  ports = [
    80,
    # 443,
  ]
  tags = {
    Env = "dev"
    # Team = 1
  }
}
