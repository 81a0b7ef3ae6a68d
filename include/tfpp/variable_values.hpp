// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit/values_file.hpp>

#include <initializer_list>
#include <utility>

namespace tfpp {
inline namespace v1 {

/// Values of variables, for `terraform.tfvars.json`, `*.auto.tfvars.json` and `-var-file`. Not part
/// of <tfpp/tfpp.hpp>.
///
///     VariableValues({{"env", "prod"}}).set("size", 3).save("prod.tfvars.json");
///
///     { "env": "prod", "size": 3 }
///
/// Terraform reads them literally: markers such as `${` have no meaning, and an expression does not
/// compile. A `Document` of the kind `FileKind::variables`, without blocks.
class VariableValues : public detail::ValuesFile<VariableValues, FileKind::variables> {
 public:
  VariableValues(std::initializer_list<LiteralMember> values = {}) : ValuesFile(values) {}
  /// The values of a file that was loaded; `Layout::as_loaded` still knows its text.
  ///
  ///     VariableValues values(*load_file("prod.tfvars.json"));
  ///
  /// @throws Error when the document is of another kind.
  explicit VariableValues(Document document) : ValuesFile(std::move(document)) {}
};

}  // namespace v1
}  // namespace tfpp
