variable "owner" {
  type = string
}

variable "size" {
  type = number
}

resource "terraform_data" "database" {
  input = { client = module.web.name, owner = var.owner, size = var.size }
}
