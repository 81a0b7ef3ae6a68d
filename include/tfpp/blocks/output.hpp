// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/type.hpp>

#include <source_location>
#include <string_view>

/// The `output` block.
namespace tfpp {

/// An `output` block, which exports a value from a module.
///
///     Output("ip").value(web.attr("public_ip"))
///     // "output": {"ip": {"value": "${aws_instance.web.public_ip}"}}
///
/// @see https://developer.hashicorp.com/terraform/language/values/outputs
class Output : public FluentBody<Output>,
               public WithPreconditions<Output>,
               public WithDependsOn<Output> {
 public:
  /// @throws Error if `name` is not an identifier.
  explicit Output(std::string_view name,
                  const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::output_block, "output", {&name, 1}, where) {}

  /// Sets the value, which may be null. Writing an output without a value throws `Error`.
  ///
  ///     .value(local("url"))  // "value": "${local.url}"
  Output& value(const ValueView& value,
                std::source_location where = std::source_location::current()) TFPP_LIFETIMEBOUND {
    return set("value", value, where);
  }

  /// Describes the output to users of the module.
  ///
  ///     .description("The public IP.")  // "description": "The public IP."
  Output& description(std::string_view text) TFPP_LIFETIMEBOUND {
    return set("description", text, detail::no_location);
  }

  /// Hides the value in Terraform's output. A root module must set this if the value is derived
  /// from a sensitive value.
  ///
  ///     .sensitive()  // "sensitive": true
  Output& sensitive(bool on = true) TFPP_LIFETIMEBOUND {
    return set("sensitive", on, detail::no_location);
  }

  /// Keeps the value out of plans and state. Allowed only in child modules (Terraform 1.10,
  /// OpenTofu 1.11).
  ///
  ///     .ephemeral()  // "ephemeral": true
  Output& ephemeral(bool on = true) TFPP_LIFETIMEBOUND {
    return set("ephemeral", on, detail::no_location);
  }

  /// Sets the type constraint (Terraform 1.15).
  ///
  ///     .type(types::string)  // "type": "string"
  Output& type(const Type& type) TFPP_LIFETIMEBOUND {
    return set("type", type.text(), detail::no_location);
  }

  /// Marks the output as deprecated (Terraform 1.15, OpenTofu 1.10).
  ///
  ///     .deprecated("Use url instead.")  // "deprecated": "Use url instead."
  Output& deprecated(std::string_view reason) TFPP_LIFETIMEBOUND {
    return set("deprecated", reason, detail::no_location);
  }
};

}  // namespace tfpp
