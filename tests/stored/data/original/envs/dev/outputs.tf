output "network" { value = cloud_network.main.id }
