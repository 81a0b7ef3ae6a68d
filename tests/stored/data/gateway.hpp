// SPDX-License-Identifier: BSL-1.0
#pragma once

// The project that release 0.8 saved in 0.8/kept_layout.

#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <string>

namespace stored_data {

/// The text of `app/settings.tf`. It has the kinds of items, values and comments that a digest of
/// the content covers, and not the layout that tfpp would choose.
inline constexpr const char* gateway_settings = R"(# The gateway's settings.

variable "zone" { default = "north" }
variable "listener" {
  default = { port = 443 }

  type = object({
    port     = number # Not a range.
    protocol = optional(string, "tcp")
  })
}

// Shared by all routes.
locals {
  weights = [1, 0.50, -2, 1e3]
  flags   = { "open" = true, owner = null } # For the audit.

  routes = [
    # One for each weight.
    for i, weight in local.weights : "${var.zone}-${i}" if weight > 0
  ]
  banner = <<-EOT
    Port ${var.listener.port}, and $${text}
  EOT
}

resource "terraform_data" "routes" {
  lifecycle { ignore_changes = [input] }
  input = local.flags.open ? join(",", local.routes[*]) : local.banner
}
)";

/// Returns a block that JSON spells as a `dynamic` block with one element.
inline tfpp::Document gateway_firewall() {
  using namespace tfpp;
  return Document().add(
      Resource("aws_security_group", "gateway")
          .comment("Only HTTPS.")
          .block("ingress", {{"from_port", 443}, {"to_port", 443}, {"protocol", "tcp"}}));
}

/// Returns the project whose server has this `name`.
inline tfpp::Project gateway(const std::string& name) {
  using namespace tfpp;
  return Project().add(
      Root("app")
          .file("settings.tf", load(gateway_settings, {.name = "settings.tf"}).value())
          .file("firewall.tf.json", gateway_firewall())
          .file("main.tf", Document().add(Resource("terraform_data", name).set("input", "edge"))));
}

inline tfpp::ProjectOptions with_kept_layout(unsigned version) {
  return {.moves = tfpp::MoveHistory{.version = version}, .keep_layout = true};
}

}  // namespace stored_data
