terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

provider "aws" {
  region = "us-east-1"
}

provider "aws" {
  alias  = "west"
  region = "us-west-2"
}

module "primary" {
  source = "./network"
  cidr   = "10.0.0.0/16"
}

module "replica" {
  source = "./network"
  providers = {
    aws = aws.west
  }
  cidr = "10.1.0.0/16"
}

output "vpc_ids" {
  value = [module.primary.vpc_id, module.replica.vpc_id]
}
