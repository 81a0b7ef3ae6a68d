resource "azurerm_linux_web_app" "shop" {
  name                = "shop"
  location            = "westeurope"
  resource_group_name = "shop"
  service_plan_id     = "plan"
  app_settings        = { MODE = "live", "log.level" = "info" }
  site_config {
    always_on = true
    ip_restriction {
      name       = "office"
      ip_address = "192.0.2.0/24"
      headers {
        x_forwarded_host = ["shop.example.com"]
      }
    }
  }
}
