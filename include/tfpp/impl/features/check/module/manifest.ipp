// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/features/check/module/installed_source.hpp>
#include <tfpp/impl/features/check/module/manifest.hpp>

#include <algorithm>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE std::string ModuleManifest::folder() {
  const std::string data = system::environment_variable("TF_DATA_DIR");
  return (data.empty() ? ".terraform" : data) + "/modules";
}

TFPP_INLINE ModuleManifest::ModuleManifest(const std::string& root) {
  const std::string name = folder() + "/modules.json";
  const std::string problem =
      read(filesystem_path(name).has_root_path() ? name : joined({root, "/", name}));
  if (problem.empty()) return;
  entries_.clear();
  damage_ = joined({name, " is damaged: ", problem, ". Delete it"});
}

TFPP_INLINE std::string ModuleManifest::read(const std::string& path) {
  const system::FileType type = system::type_of(path);
  if (type == system::FileType::missing) return {};
  // Reading a pipe or a device may never end.
  if (type != system::FileType::regular) return "it is not a regular file";
  Diagnostics problems;
  const JsonValue manifest = load_json_object(path, problems);
  if (!manifest.exists()) return "it cannot be read as a JSON object";
  const ValueReader modules = manifest["Modules"];
  if (!modules.exists() || !(modules.is_list() || modules.is_null()))
    return "it has no list \"Modules\"";
  for (const ValueReader module : modules) {
    std::string key = string_in(module, "Key");
    Entry entry{string_in(module, "Source"), string_in(module, "Version"),
                string_in(module, "Dir")};
    if (entry.directory.empty() || entry.directory.contains('\0'))
      return "an entry has no valid \"Dir\"";
    if (!entry.version.empty() && !is_version(entry.version))
      return "an entry has an invalid \"Version\"";
    if (!is_remote_source(entry.source) || std::ranges::count(key, '.') >= max_depth) continue;
    if (!entries_.emplace(std::move(key), std::move(entry)).second)
      return "two entries have the same \"Key\"";
  }
  return {};
}

TFPP_INLINE std::vector<std::string> ModuleManifest::directories_of(std::string_view source) const {
  std::vector<std::string> all;
  for (const auto& [key, entry] : entries_) {
    if (entry.source == source || InstalledSource(entry.source) == InstalledSource(source))
      all.push_back(entry.directory);
  }
  return all;
}

TFPP_INLINE ModuleManifest::Found ModuleManifest::find(const std::string& key,
                                                       std::string_view source,
                                                       std::string_view constraint) const {
  if (!damage_.empty()) return {{}, damage_};
  const auto found = entries_.find(key);
  if (found == entries_.end()) return {{}, "its module is not installed"};
  const Entry& entry = found->second;
  // The sources are not shown, because a URL may hold credentials.
  if (entry.source != source && InstalledSource(entry.source) != InstalledSource(source))
    return {{}, "its source has changed since its module was installed"};
  if (constraint.empty()) return {entry.directory, {}};
  if (entry.version.empty()) return {{}, "the installed module has no version"};
  if (allows_module_version(constraint, entry.version)) return {entry.directory, {}};
  return {
      {},
      joined({"the installed version ", entry.version, " does not satisfy \"", constraint, "\""})};
}

TFPP_INLINE bool ModuleManifest::has_entry_below(const std::string& prefix) const {
  const auto found = entries_.lower_bound(prefix);
  return found != entries_.end() && found->first.starts_with(prefix);
}

}  // namespace tfpp::detail
