locals {
  kept_names = ["shop", "search"]
}

resource "aws_iam_group" "kept_team" {
  for_each = toset(local.kept_names)

  name = each.key
}

resource "aws_iam_group" "inlined_team" {
  for_each = toset(["shop", "search"])

  name = each.key
}
