# SPDX-License-Identifier: BSL-1.0

# --- The banner ---

resource "terraform_data" "banner" {
  input = <<-EOT
    %{for name, port in local.ports~}
    ${name} listens on ${port}
    %{endfor~}
  EOT

  triggers_replace = merge(
    local.ports, # A new port changes the text.
    { env = var.env },
  )
}
