variable "provider_name" { type = string }

module "dns" {
  source    = "./dns"
  providers = { aws = var.provider_name }
}
