terraform {
  required_providers {
    cloud = {
      source  = "example/cloud"
      version = "~> 1.0"
    }
  }

  backend "gcs" {
    bucket = "states"
    prefix = "prod"
  }
}
