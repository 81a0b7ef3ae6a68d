variable "teams" { type = list(string) }

locals {
  names = var.teams
}

resource "aws_iam_group" "team" {
  for_each = toset(local.names)
  name     = each.key
}

resource "aws_sns_topic" "team" {
  for_each = toset(local.names)
  name     = each.key
}
