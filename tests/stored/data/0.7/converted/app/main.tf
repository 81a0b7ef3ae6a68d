resource "terraform_data" "first" {
  input = "orders"
}
