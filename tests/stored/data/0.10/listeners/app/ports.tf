locals {
  ports = { 80 = "http", 443 = "https", "8080" = "proxy", 1.50 = "odd" }
}
