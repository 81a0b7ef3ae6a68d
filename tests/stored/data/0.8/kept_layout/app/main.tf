resource "terraform_data" "second" { input = "edge" }
