// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// What the `moved` and `removed` blocks of a module say about its resources and module calls.
class StatedMoves {
 public:
  using Move = ReportSection::Move;

  void add(const Document& file) {
    for (const BlockView& moved : file.blocks(grammar::moved_block.name)) {
      const End from = end_in(moved, "from");
      moves_.emplace(from.block, Statement{from, end_in(moved, "to")});
    }
    for (const BlockView& removed : file.blocks(grammar::removed_block.name)) {
      const End from = end_in(removed, "from");
      const bool destroys =
          removed.static_block("lifecycle").argument("destroy").try_as<bool>().value_or(true);
      if (!from.is_part()) removed_.emplace(from.block, destroys ? Move::destroyed : Move::removed);
    }
  }

  /// Returns the blocks to which the moves lead from a block, step by step.
  /// @param with_parts Whether moves of its instances or its contents count.
  [[nodiscard]] std::vector<std::string> path_from(const std::string& address,
                                                   bool with_parts) const {
    std::vector<std::string> path{address};
    for (std::size_t at = 0; at < path.size(); ++at) {
      for (auto [next, end] = moves_.equal_range(path[at]);
           next != end && path.size() <= most_steps; ++next) {
        const auto& [from, to] = next->second;
        if (to.block == from.block || (from.is_part() && !with_parts)) continue;
        // A resource that enters or leaves a module is no longer a block of these files.
        path.push_back(from.is_in_module == to.is_in_module ? to.block : std::string());
      }
    }
    path.erase(path.begin());
    return path;
  }

  /// Says what becomes of the objects of `before` if it is renamed to `after`.
  [[nodiscard]] Move fate_of(const std::string& from, BlockRef before, const std::string& to,
                             BlockRef after) const {
    const Keys old_keys = keys_of(before);
    const auto arrives = [&](const std::string& key) {
      const End end = destination_of({from, key});
      return end.block == to && !end.is_in_module && kind_of(end.key) == keys_of(after);
    };
    // No statement names these keys, so only the moves of the whole block apply to them.
    if (arrives(old_keys == Keys::none ? "" : old_keys == Keys::numbers ? "[]" : "[\""))
      return old_keys != Keys::none || has_key(after, destination_of({from}).key)
                 ? Move::whole
                 : Move::other_keys;
    std::vector<std::string> path = path_from(from, /*with_parts=*/true);
    const bool has_move = std::ranges::count(path, to) != 0;
    if (!has_move) return removed_.contains(from) ? removed_.at(from) : Move::missing;
    path.push_back(from);
    LeanSet<std::string> blocks;
    blocks.insert_all(path);
    for (const std::string& block : blocks) {
      for (auto [next, end] = moves_.equal_range(block); next != end; ++next) {
        const End& start = next->second.from;
        if (start.is_in_module ? next->second.to.block == to
                               : kind_of(start.key) == old_keys && arrives(start.key))
          return Move::in_parts;
      }
    }
    return Move::unfit;
  }

 private:
  /// Moves may form a cycle.
  static constexpr std::size_t most_steps = 32;

  enum class Keys : std::uint8_t { none, numbers, texts };

  /// The `from` or the `to` of a block.
  struct End {
    /// The address of the resource or the module call in these files.
    std::string block{};
    std::string key{};
    bool is_in_module = false;

    /// Returns whether it is inside that module call, or is one instance.
    [[nodiscard]] bool is_part() const noexcept { return is_in_module || !key.empty(); }
  };

  struct Statement {
    End from{};
    End to{};
  };

  static End end_in(const BlockView& block, std::string_view argument) {
    const std::string_view text = argument_text_of(node_of(block), argument);
    const std::optional<InstanceAddress> parsed = InstanceAddress::parse(text);
    if (!parsed || parsed->steps.empty()) return {std::string(text)};
    return {parsed->steps[0].name, parsed->steps[0].key, parsed->steps.size() > 1};
  }

  static Keys keys_of(BlockRef block) {
    const BlockView view(block);
    if (view.argument("count").exists()) return Keys::numbers;
    return view.argument("for_each").exists() ? Keys::texts : Keys::none;
  }

  /// Returns whether the literal `count` or `for_each` of a block has a key such as `[0]`.
  static bool has_key(BlockRef block, const std::string& key) {
    if (key.empty()) return true;
    const BlockView view(block);
    const std::string inner = key.substr(1, key.size() - 2);
    if (kind_of(key) == Keys::numbers)
      return std::strtod(inner.c_str(), nullptr) <
             view.argument("count").try_as<double>().value_or(0);
    const ValueReader each = view.argument("for_each");
    return each.is_object() && each[inner.substr(1, inner.size() - 2)].exists();
  }

  static Keys kind_of(std::string_view key) noexcept {
    if (key.empty()) return Keys::none;
    return key.starts_with("[\"") ? Keys::texts : Keys::numbers;
  }

  /// If either end of a move has a key, both mean one instance. Any other move keeps the keys.
  [[nodiscard]] End destination_of(End instance) const {
    for (std::size_t step = 0; step < most_steps && !instance.is_in_module; ++step) {
      std::optional<End> next;
      for (auto [at, end] = moves_.equal_range(instance.block); at != end; ++at) {
        const auto& [from, to] = at->second;
        if (from.is_in_module) continue;
        if (from.key.empty() && to.key.empty()) {
          if (!next) next = {to.block, instance.key, to.is_in_module};
        } else if (from.key == instance.key) {
          next = to;
          break;
        }
      }
      if (!next) break;
      instance = *next;
    }
    return instance;
  }

  /// By the block at which they start.
  LeanMultimap<std::string, Statement> moves_{};
  LeanMap<std::string, Move> removed_{};
};

}  // namespace tfpp::detail
