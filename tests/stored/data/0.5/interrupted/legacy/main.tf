module "queue" {
  source = "../modules/queue"
}

resource "terraform_data" "archive" {}
