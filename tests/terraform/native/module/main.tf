# Renders the settings of a reverse proxy.

locals {
  zones = [
    "a", # Primary.
    // Added for redundancy.
    "b",
  ]
}

/* One route per service. */
resource "terraform_data" "route" {
  for_each = var.services

  input = <<-EOT
    location /${each.key} {
      proxy_pass http://${var.env}:${each.value.port};
    }
  EOT

  lifecycle { create_before_destroy = true }
}
