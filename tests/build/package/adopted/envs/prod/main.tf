module "web" {
  source = "../../modules/service"
  env    = "prod"
  port   = 443
}
