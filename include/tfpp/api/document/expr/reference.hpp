// SPDX-License-Identifier: BSL-1.0
#pragma once

// Builds references to named values. To find the references in an expression, see references.hpp.
// See https://developer.hashicorp.com/terraform/language/expressions/references

#include <tfpp/api/document/expr/operators.hpp>

#include <initializer_list>
#include <string_view>
#include <utility>

namespace tfpp {

namespace detail {

/// Builds the traversal `root.a.b`. Throws unless every step is an identifier.
Expr reference(std::string_view root, std::initializer_list<std::string_view> steps);

}  // namespace detail

/// @name References by name
/// Use these functions when you have no C++ object for the block; otherwise call its `ref()`.
/// @throws Error if a type or name is not an identifier.
/// @{

/// Refers to an input variable.
///
///     var("region")   // var.region
[[nodiscard]] inline Expr var(std::string_view name) { return detail::reference("var", {name}); }
/// Refers to a local value.
///
///     local("tags")   // local.tags
[[nodiscard]] inline Expr local(std::string_view name) {
  return detail::reference("local", {name});
}
/// Refers to the managed resource with this `type` and `name`.
///
///     resource("aws_vpc", "main").attr("id")   // aws_vpc.main.id
[[nodiscard]] inline Expr resource(std::string_view type, std::string_view name) {
  return detail::reference("", {type, name});
}
/// Refers to the data source with this `type` and `name`.
///
///     data("aws_ami", "ubuntu").attr("id")   // data.aws_ami.ubuntu.id
[[nodiscard]] inline Expr data(std::string_view type, std::string_view name) {
  return detail::reference("data", {type, name});
}
/// Refers to the ephemeral resource with this `type` and `name`.
///
///     ephemeral("random_password", "db")   // ephemeral.random_password.db
[[nodiscard]] inline Expr ephemeral(std::string_view type, std::string_view name) {
  return detail::reference("ephemeral", {type, name});
}
/// Refers to a module call. Its outputs are attributes.
///
///     module("net").attr("vpc_id")   // module.net.vpc_id
[[nodiscard]] inline Expr module(std::string_view name) {
  return detail::reference("module", {name});
}
/// @}

/// The key and value of the current instance, in a block that has `for_each`.
///
///     each::value.attr("cidr")   // each.value.cidr
namespace each {
inline constexpr Expr key{detail::text::ShortText::Literal{"each.key", detail::Suspect::iterator}};
inline constexpr Expr value{
    detail::text::ShortText::Literal{"each.value", detail::Suspect::iterator}};
}  // namespace each

/// The index of the current instance, in a block that has `count`.
///
///     tmpl("web-{}", count::index)   // "web-${count.index}"
namespace count {
inline constexpr Expr index{detail::text::ShortText::Literal{"count.index"}};
}  // namespace count

/// The directories of the current module and the root module, and the original working directory.
///
///     tmpl("{}/init.sh", path::module)   // "${path.module}/init.sh"
namespace path {
inline constexpr Expr module{detail::text::ShortText::Literal{"path.module"}};
inline constexpr Expr root{detail::text::ShortText::Literal{"path.root"}};
inline constexpr Expr cwd{detail::text::ShortText::Literal{"path.cwd"}};
}  // namespace path

/// Information about the current run.
///
///     terraform::workspace == "prod"   // terraform.workspace == "prod"
///
/// This is a class because a namespace could not share its name with the product constant in
/// `target(terraform, "1.5")`.
struct terraform {
  static constexpr Expr workspace{detail::text::ShortText::Literal{"terraform.workspace"}};
  static constexpr Expr applying{detail::text::ShortText::Literal{"terraform.applying"}};
};

/// The enclosing resource instance, in provisioners, connections and postconditions.
///
///     self.attr("public_ip")   // self.public_ip
inline constexpr Expr self{detail::text::ShortText::Literal{"self"}};

/// The current element of a `Dynamic` block, for use in its content.
///
///     Iterator("setting").value   // setting.value
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/dynamic-blocks
class Iterator {
 public:
  /// @throws Error if `name` is not an identifier.
  explicit Iterator(std::string_view name)
      : key(detail::reference("", {name, "key"})), value(detail::reference("", {name, "value"})) {
    detail::ExprWriter::text(key).add_flags(detail::Suspect::iterator);
    detail::ExprWriter::text(value).add_flags(detail::Suspect::iterator);
  }
  /// Stands for `loop_key` and `loop_value`, the variables of a `for` expression.
  Iterator(Expr loop_key, Expr loop_value)
      : key(std::move(loop_key)), value(std::move(loop_value)) {}
  Expr key;    // NOLINT(misc-non-private-member-variables-in-classes)
  Expr value;  // NOLINT(misc-non-private-member-variables-in-classes)
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/expr/reference.ipp>
#endif
