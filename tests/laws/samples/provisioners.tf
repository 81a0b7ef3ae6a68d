variable "hosts" {
  default = ["a", "b"]
}
resource "terraform_data" "setup" {
  count = length(var.hosts)
  input = { host = var.hosts[count.index], script = "%{for host in var.hosts}ping ${host};%{endfor}" }
  connection {
    host = self.input.host
  }
  provisioner "remote-exec" {
    inline = ["true"]
  }
  provisioner "local-exec" {
    when    = destroy
    command = "echo ${count.index}"
  }
}
