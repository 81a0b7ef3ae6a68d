variable "env" {
  description = "The name of the environment."
  type        = string
  default     = "dev"

  validation {
    condition     = contains(["dev", "prod"], var.env)
    error_message = "Use dev or prod."
  }
}

variable "services" {
  type = map(object({
    port = number
    path = optional(string, "/") # For the health check.
  }))
  default = {
    web = { port = 80 }
    api = { port = 8000 + 80 }
  }
}
