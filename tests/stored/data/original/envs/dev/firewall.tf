resource "terraform_data" "firewall" {
  input = convert(local.ports, map(string))

  triggers_replace = convert({ port = 22, "for" = var.env }, object({ port = number, for = string }))
}

resource "cloud_network" "office" {
  name = "office"
  tags = { Owner = "it" }

  lifecycle {
    ignore_changes = [tags.Owner]
  }
}
