// SPDX-License-Identifier: BSL-1.0
// Reads the versions of providers from Terraform's lock files.
#pragma once

#include "commands.hpp"
#include "generate/inputs.hpp"
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>

#include <filesystem>
#include <iomanip>
#include <iostream>
#include <set>
#include <sstream>
#include <string>

namespace tfpp_command {

/// Returns the lock files at any depth below `roots`, or that of the current directory if `roots`
/// is empty. The lock file of a root that was removed has no configuration next to it, and is
/// skipped.
inline std::set<std::string> lock_files_of(const std::string& roots) {
  const std::string name(tfpp::detail::dependency_lock_file);
  std::set<std::string> files;
  if (roots.empty() && fs::is_regular_file(name)) files.insert(name);
  if (!fs::is_directory(filesystem_path(roots))) return files;
  for (fs::recursive_directory_iterator at(filesystem_path(roots)), end; at != end; ++at) {
    // Installed modules bring lock files that Terraform does not use.
    if (at->path().filename().string().starts_with('.')) at.disable_recursion_pending();
    const fs::path lock = at->path().parent_path() / name;
    if (tfpp::detail::FileName(at->path().filename().string()).is_configuration() &&
        fs::is_regular_file(lock))
      files.insert(tfpp::PathText(lock));
  }
  return files;
}

/// Returns the versions that a lock file has for `source`. A merge conflict leaves two.
inline std::set<std::string> locked_versions(const std::string& file, const std::string& source) {
  std::istringstream lines(read_text(file));
  std::string provider;
  std::set<std::string> versions;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string word;
    words >> word;
    if (word == "provider") words >> std::quoted(provider);
    if (word != "version" || !('/' + provider).ends_with('/' + tfpp::detail::in_lowercase(source)))
      continue;
    std::string found;
    words >> word >> std::quoted(found);
    versions.insert(found);
  }
  return versions;
}

/// Returns the version that a lock file has for `source`, or nothing.
/// @throws CommandError if the file has two, or one that cannot be read.
inline std::string locked_version(const std::string& file, const std::string& source) {
  const std::set<std::string> versions = locked_versions(file, source);
  if (versions.size() > 1 || versions.contains(""))
    throw CommandError(joined(
        {file, " has no single version of ", source, "; restore that file, or run init -upgrade"}));
  return versions.empty() ? "" : *versions.begin();
}

/// Returns `wanted` as `SOURCE=VERSION` if the lock files have a version that its constraint
/// allows, and otherwise as it was given.
/// @throws CommandError if they have different such versions.
inline std::string pinned(const tfpp_generate::WantedProvider& wanted,
                          const std::set<std::string>& files) {
  std::string chosen = wanted.version;
  std::string chosen_by;
  for (const std::string& file : files) {
    const std::string version = locked_version(file, wanted.source);
    if (version.empty()) continue;
    const std::string fact = joined({file, " has ", wanted.source, " ", version});
    if (!wanted.version.empty() && !tfpp::detail::satisfies(version, wanted.version)) {
      print_line(std::cerr, joined({"note: ", fact, ", which is not ", wanted.version,
                                    "; generate again, and run init -upgrade there"}));
    } else if (chosen_by.empty() || chosen == version) {
      chosen = version;
      chosen_by = file;
    } else {
      throw CommandError(
          joined({fact, ", but ", chosen_by, " has ", chosen,
                  "; run init -upgrade in both roots, or copy one lock file to the other"}));
    }
  }
  return chosen.empty() ? wanted.source : joined({wanted.source, "=", chosen});
}

}  // namespace tfpp_command
