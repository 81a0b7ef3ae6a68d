provider "registry.terraform.io/example/cloud" {
  version     = "1.0.0"
  constraints = "~> 1.0"
}
