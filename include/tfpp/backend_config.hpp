// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/edit/values_file.hpp>

#include <initializer_list>
#include <utility>

/// Files that supply backend settings to `terraform init`, instead of a `backend` block's body.
namespace tfpp {

/// A file of backend settings for `terraform init -backend-config=FILE`. Not included by
/// <tfpp/tfpp.hpp>.
///
///     BackendConfig config({{"bucket", "states"}, {"key", "prod"}});
///     config.save("prod.s3.tfbackend.json");  // {"bucket": "states", "key": "prod"}
///
/// The settings are merged into the `backend` block and take precedence over its arguments.
/// They are literal. OpenTofu 1.8 and later read them as templates, so `${` is escaped if that is
/// the `WriteOptions::target`. A name that ends in `.json` gets JSON, and one that ends in
/// `.tfbackend` gets native syntax.
/// This is a `Document` of kind `FileKind::backend` and has no blocks.
///
/// @see InitOptions::backend_config_files
/// @see https://developer.hashicorp.com/terraform/language/backend#partial-configuration
class BackendConfig : public detail::ValuesFile<FileKind::backend> {
 public:
  BackendConfig(std::initializer_list<LiteralMember> values = {}) : ValuesFile(values) {}

  /// Takes over a loaded file, keeping its text for `Layout::as_loaded`.
  ///
  ///     BackendConfig config(load_file("prod.s3.tfbackend.json").value());
  ///
  /// @throws Error if `document` is a different kind of file.
  explicit BackendConfig(Document document) : ValuesFile(std::move(document)) {}
};

}  // namespace tfpp
