locals {
  size  = "3"
  token = "example"
  tier  = null
}

resource "terraform_data" "network" {
  input = "main"
}

resource "terraform_data" "server" {
  input      = "in ${terraform_data.network.output}"
  depends_on = [terraform_data.network]
}

output "size" {
  value = tonumber(local.size)
}

output "tier" {
  value = local.tier == null ? "small" : tostring(local.tier)
}

output "token" {
  value     = sensitive(tostring(local.token))
  sensitive = true
}
