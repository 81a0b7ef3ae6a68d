locals {
  tags = {
    Owner = "ops"
    Home  = "$${HOME}"
  }
  services = [
    {
      name = "api"
      port = 8080
    },
    {
      name = "worker"
    },
  ]
}
