locals {
  names = tolist(["a", "b"])
}

resource "terraform_data" "server" {
  triggers_replace = tolist(["a", "b"])
}

resource "terraform_data" "disabled" {
  count = length([])
  input = [for _ in [0] : (true ? [] : tolist([""]))[0] if count.index >= 0][0]
}

output "names" {
  value = local.names
}

output "none" {
  value = true ? [] : tolist([""])
}

output "sizes" {
  value = tomap({ web = 2 })
}

output "absent" {
  value = tostring(null)
}

output "port" {
  value = 80
}

output "listener" {
  value = {
    port     = 443
    protocol = "tcp"
  }
}

output "protocol" {
  value = "tcp"
}

output "untyped" {
  value = [1, "a"]
}

output "tier" {
  value = "small"
}
