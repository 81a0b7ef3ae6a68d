# SPDX-License-Identifier: BSL-1.0

terraform {
  backend "local" {
    path = "dev.tfstate"
  }
}
