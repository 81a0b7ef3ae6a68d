test { parallel = true }

variables { env = "dev" }

provider "a" { alias = "b" }

mock_provider "aws" {
  alias           = "fake"
  override_during = plan

  mock_resource "aws_s3_bucket" {
    defaults = { arn = "x" }
  }
  mock_data "aws_region" {
    defaults = {}
  }
  override_resource {
    target = aws_s3_bucket.a
    values = { id = "a" }
  }
}

override_data {
  values = { id = "a" }
  target = data.aws_region.a
}

run "first" {
  command = plan

  variables { env = "prod" }
  plan_options { refresh = false }
  override_module {
    target  = module.a
    outputs = { id = 1 }
  }
}
