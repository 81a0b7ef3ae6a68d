locals {
    port = 443

    name = "web"
}
