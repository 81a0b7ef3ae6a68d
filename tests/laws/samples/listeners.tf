resource "aws_lb_listener" "all" {
  for_each          = { 80 = "HTTP", 443 = "HTTPS" }
  load_balancer_arn = "arn"
  port              = each.key
  protocol          = each.value
  default_action {
    type = "fixed-response"
    fixed_response {
      content_type = "text/plain"
      status_code  = "404"
    }
  }
  tags = { 1 = "first", Name = "front" }
}
