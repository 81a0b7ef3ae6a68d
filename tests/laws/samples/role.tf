variable "service" {
  default = "ec2"
}
resource "aws_iam_role" "app" {
  assume_role_policy = jsonencode({ Statement = [{ Action = "sts:AssumeRole", Principal = { Service = "${var.service}.amazonaws.com" } }] })
  inline_policy {
    name   = "logs"
    policy = "{\"Statement\": []}"
  }
}
