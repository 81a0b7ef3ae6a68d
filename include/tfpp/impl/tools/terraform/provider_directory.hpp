// SPDX-License-Identifier: BSL-1.0
#pragma once

// `terraform providers schema` loads the backend, although it needs no state. Where the backend is
// not initialized, tfpp asks in a directory that has the same providers and no backend.

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/terraform/text_output.hpp>
#include <tfpp/write_hcl.hpp>

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

namespace tfpp::detail {

/// Returns whether the standard error `err` says that the backend or `cloud` block needs `init`.
inline bool lacks_backend(std::string_view err) {
  for (const Diagnostic& each : TerraformText::diagnostics(err)) {
    if (each.summary.contains(" initialization required")) return true;
  }
  return false;
}

/// Returns those `errors` of `validate` that say that providers or modules are not installed.
inline Diagnostics installation_errors(const Diagnostics& errors) {
  Diagnostics found;
  for (const Diagnostic& each : errors) {
    if (each.severity == Severity::error &&
        (each.range.file.empty() || each.summary.starts_with("Module ")))
      found.add(each);
  }
  return found;
}

/// Makes the empty directory `scratch` use the providers that are installed for `directory`.
/// @param data the data directory of `directory`
/// @param selections the `provider_selections` of `terraform version -json`
inline void share_providers(const std::filesystem::path& scratch,
                            const std::filesystem::path& directory,
                            const std::filesystem::path& data, const JsonValue& selections) {
  Terraform settings;
  std::size_t count = 0;
  for (const ObjectMember& provider : if_literal(selections).members()) {
    settings.required_provider(joined({"p", std::to_string(++count)}),
                               {std::string(provider.name), ""});
  }
  Document document;
  document.add(settings, Resource("terraform_data", "built_in"));
  document.save((scratch / "main.tf.json").native());
  std::error_code ignored;  // Terraform reports what is missing.
  std::filesystem::copy_file(directory / dependency_lock_file, scratch / dependency_lock_file,
                             ignored);
  std::filesystem::create_directory(scratch / ".terraform", ignored);
  std::filesystem::create_directory_symlink(data / "providers", scratch / ".terraform/providers",
                                            ignored);
}

}  // namespace tfpp::detail
