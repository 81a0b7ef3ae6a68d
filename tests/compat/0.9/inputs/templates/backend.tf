variable "env" { type = string }

terraform {
  backend "local" {
    path = "${var.env}.tfstate"
  }
}

resource "terraform_data" "db" {
  lifecycle {
    prevent_destroy = var.env == "prod"
  }
}
