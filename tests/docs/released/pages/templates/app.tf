variable "big" { default = false }

module "app" {
  source = "./app"
  size   = var.big ? 100 : null
}
