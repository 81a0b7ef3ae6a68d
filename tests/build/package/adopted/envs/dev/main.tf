module "web" {
  source = "../../modules/service"
  env    = "dev"
  port   = 8080
}
