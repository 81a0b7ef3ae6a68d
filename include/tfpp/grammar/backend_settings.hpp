// SPDX-License-Identifier: BSL-1.0
#pragma once

// What the settings of Terraform's backends mean. tools/backends.json has their names and types.

#include <initializer_list>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace grammar {

/// Internal. The settings that say where a backend keeps a state, separated by spaces. A reader
/// needs them in its configuration. Credentials and regions can come from the environment.
inline constexpr std::pair<std::string_view, std::string_view> state_locations[] = {
    {"azurerm", "storage_account_name container_name key"},
    {"consul", "path"},
    {"cos", "bucket"},
    {"gcs", "bucket"},
    {"http", "address"},
    {"kubernetes", "secret_suffix"},
    {"local", ""},
    {"oci", "bucket namespace"},
    {"oss", "bucket"},
    {"pg", ""},
    {"remote", "organization workspaces"},
    {"s3", "bucket key"},
};

/// Internal. Returns whether the value of a backend's setting is a local path.
constexpr bool names_file(std::string_view backend, std::string_view setting) noexcept {
  if (backend == "local") return setting == "path" || setting == "workspace_dir";
  for (const std::string_view suffix : {"_file", "_files", "_path", "_paths", "_dir", "_bundle"})
    if (setting.ends_with(suffix)) return true;
  return backend == "gcs" && setting == "credentials";
}

}  // namespace grammar
}  // namespace v1
}  // namespace tfpp
