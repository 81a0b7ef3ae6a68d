# Dynamic blocks and loops whose names are awkward in C++.

variable "ports" {}

locals {
  name   = "web"
  a-b    = "${local.name}-1"
  a_b    = local.a-b
  cycle  = for.list.id
  unused = 1

  plain   = [for v in var.ports : v.id if v != null]
  keyed   = { for k, v in var.ports : v.role => k... if local.name != "" }
  nested  = [for k, v in var.ports : [for v2 in v.items : "${k}-${v2}"]]
  inner   = [for v in [for v in var.ports : v.a] : { id = v, n = -1 }][0]
  const   = [for v in var.ports : "x" if true]
  named   = [for port in var.ports : port]
  in_text = [for v in var.ports : [for x in v : x]]
  hiding  = [for v in var.ports : [for v in v : v]]
  marker  = [for v in var.ports : "tfpp__value_1_${v}"]
  steps   = [split(",", local.name)[0], tostring(local.name)[*], values(var.ports)[*].id, (var.ports[*].a).b]
  calls   = [max(var.ports...), format("%s", var.ports...), upper(var.ports...), provider::a::b(local.name)]
  left    = [1 + var.ports, null == local.name, "a" != local.name, 1.5 * var.ports, -1 - -2, var.ports - -1]
  pair    = [for k, v in var.ports : { (k) = v }]
  bases   = [{ a = 1 }[local.name], ["a"][0], (var.ports ? local.name : local.a_b).id, (var.ports + 1)[0]]
  keys    = merge({ (local.name) = 1, "a${local.name}" = 2, (upper(local.name)) = 3 }, { (local.name) = 1, (local.name) = 2 })
}

resource "for" "list" {
  name = local.cycle

  dynamic "ingress" {
    for_each = var.ports
    content {
      from_port = ingress.value
      name      = lookup(ingress.value, local.name, {}).id

      dynamic "rule" {
        for_each = ingress.value.rules
        iterator = class
        labels   = [class.key, ingress.key]
        content {
          x = "${ingress.key}-${class.value[var.ports]}"
          y = [for v in class.value : v + ingress.value]
        }
      }
      dynamic "ingress" {
        for_each = ingress.value
        content { x = ingress.value }
      }
      dynamic "other" {
        for_each = ingress.value
        iterator = ingress
        content { x = ingress.key }
      }
    }
  }
  dynamic "late" {
    content { x = it.value }
    iterator = it
    for_each = ["a"]
  }
  dynamic "body" {
    for_each = var.ports
    content {
      dynamic "a-b" {
        for_each = var.ports
        content {
          dynamic "a_b" {
            for_each = var.ports
            content { x = [body.key, a-b.key, a_b.key] }
          }
        }
      }
    }
  }
  dynamic "var_ports" {
    for_each = var.ports
    content { x = var_ports.value + var.ports }
  }
  dynamic "data" {
    for_each = var.ports
    content { x = data.value.a.b }
  }
  dynamic "expr" {
    for_each = var.ports
    content { x = [expr, expr["key"], expr.value] }
  }
  dynamic "timezone" {
    for_each = var.ports
    content { x = timezone.value }
  }
  dynamic "in_text" {
    for_each = var.ports
    content { x = [for x in in_text.value : x] }
  }
  dynamic "discarded" {
    for_each = var.ports
    content { x = discarded.value[discarded.key].*.id[0] }
  }
  dynamic "empty" {
    for_each = []
    content {}
  }
}
