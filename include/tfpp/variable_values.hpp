// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/edit/values_file.hpp>

#include <initializer_list>
#include <utility>

/// Files that assign values to input variables.
namespace tfpp {

/// A file of input variable values: `terraform.tfvars.json`, `*.auto.tfvars.json`, or a file for
/// `-var-file`. Not included by <tfpp/tfpp.hpp>.
///
///     VariableValues values({{"env", "prod"}});
///     values.set("size", 3).save("prod.tfvars.json");  // {"env": "prod", "size": 3}
///
/// Terraform reads the values literally, so `${` has no special meaning and passing an `Expr` does
/// not compile. This is a `Document` of kind `FileKind::variables` and has no blocks.
///
/// @see https://developer.hashicorp.com/terraform/language/values/variables
class VariableValues : public detail::ValuesFile<FileKind::variables> {
 public:
  VariableValues(std::initializer_list<LiteralMember> values = {}) : ValuesFile(values) {}

  /// Creates one value for each member of an object, a map or, with <tfpp/structs.hpp>, a struct.
  ///
  ///     VariableValues::from(Config{.env = "prod"})  // {"env": "prod"}
  ///
  /// An empty optional is omitted, unless its member has a default. It is then `null`.
  /// @throws Error if `members` is not an object, if a name is not an identifier, or if such an
  ///   optional is inside another member, where Terraform replaces `null` with the default. Also
  ///   for a YAML key without a value.
  [[nodiscard]] static VariableValues from(const LiteralView& members);

  /// Takes over a loaded file, keeping its text for `Layout::as_loaded`.
  ///
  ///     VariableValues values(load_file("prod.tfvars.json").value());
  ///
  /// @throws Error if `document` is a different kind of file.
  explicit VariableValues(Document document) : ValuesFile(std::move(document)) {}
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/variable_values.ipp>
#endif
