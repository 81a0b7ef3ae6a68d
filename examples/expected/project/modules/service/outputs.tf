output "address" {
  value = terraform_data.server.output
}
