run "first" {
  variables {
    name = "app"
  }

  providers = {
    cloud = cloud.replica
  }

  backend "local" {
    path = "app.tfstate"
  }
}
