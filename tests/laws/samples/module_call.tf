variable "name" {
  default  = "shop"
  nullable = false
}
module "queue" {
  source = "./queue"
  name   = "${var.name}-jobs"
  rules  = [{ port = 22 }, { port = 80 }]
}
moved {
  from = module.jobs
  to   = module.queue
}
output "queue" {
  description = "The name of the queue."
  value       = module.queue.name
}
