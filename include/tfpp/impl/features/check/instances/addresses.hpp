// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The key that turns an address into a pattern for all instances.
inline constexpr std::string_view any_key = InstanceAddress::computed_key;
/// The keys of the address that stands for a block whose instances are unknown, or that has none.
inline constexpr std::string_view unknown_key = "[*]";
inline constexpr std::string_view absent_key = "[]";

inline bool has_key(const InstanceAddress& address, std::string_view key) {
  return std::ranges::any_of(address.steps,
                             [&](const InstanceAddress::Step& step) { return step.key == key; });
}

/// Returns whether a key is that of a single block, or of the first instance of `count`.
inline bool is_first_key(std::string_view key) { return key.empty() || key == "[0]"; }

/// Returns an address without its keys, which may be `unknown_key`.
inline std::string block_address_of(std::string address) {
  for (std::size_t at = 0; (at = address.find(unknown_key, at)) != std::string::npos;)
    address.erase(at, unknown_key.size());
  const std::optional<InstanceAddress> parsed = InstanceAddress::parse(address);
  return parsed ? parsed->without_keys().text() : address;
}

/// Returns the first `size` steps.
inline InstanceAddress prefix_of(const InstanceAddress& address, std::size_t size) {
  return {{address.steps.begin(), address.steps.begin() + static_cast<std::ptrdiff_t>(size)}};
}

/// Returns the steps after the first `size`.
inline InstanceAddress suffix_of(const InstanceAddress& address, std::size_t size) {
  return {{address.steps.begin() + static_cast<std::ptrdiff_t>(size), address.steps.end()}};
}

/// Returns the address that `inner` has in the module instance `module`.
inline InstanceAddress address_in(InstanceAddress module, const InstanceAddress& inner) {
  module.steps.insert(module.steps.end(), inner.steps.begin(), inner.steps.end());
  return module;
}

inline InstanceAddress with_last_key(InstanceAddress address, std::string_view key) {
  address.steps.back().key = key;
  return address;
}

/// Returns the pattern for all instances, in all instances of the modules.
inline InstanceAddress with_any_keys(InstanceAddress address) {
  for (InstanceAddress::Step& step : address.steps) step.key = any_key;
  return address;
}

/// Returns whether `inner` can be `outer` or something in it. Either may be a pattern.
inline bool covers(const InstanceAddress& outer, const InstanceAddress& inner) {
  return outer.steps.size() <= inner.steps.size() &&
         std::equal(outer.steps.begin(), outer.steps.end(), inner.steps.begin(),
                    [](const InstanceAddress::Step& a, const InstanceAddress::Step& b) {
                      return a.name == b.name &&
                             (a.key == b.key || a.key == any_key || b.key == any_key);
                    });
}

/// Finds numbered entries by address or pattern. A search takes logarithmic time for each step,
/// plus the number of instances that an `any_key` in it matches.
class AddressTree {
 public:
  void add(const InstanceAddress& address, std::size_t entry = 0) {
    std::size_t node = 0;
    for (const InstanceAddress::Step& step : address.steps) {
      const auto [child, is_new] = nodes_[node].children.try_emplace(step, nodes_.size());
      if (is_new) nodes_.emplace_back();
      node = child->second;
    }
    nodes_[node].entries.push_back(entry);
  }

  /// Calls `visit(entry)` for the entries that cover `address`.
  template <class Visit>
  void for_each_around(const InstanceAddress& address, const Visit& visit) const {
    search(0, address, 0, [&](const Node& node, bool /*is_last*/) {
      for (const std::size_t entry : node.entries) visit(entry);
      return false;
    });
  }

  /// Calls `visit(entry)` for the entries that `address` covers.
  template <class Visit>
  void for_each_within(const InstanceAddress& address, const Visit& visit) const {
    search(0, address, 0, [&](const Node& node, bool is_last) {
      if (is_last) visit_all(node, visit);
      return false;
    });
  }

  [[nodiscard]] bool has_around(const InstanceAddress& address) const {
    return search(0, address, 0, [](const Node& node, bool) { return !node.entries.empty(); });
  }
  [[nodiscard]] bool has_within(const InstanceAddress& address) const {
    return search(0, address, 0, [](const Node&, bool is_last) { return is_last; });
  }

 private:
  struct Node {
    std::map<InstanceAddress::Step, std::size_t> children{};
    std::vector<std::size_t> entries{};
  };

  /// Calls `found(node, is_last)` along the matching paths, until it returns true.
  template <class Found>
  // NOLINTNEXTLINE(modernize-use-nodiscard): a visitor that never stops has no use for the result.
  bool search(std::size_t at, const InstanceAddress& address, std::size_t depth,
              const Found& found) const {
    if (found(nodes_[at], depth == address.steps.size())) return true;
    const auto& children = nodes_[at].children;
    if (depth == address.steps.size() || children.empty()) return false;
    const InstanceAddress::Step& step = address.steps[depth];
    if (step.key == any_key) {
      for (auto child = children.lower_bound({step.name});
           child != children.end() && child->first.name == step.name; ++child)
        if (search(child->second, address, depth + 1, found)) return true;
      return false;
    }
    const auto follows = [&](const InstanceAddress::Step& next) {
      const auto child = children.find(next);
      return child != children.end() && search(child->second, address, depth + 1, found);
    };
    return follows(step) || follows({step.name, std::string(any_key)});
  }

  template <class Visit>
  void visit_all(const Node& node, const Visit& visit) const {
    for (const std::size_t entry : node.entries) visit(entry);
    for (const auto& child : node.children) visit_all(nodes_[child.second], visit);
  }

  std::deque<Node> nodes_ = std::deque<Node>(1);
};

/// A `moved` block, with its addresses as patterns that start at the root module.
struct MoveStatement {
  InstanceAddress from{};
  InstanceAddress to{};
  /// The number of leading steps that name the module that has the block.
  std::size_t depth = 0;

  /// Interprets the addresses of a block in the module with the pattern `module`. Without a key on
  /// either side, the block moves all instances.
  static MoveStatement written(InstanceAddress source, InstanceAddress target,
                               const InstanceAddress& module = {}) {
    const bool is_for_all = source.steps.back().key.empty() && target.steps.back().key.empty();
    for (InstanceAddress* end : {&source, &target}) {
      if (is_for_all) end->steps.back().key = any_key;
      end->steps.insert(end->steps.begin(), module.steps.begin(), module.steps.end());
    }
    return {std::move(source), std::move(target), module.steps.size()};
  }

  /// Returns an address as it is written in a block.
  static std::string text_of_end(InstanceAddress end) {
    for (InstanceAddress::Step& step : end.steps)
      if (step.key == any_key) step.key.clear();
    return end.text();
  }

  /// Returns whether it moves all instances of a resource or a module call.
  [[nodiscard]] bool is_whole() const { return from.steps.back().key == any_key; }

  /// @pre `covers(from, address)`
  [[nodiscard]] InstanceAddress applied(const InstanceAddress& address) const {
    return replaced(address, from, to);
  }
  /// @pre `covers(to, address)`
  [[nodiscard]] InstanceAddress undone(const InstanceAddress& address) const {
    return replaced(address, to, from);
  }

  friend auto operator<=>(const MoveStatement&, const MoveStatement&) = default;

 private:
  [[nodiscard]] InstanceAddress replaced(const InstanceAddress& address, const InstanceAddress& old,
                                         InstanceAddress out) const {
    std::copy_n(address.steps.begin(), depth, out.steps.begin());
    if (is_whole()) out.steps.back().key = address.steps[old.steps.size() - 1].key;
    return address_in(std::move(out), suffix_of(address, old.steps.size()));
  }
};

}  // namespace tfpp::detail
