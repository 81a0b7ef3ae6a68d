// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "generate.hpp"
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/features/check/module_interface.hpp>
#include <tfpp/schema.hpp>

#include <string>
#include <vector>

namespace tfpp_generate {

using tfpp::detail::filesystem_path;

struct WantedProvider {
  std::string source{};
  /// A constraint, or nothing for the latest version.
  std::string version{};
};

/// Lets `program` install the providers in a temporary directory, and returns their schemas.
/// @throws tfpp::Error with its diagnostics if that fails.
[[nodiscard]] tfpp::Schemas installed_providers(const std::string& program,
                                                const std::vector<WantedProvider>& providers);

/// Asks `program` for the schemas of the providers in the current directory.
/// @throws tfpp::Error if that fails.
[[nodiscard]] tfpp::Schemas providers_in_use(const std::string& program);

#ifdef _WIN32
/// Returns the commands that write schemas.json, as a paragraph between empty lines.
[[nodiscard]] std::string schema_commands(const std::string& program);
#endif

/// Reads entries of the form `SOURCE` or `SOURCE=CONSTRAINT`.
/// @throws tfpp::Error for another form, or for a source that is repeated.
[[nodiscard]] std::vector<WantedProvider> wanted_providers(const std::vector<std::string>& entries);

/// @throws tfpp::Error if `schemas` lack the provider, or are known to be of another version.
[[nodiscard]] const tfpp::ProviderSchema& provider_in(const tfpp::Schemas& schemas,
                                                      const WantedProvider& wanted);

/// Reads the schemas and the module that the options name, and asks Terraform for those that are
/// not on disk. All members throw `tfpp::Error` with the diagnostics if that fails.
class Inputs {
 public:
  explicit Inputs(const Options& options) : options_(options) {}

  [[nodiscard]] tfpp::Schemas schemas();
  [[nodiscard]] tfpp::detail::ModuleInterface module();

  /// Returns a Make rule by which `target` depends on all that has been read.
  [[nodiscard]] std::string make_rule(const std::string& target) const;

 private:
  void note_read(const std::string& path);

  const Options& options_;
  std::vector<std::string> read_{};
};

}  // namespace tfpp_generate
