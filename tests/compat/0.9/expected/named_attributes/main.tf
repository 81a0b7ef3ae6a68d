variable "ports" {
  type = object({ port_of_the_listener_1 = number, port_of_the_listener_2 = number })
}
