module "dns" {
  source = "./dns"
  providers = {
    aws = aws.west
  }
}
