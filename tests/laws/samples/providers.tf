terraform {
  required_version = ">= 1.5"
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.0" }
  }
  backend "s3" {
    bucket = "states"
    key    = "shop"
    region = "eu-west-1"
  }
}
provider "aws" {
  region = "eu-west-1"
  default_tags {
    tags = { Team = "shop" }
  }
}
provider "aws" {
  alias  = "east"
  region = "us-east-1"
}
resource "aws_sqs_queue" "jobs" {
  provider = aws.east
  name     = "jobs"
}
