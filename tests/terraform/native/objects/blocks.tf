terraform {
  cloud {
    organization = "acme"
    workspaces { name = "main" }
  }
}

provider "local" { alias = "other" }

action "local_command" "a" {
  provider = local.other
  config { command = "true" }
}

action "local_command" "many" {
  count = 2
  config {
    command = terraform_data.a.id
    dynamic "step" {
      for_each = [1]
      content { n = step.value }
    }
  }
}

resource "terraform_data" "b" { count = 1 }

resource "terraform_data" "a" {
  lifecycle {
    replace_triggered_by = [terraform_data.b, terraform_data.b[0].id]
    action_trigger {
      events    = [before_create, after_update]
      actions   = [action.local_command.a, action.local_command.many[0]]
      condition = terraform_data.b[0].id != ""
    }
  }
}

moved {
  to   = terraform_data.a
  from = terraform_data.old
}

removed {
  from = terraform_data.gone
  lifecycle { destroy = false }
}

import {
  # Created by a script.
  id = "b"
  to = terraform_data.b[0]
}

data "a" "b" {
  lifecycle {
    postcondition {
      condition     = self.id != ""
      error_message = "Empty."
    }
  }
}

ephemeral "a" "b" {
  lifecycle {
    precondition {
      condition     = data.a.b.id != ""
      error_message = "Empty."
    }
  }
}

check "up" {
  data "http" "page" { url = "x" }
  assert {
    condition     = data.http.page.status_code == 200
    error_message = "Down."
  }
}
