// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What the `moved` and `removed` blocks of a module say about its resources and module calls.
/// Instance keys are left out, because a report is about blocks.
class StatedMoves {
 public:
  void add(const Document& file) {
    for (const BlockView& moved : file.blocks(grammar::moved_block.name)) {
      const std::string from = address_in(moved, "from");
      const std::string to = address_in(moved, "to");
      if (from != to) targets_.emplace(from, to);
    }
    for (const BlockView& removed : file.blocks(grammar::removed_block.name))
      removed_.insert(address_in(removed, "from"));
  }

  /// Returns where the moves lead from an address, step by step.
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

  /// Returns whether an address of `path_from` is inside a module call.
  static bool is_in_module(const std::string& address) {
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
    return parsed && parsed->steps.size() > 1;
  }

 private:
  static std::string address_in(const BlockView& block, std::string_view argument) {
    const std::string_view text = argument_text_of(block.node(), argument);
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(text);
    return parsed ? parsed->without_keys().text() : std::string(text);
  }

  std::multimap<std::string, std::string> targets_{};
  std::set<std::string> removed_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
