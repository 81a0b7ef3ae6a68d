resource "random_pet" "name" {
  prefix = var.env
}

resource "terraform_data" "settings" {
  input = templatefile("${path.module}/../../templates/site.tftpl", {
    name = random_pet.name.id
    port = var.port
  })
  triggers_replace = filesha256("${path.module}/greet.sh")

  provisioner "local-exec" {
    command = "${path.module}/greet.sh ${var.env}"
  }
}

output "name" {
  value = random_pet.name.id
}
