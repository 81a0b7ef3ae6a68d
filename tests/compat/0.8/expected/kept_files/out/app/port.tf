output "port" { value = local.port }
