// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/variable_files.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>

#include <cstddef>
#include <map>
#include <sstream>
#include <string>
#include <string_view>

/// Reads the digests that release 0.4 wrote into a manifest of version 1.
namespace tfpp::detail {

/// How version 1 stores the blocks or the states of one root.
using TextTable = std::map<std::string, std::string>;

/// A key is `BLOCK`, or `BLOCK\n-var-file=FILE` for the effect of a file. The path of a file
/// outside the root starts with `/`.
inline BlockDigests migrated_blocks(const std::string& root, const TextTable& table) {
  constexpr std::string_view file_key = "\n-var-file=";
  std::map<std::string, DigestParts> parts;
  for (const auto& [key, digest] : table) {
    const std::size_t end = key.find(file_key);
    const std::string block = key.substr(0, end);
    if (end == std::string::npos) {
      parts[block].open = digest;
    } else if (const std::string file = key.substr(end + file_key.size());
               end != 0 && !file.contains(" (with ")) {
      parts[block].by_file[file.starts_with('/') ? path_from_root(root, file.substr(1)) : file] =
          digest;
    }
  }
  BlockDigests out;
  for (const auto& [block, own] : parts) out[block] = own.combined();
  return out;
}

/// A key is a file, which starts with `/` if it is outside the root. Its text has two digests for
/// each state.
inline StateDigests migrated_states(const TextTable& table) {
  StateDigests out;
  for (const auto& [file, text] : table) {
    std::istringstream words(text);
    const bool is_outside = file.starts_with('/');
    for (StateDigest one{file.substr(is_outside ? 1 : 0), is_outside};
         words >> one.location >> one.workspaces;)
      out.insert(one);
  }
  return out;
}

}  // namespace tfpp::detail
