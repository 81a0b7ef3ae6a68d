# Generated on Monday.

terraform {
  backend "local" {
    path = "prod.tfstate"
  }
}

# The public rule.
resource "cloud_rule" "web" {
  actions = ["allow", "log"]

  target {
    host = "a"
  }

  target {
    host = "c"
  }
}
