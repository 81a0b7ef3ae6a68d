terraform {
  required_providers {
    cloud = {
      source  = "example/cloud"
      version = "~> 1.0"
    }
  }

  # The prefix comes from -backend-config.
  backend "gcs" {
    bucket = "states"
  }
}
