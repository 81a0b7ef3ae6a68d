locals {
  size = 2
  idle = 1
  spare = 3
}
