terraform {
  cloud {
    workspaces {
      name = "app"
    }
  }
}
