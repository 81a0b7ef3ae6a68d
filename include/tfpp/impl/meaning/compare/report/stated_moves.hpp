// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// What the `moved` and `removed` blocks of a module say about its resources and module calls.
class StatedMoves {
 public:
  void add(const Document& file) {
    for (const BlockView& moved : file.blocks(grammar::moved_block.name)) {
      const End from = end_in(moved, "from");
      const End to = end_in(moved, "to");
      if (from.block == to.block) continue;
      if (from.is_part) moved_in_parts_.insert(from.block);
      // A resource that enters or leaves a module is no longer a block of these files.
      if (from.is_in_module == to.is_in_module) {
        targets_.emplace(from.block, to.block);
      } else if (to.is_in_module) {
        targets_.emplace(from.block, std::string());
      }
    }
    for (const BlockView& removed : file.blocks(grammar::removed_block.name))
      if (const End from = end_in(removed, "from"); !from.is_part) removed_.insert(from.block);
  }

  /// Returns where the moves lead from an address, step by step. An empty address stands for
  /// the inside of a module.
  [[nodiscard]] std::vector<std::string> path_from(const std::string& address) const {
    // Moves may form a cycle.
    constexpr std::size_t most_steps = 32;
    std::vector<std::string> path{address};
    for (std::size_t at = 0; at < path.size(); ++at) {
      for (auto [next, end] = targets_.equal_range(path[at]);
           next != end && path.size() <= most_steps; ++next)
        path.push_back(next->second);
    }
    path.erase(path.begin());
    return path;
  }

  [[nodiscard]] bool has_removed_block(const std::string& address) const {
    return removed_.contains(address);
  }

  /// Returns whether a move names an instance of the block, or something inside it.
  [[nodiscard]] bool is_moved_in_parts(const std::string& address) const {
    return moved_in_parts_.contains(address);
  }

 private:
  /// The `from` or the `to` of a block.
  struct End {
    /// The address of the resource or the module call in these files.
    std::string block{};
    bool is_in_module = false;
    /// Whether it is inside that module call, or is one instance.
    bool is_part = false;
  };

  static End end_in(const BlockView& block, std::string_view argument) {
    const std::string_view text = argument_text_of(node_of(block), argument);
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(text);
    if (!parsed || parsed->steps.empty()) return {std::string(text)};
    const bool is_in_module = parsed->steps.size() > 1;
    return {parsed->steps[0].name, is_in_module, is_in_module || !parsed->steps[0].key.empty()};
  }

  std::set<std::string> moved_in_parts_{};
  std::multimap<std::string, std::string> targets_{};
  std::set<std::string> removed_{};
};

}  // namespace tfpp::detail
