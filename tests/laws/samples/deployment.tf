variable "replicas" {
  type    = number
  default = null
}
resource "kubernetes_deployment" "web" {
  metadata {
    name   = "web"
    labels = { app = "web" }
  }
  spec {
    replicas = coalesce(var.replicas, 2)
    template {
      metadata {
        labels = { app = "web" }
      }
      spec {
        container {
          name  = "web"
          image = "nginx"
          env {
            name  = "MODE"
            value = "live"
          }
          env {
            name  = "DB_PASSWORD"
            value = "violet77"
          }
        }
      }
    }
  }
}
