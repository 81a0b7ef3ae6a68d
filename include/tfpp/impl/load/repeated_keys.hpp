// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/assumed_blocks.hpp>

#include <string_view>

namespace tfpp::detail {

/// Finds the arguments of one loaded block that must be nested blocks. In JSON, only a nested block
/// may repeat its key, and only a nested block can hold one that does.
class RepeatedKeyBlocks {
 public:
  explicit RepeatedKeyBlocks(BlockRef block) {
    NameNumbers seen;
    for (const ArgumentRef argument : block.items().arguments()) {
      const std::string_view name = argument.name();
      const ValueRef value = argument.value();
      if (!is_undecided(block, argument) ||
          (!means_no_blocks(value) && likeness_of(value) == BlockLikeness::impossible))
        others_.add(name);
      if (seen.contains(name) || repeats_key(value)) blocks_.add(name);
      seen.add(name);
    }
  }

  [[nodiscard]] bool contains(std::string_view name) {
    return blocks_.contains(name) && !others_.contains(name);
  }

 private:
  static bool repeats_key(ValueRef value) {
    NameNumbers keys;
    for (const MemberRef member : value.members()) {
      if (member.key.text() == comment_property) continue;
      if (keys.contains(member.key.text()) || repeats_key(member.value)) return true;
      keys.add(member.key.text());
    }
    for (const ValueRef element : value.elements())
      if (repeats_key(element)) return true;
    return false;
  }

  NameNumbers blocks_{};
  /// The names with a value that cannot be stored as blocks.
  NameNumbers others_{};
};

}  // namespace tfpp::detail
