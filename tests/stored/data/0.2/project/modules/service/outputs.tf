output "port" {
  value = var.port
}
