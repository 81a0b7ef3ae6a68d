// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/history.hpp>
#include <tfpp/impl/tools/projects/save/moved_file.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// What the manifests of two branches say together, read from the text of their merge conflict.
///
/// Git has already dropped the entries that one branch alone has removed, and whose loss that
/// branch has accepted. What remains on either side of a conflict may be in a state.
struct MergeRecord {
  explicit MergeRecord(std::string_view conflict) {
    // Git may leave an entry twice, or without its comma, so this reads lines.
    for (const char sign : {'<', '='}) {
      const std::string side = side_of_conflict(conflict, sign);
      std::string table;
      std::string root;
      for (const std::string_view line : text::lines_of(side)) {
        const std::size_t depth = line.find_first_not_of(' ') / 2;
        const std::string_view entry = line.substr(0, line.find_last_not_of(",\r\n") + 1);
        if (depth > 3 || (depth > 1 && table != "blocks" && table != "deleted")) continue;
        Diagnostics problems;
        const std::string_view end = entry.ends_with('{')   ? "}}"
                                     : entry.ends_with('[') ? "]}"
                                                            : "}";
        const JsonValue json = parse_json_object(joined({"{", entry, end}), "", problems);
        for (const ObjectMember& member : json.members()) {
          if (depth < 3) (depth == 1 ? table : root) = member.name;
          if (depth == 3) add(root, std::string(member.name), member.value);
        }
      }
    }
  }

  ByRoot<BlockDigests> blocks{};
  ByRoot<Deletions> deleted{};

 private:
  void add(const std::string& root, const std::string& address, const ValueReader& value) {
    if (!value.is_string()) {
      deleted[root].emplace(address, value.try_as<unsigned>().value_or(0));
      return;
    }
    const BlockDigest digest{value.as_string()};
    BlockDigest& known = blocks[root].try_emplace(address, digest).first->second;
    if (known == digest) return;
    std::string both = "merged";
    for (const BlockDigest& side : {known, digest})
      for (const std::string& instance : side.instances()) (both += ' ') += instance;
    known.digest = both;
  }
};

}  // namespace tfpp::detail
