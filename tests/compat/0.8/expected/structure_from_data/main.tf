terraform {
  required_providers {
    cloud = {
      source                = "example/cloud"
      configuration_aliases = [cloud.replica]
    }
  }

  provider_meta "cloud" {
    name = "app"
  }

  backend "local" {
    path = "app.tfstate"
  }
}

variable "listener" {
  type = object({ ports = tuple([number, number]) })
}

module "app" {
  source = "./approved"
  size   = 2
  tier   = "small"
}

data "cloud_zones" "all" {}

resource "cloud_server" "web" {
  peers = [
    {
      name = "app"
    },
    {
      name = "lab"
    },
  ]

  dynamic "disk" {
    for_each = [1, 2]

    content {
      name = "app"
    }
  }

  _ {
    count = "all"
  }

  provisioner "local-exec" {
    command = "true"
  }
}

resource "terraform_data" "marker" {
  input = "a"

  lifecycle {
    prevent_destroy = true
  }
}

action "cloud_restart" "web" {
  config {
    name = "app"
  }
}
