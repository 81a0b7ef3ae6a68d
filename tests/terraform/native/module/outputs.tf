output "routes" {
  # Sorted by name.
  value = join("\n", [
    for name, route in terraform_data.route : route.output
  ])
  depends_on = [terraform_data.route]
} # routes

output "zone" {
  value = var.env == "prod" ? local.zones[0] : null
}
