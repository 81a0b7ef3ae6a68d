// SPDX-License-Identifier: BSL-1.0
// The project that release 0.10 saved in 0.10/listeners.
#pragma once

#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <string>

namespace stored_data {

/// The text of `app/ports.tf`. Its keys are numbers, and its layout is not that of tfpp.
inline constexpr const char* listener_ports = R"(locals {
  ports = { 80 = "http", 443 = "https", "8080" = "proxy", 1.50 = "odd" }
}
)";

inline const tfpp::Schemas& listener_schemas() {
  static const tfpp::Schemas schemas = *tfpp::parse_schemas(R"({"format_version": "1.0",
    "provider_schemas": {"hashicorp/aws": {"resource_schemas": {"aws_security_group": {
      "version": 0, "block": {"attributes": {"ingress": {"optional": true,
        "type": ["set", ["object", {"from_port": "number"}]]}}}}}}}})");
  return schemas;
}

/// Returns a project with a security group called `name` in each syntax. Release 0.10 wrote the
/// static rule as a `dynamic` block with the iterator `once`.
inline tfpp::Project listeners(const std::string& name) {
  using namespace tfpp;
  const auto group = [&](const std::string& suffix, int port) {
    return Document().add(
        Resource("aws_security_group", name + suffix)
            .block("ingress", {{"from_port", port}})
            .dynamic(Dynamic("ingress").for_each(List{80}).content({{"from_port", 80}})));
  };
  return Project().add(Root("app")
                           .file("ports.tf", load(listener_ports, {.name = "ports.tf"}).value())
                           .file("native.tf", group("_native", 22))
                           .file("main.tf.json", group("", 23)));
}

inline tfpp::ProjectOptions listener_options(unsigned version) {
  return {.write = {.schemas = &listener_schemas()},
          .moves = tfpp::MoveHistory{.version = version},
          .keep_layout = true};
}

}  // namespace stored_data
