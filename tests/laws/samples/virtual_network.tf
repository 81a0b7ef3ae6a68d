resource "azurerm_virtual_network" "main" {
  name                = "main"
  location            = "westeurope"
  resource_group_name = "shop"
  address_space       = ["10.0.0.0/16"]
  subnet {
    name             = "apps"
    address_prefixes = ["10.0.1.0/24"]
    delegation {
      name = "web"
      service_delegation {
        name = "Microsoft.Web/serverFarms"
      }
    }
  }
}
