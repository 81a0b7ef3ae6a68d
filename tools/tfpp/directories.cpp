// SPDX-License-Identifier: BSL-1.0
#include "directories.hpp"

#include "files.hpp"
#include "outcome.hpp"
#include "terminal.hpp"
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <iostream>
#include <map>
#include <set>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::detail::FileName;
using tfpp::detail::system::FileType;

void warn_of_skipped(const std::string& path, std::string_view reason) {
  print_line(std::cerr, joined({"tfpp: warning: skipped ", path, ": ", reason}));
}

/// Returns why a file is not read although its name suggests it, or nothing.
std::string_view reason_to_ignore(std::string_view name) {
  if (const FileName file(name); file.suffixes != nullptr) {
    if (!file.is_configuration()) return {};
    if (name.starts_with('.')) return "its name starts with a dot";
    return file.suffixes->is_opentofu ? "only OpenTofu reads it; pass --target opentofu" : "";
  }
  const std::string lower = tfpp::detail::in_lowercase(name);
  if (FileName(lower).is_configuration()) return "the suffix must be in lower case";
  // Terraform's own files, such as .terraform.lock.hcl and terraform.tfstate, are no mistakes.
  if (name.starts_with('.') || lower.contains(".tfstate") || lower.contains(".tfplan")) return {};
  if (lower.ends_with("json")) return "its name must end in .tf.json";
  const bool is_close = lower.ends_with(".hcl") || lower.ends_with(".terraform") ||
                        lower.contains(".tf") || lower.contains(".tofu");
  return is_close ? "its name must end in .tf or .tf.json" : "";
}

}  // namespace

bool is_directory_path(const std::string& path) {
  return path != "-" && tfpp::detail::system::type_of(path) == FileType::directory;
}

std::string path_below(const std::string& directory, std::string_view name) {
  return joined({directory, directory.ends_with('/') ? "" : "/", name});
}

std::vector<std::string> terraform_files(const std::string& directory, bool recursive) {
  std::vector<std::string> out;
  std::vector<std::string> pending{directory};
  while (!pending.empty()) {
    const std::string current = std::move(pending.back());
    pending.pop_back();
    const auto visit = [&](std::string_view name) {
      const bool is_known = FileName(name).suffixes != nullptr;
      if (name.starts_with('.') || !(is_known || recursive)) return;
      std::string path = path_below(current, name);
      if (!is_directory_path(path)) {
        if (is_known) out.push_back(std::move(path));
      } else if (recursive && !tfpp::detail::system::is_link(path)) {
        pending.push_back(std::move(path));
      }
    };
    if (tfpp::detail::system::for_each_entry(current, visit)) continue;
    const std::string reason = tfpp::detail::system::error_text(errno);
    if (current == directory) throw CommandError(joined({"cannot read ", directory, ": ", reason}));
    warn_of_skipped(current, reason);
  }
  std::ranges::sort(out);
  return out;
}

std::vector<std::string> configuration_files(const std::string& directory, bool recursive) {
  std::vector<std::string> out;
  for (std::string& path : terraform_files(directory, recursive)) {
    if (!is_configuration_file(path)) continue;
    if (tfpp::detail::system::type_of(path) == FileType::other) {
      warn_of_skipped(path, "it is not a regular file");
    } else {
      out.push_back(std::move(path));
    }
  }
  return out;
}

std::vector<std::string> module_directories(const std::string& directory) {
  std::set<std::string> found;
  for (const std::string& path : terraform_files(directory, true))
    if (FileName(path).is_configuration())
      found.insert(tfpp::PathText(filesystem_path(path).parent_path()));
  if (found.empty()) return {directory};
  return {found.begin(), found.end()};
}

bool lacks_module(const tfpp::LoadedDirectory& loaded) {
  const auto holds_values = [](const tfpp::LoadedFile& file) {
    return file.document.kind() == tfpp::FileKind::variables;
  };
  if (!loaded || !std::ranges::all_of(loaded.files(), holds_values)) return false;
  // Values alone are worth checking, unless the configuration next to them is misnamed.
  return loaded.files().empty() || !near_misses(loaded.path()).empty();
}

std::string near_misses(const std::string& directory) {
  std::map<std::string, std::string_view> reasons;
  tfpp::detail::system::for_each_entry(directory, [&](std::string_view name) {
    const std::string_view reason = reason_to_ignore(name);
    if (!reason.empty() && !is_directory_path(path_below(directory, name)))
      reasons.emplace(name, reason);
  });
  constexpr std::size_t most = 10;
  std::string out;
  std::size_t count = 0;
  for (const auto& [name, reason] : reasons) {
    if (count++ == most) return out + " and " + std::to_string(reasons.size() - most) + " more";
    out += joined({out.empty() ? "; Terraform ignores " : ", ", name, " (", reason, ")"});
  }
  return out;
}

std::string no_module_text(const std::string& directory) {
  return "no configuration files found in " + directory + near_misses(directory);
}

std::string recursion_advice(const std::string& directory) {
  bool has_subdirectory = false;
  tfpp::detail::system::for_each_entry(directory, [&](std::string_view name) {
    has_subdirectory = has_subdirectory ||
                       (!name.starts_with('.') && is_directory_path(path_below(directory, name)));
  });
  return has_subdirectory ? "; to search its subdirectories, pass --recursive" : "";
}

}  // namespace tfpp_command
