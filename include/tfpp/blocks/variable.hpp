// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/type.hpp>

#include <source_location>
#include <string_view>

/// The `variable` block and its validation rules.
namespace tfpp {

/// A `variable` block, which declares an input of a module.
///
///     Variable("env").type(types::string).default_("dev")
///     // "variable": {"env": {"type": "string", "default": "dev"}}
///
/// @see https://developer.hashicorp.com/terraform/language/values/variables
class Variable : public FluentBody<Variable> {  // Write ::Variable for a type of your own.
 public:
  /// @throws Error if `name` is not an identifier or is reserved in `module` blocks, like `source`.
  explicit Variable(std::string_view name,
                    const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::variable_block, "variable", {&name, 1}, where) {}

  /// Sets the type constraint.
  ///
  ///     .type(types::list(types::string))  // "type": "list(string)"
  Variable& type(const Type& type) TFPP_LIFETIMEBOUND {
    return set("type", type.text(), detail::no_location);
  }

  /// Sets the default value, which makes the variable optional. An empty `std::optional` removes
  /// it.
  ///
  ///     .default_("dev")    // "default": "dev"
  ///     .default_(nullptr)  // "default": null
  ///
  /// Terraform reads the default literally, so `${` has no special meaning and passing an `Expr`
  /// does not compile. Writing a default that clearly does not fit the type throws `Error`.
  ///
  /// @throws Error if `value` is a `Value`, `Object` or `List` that contains an expression.
  Variable& default_(const LiteralView& value) TFPP_LIFETIMEBOUND;
  /// Same as `default_`.
  Variable& default_value(const LiteralView& value) TFPP_LIFETIMEBOUND { return default_(value); }

  /// Describes the variable to users of the module.
  ///
  ///     .description("The environment.")  // "description": "The environment."
  Variable& description(std::string_view text) TFPP_LIFETIMEBOUND {
    return set("description", text, detail::no_location);
  }

  /// Hides the value in Terraform's output.
  ///
  ///     .sensitive()  // "sensitive": true
  Variable& sensitive(bool on = true) TFPP_LIFETIMEBOUND {
    return set("sensitive", on, detail::no_location);
  }

  /// Sets whether the value may be null. If not, passing null selects the default.
  ///
  ///     .nullable(false)  // "nullable": false
  Variable& nullable(bool on) TFPP_LIFETIMEBOUND {
    return set("nullable", on, detail::no_location);
  }

  /// Keeps the value out of plans and state (Terraform 1.10, OpenTofu 1.11).
  ///
  ///     .ephemeral()  // "ephemeral": true
  Variable& ephemeral(bool on = true) TFPP_LIFETIMEBOUND {
    return set("ephemeral", on, detail::no_location);
  }

  /// Marks the variable as deprecated (Terraform 1.15, OpenTofu 1.10).
  ///
  ///     .deprecated("Use region instead.")  // "deprecated": "Use region instead."
  Variable& deprecated(std::string_view reason) TFPP_LIFETIMEBOUND {
    return set("deprecated", reason, detail::no_location);
  }

  /// Requires the value to be known before planning, so that module sources can use it (Terraform
  /// 1.15, OpenTofu 1.12).
  ///
  ///     .const_()  // "const": true
  Variable& const_(bool on = true) TFPP_LIFETIMEBOUND {
    return set("const", on, detail::no_location);
  }

  /// Adds a validation rule, which rejects a value with `error_message` if `condition` is false.
  /// The condition must refer to this variable.
  ///
  ///     .validation(var("n") > 0, "n must be positive.")
  ///     // "validation": {"condition": "${var.n > 0}", "error_message": "n must be positive."}
  Variable& validation(const ValueView& condition, const ValueView& error_message,
                       const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;

  /// Returns a reference to this variable.
  ///
  ///     Variable("env").ref()  // var.env
  [[nodiscard]] Expr ref() const { return var(referred_label(0)); }

  /// Returns a reference to an attribute of the variable's value.
  ///
  ///     Variable("server").attr("port")  // var.server.port
  [[nodiscard]] Expr attr(std::string_view name) const { return ref().attr(name); }

  /// Returns a reference to an element of the variable's value.
  ///
  ///     Variable("zones")[0]  // var.zones[0]
  [[nodiscard]] Expr operator[](const ValueView& key) const { return ref()[key]; }

  /// Returns a reference to all elements of a list or set, or to their attribute `name`.
  ///
  ///     hosts.splat("ip")  // var.hosts[*].ip
  [[nodiscard]] Expr splat(std::string_view name) const { return ref().splat(name); }
  [[nodiscard]] Expr splat() const { return ref().splat(); }
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/variable.ipp>
#endif
