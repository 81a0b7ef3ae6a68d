variable "teams" { type = list(string) }

locals {
  names = var.teams
}

resource "aws_iam_group" "team" {
  for_each = toset(local.names)

  name = each.key
}
