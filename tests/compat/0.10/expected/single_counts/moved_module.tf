module "dns" {
  source = "./dns"
}

output "zone" {
  value = module.dns.zone
}

moved {
  from = module.dns[0]
  to   = module.dns
}
