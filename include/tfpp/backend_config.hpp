// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/edit/values_file.hpp>

#include <initializer_list>
#include <utility>

namespace tfpp {
inline namespace v1 {

/// Settings of a backend in a file of their own, for `terraform init -backend-config=FILE`. Not
/// part of <tfpp/tfpp.hpp>.
///
///     BackendConfig({{"bucket", "states"}, {"key", "prod"}}).save("prod.s3.tfbackend.json");
///
///     { "bucket": "states", "key": "prod" }
///
/// They complete the backend block of the configuration, and go before its arguments. Terraform
/// reads them literally: markers such as `${` have no meaning. It takes a file for JSON if its name
/// ends with `.json`. `InitOptions::backend_config_files` names such files. A `Document` of the
/// kind `FileKind::backend`, without blocks.
class BackendConfig : public detail::ValuesFile<BackendConfig, FileKind::backend> {
 public:
  BackendConfig(std::initializer_list<LiteralMember> values = {}) : ValuesFile(values) {}
  /// The settings of a file that was loaded; `Layout::as_loaded` still knows its text.
  ///
  ///     BackendConfig config(*load_file("prod.s3.tfbackend.json"));
  ///
  /// @throws Error when the document is of another kind.
  explicit BackendConfig(Document document) : ValuesFile(std::move(document)) {}
};

}  // namespace v1
}  // namespace tfpp
