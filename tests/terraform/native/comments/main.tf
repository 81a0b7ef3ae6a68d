# A comment in each place that the converter handles in its own way.

terraform {
  required_version = ">= 1.7" # for removed

  required_providers {
    # Above a provider.
    aws = {
      source = "hashicorp/aws"
      # renovate: datasource=terraform-provider
      version               = "6.1.0"
      configuration_aliases = [aws.west] # after a list
    }
    random = { source = "hashicorp/random" } # after a provider
  }
}

provider "aws" {
  alias = "east" # after an alias
}

# Between two blocks.

# Above a block.
variable "rules" { # after its brace
  type = list(object({
    port = number # in a type
  }))
  # Above a description.
  description = "Rules."
  default = [      # after a bracket
    { port = 80 }, # after an element
    {
      # Above a member.
      port = 443
      # Last in an object.
    },
    # Last in a list.
  ]

  validation {
    # Above a condition.
    condition = (
      # Above an operand.
      length(var.rules) > 0
    )
    error_message = "Give a rule."
  }
} # after its end

locals {
  # A backslash \ a quote " a trigraph ??/ a ${template} and an end */ of a comment \
  empty = [
    # Alone in a list.
  ]
  none = null # after null
  calls = concat(
    # Above the argument of a call.
    ["a"],
    [
      "b", # in a list in a call
    ],
    [jsonencode({
      a = 1 // in an object in a call
    })],
  )
  last = max(
    1,
    # Last in a call.
  )
  loop = [
    for rule in var.rules : rule.port # in a loop
  ]
  text  = "a${terraform.workspace /* in a template */}"
  where = terraform.workspace
}

resource "aws_security_group" "web" {
  #checkov:skip=CKV_AWS_23:Above the first argument.
  count    = 1        # after count
  provider = aws.east # after a provider reference

  # Alone in a block.

  # Above a nested block.
  dynamic "ingress" {
    for_each = var.rules # after for_each
    iterator = rule      # after an iterator
    content {
      from_port = rule.value.port # in a content
    }
  }

  lifecycle {
    prevent_destroy = true # after a flag
    ignore_changes = [
      tags, # after a path
      # description,
    ]
  }

  provisioner "local-exec" {
    when    = destroy # after a keyword
    command = "true"
  }
  # Last in a block.
}

module "child" {
  source  = "example/child/aws" # after a source
  version = "1.0.0"             # after a version
  providers = {
    aws = aws.east # after a passed provider
  }
  depends_on = [
    aws_security_group.web, # after a dependency
  ]
}

moved {
  from = aws_security_group.old # after from
  # Above to.
  to = aws_security_group.web
}

removed {
  from = aws_instance.gone
  lifecycle {
    destroy = false # after destroy
  }
}

import {
  to = aws_security_group.web[0]
  id = "sg-1" # after an ID
}

output "ports" {
  value     = local.loop # after a value
  sensitive = true       # after sensitive
}

# Last in the file.
