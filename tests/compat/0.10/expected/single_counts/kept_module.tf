module "dns" {
  source = "./dns"
  count  = 1
}

output "zone" {
  value = module.dns[0].zone
}
