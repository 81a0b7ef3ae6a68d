variable "password" {
  type      = string
  sensitive = true
}
variable "settings" {
  type    = object({ class = string, storage = tuple([number, string]) })
  default = { class = "db.t3.micro", storage = [20, "gp3"] }
}
resource "aws_db_instance" "main" {
  instance_class    = var.settings.class
  allocated_storage = var.settings.storage[0]
  password          = var.password
  timeouts {
    create = "1h"
    delete = "2h"
  }
}
output "url" {
  value     = "postgres://app:${var.password}@${aws_db_instance.main.address}"
  sensitive = true
}
