// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/addresses.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tfpp::detail {

/// What one version of a configuration says about addresses.
struct DeclaredAddresses {
  /// Every instance of a resource, a data source and a module.
  AddressTree instances{};
  /// Patterns for the blocks whose instances are unknown.
  AddressTree unknown{};
  /// The instances of modules whose files cannot be read.
  AddressTree unread{};
  /// For each resource and data source without `for_each`, by its address without keys: whether it
  /// has `count`.
  std::map<InstanceAddress, bool> is_counted{};
  std::vector<MoveStatement> moves{};
  /// Patterns for what `removed` blocks name, without and with `destroy = false`.
  AddressTree removed{};
  AddressTree forgotten{};
  /// The patterns in `forgotten`.
  std::vector<InstanceAddress> forgets{};
  /// Patterns for what `import` blocks name.
  AddressTree imported{};

  /// Returns whether Terraform may reject a move from `pattern` because that is still declared.
  [[nodiscard]] bool may_declare(const InstanceAddress& pattern) const {
    if (instances.has_within(pattern)) return true;
    for (std::size_t i = 0; i < pattern.steps.size(); ++i) {
      if (pattern.steps[i].key.empty()) continue;
      InstanceAddress other = pattern;
      other.steps[i].key = unknown_key;
      if (instances.has_within(other)) return true;
    }
    return false;
  }

  /// Returns whether it depends on unknown values or unread files that `address` is declared.
  [[nodiscard]] bool may_hold(InstanceAddress address) const {
    const bool is_unknown = has_key(address, unknown_key);
    for (InstanceAddress::Step& step : address.steps)
      if (step.key == unknown_key) step.key = any_key;
    return unknown.has_around(address) || unread.has_around(address) ||
           ((is_unknown || address.is_module()) && instances.has_within(address));
  }

  /// Returns where Terraform moves a resource by itself when `count` is added or removed.
  [[nodiscard]] std::optional<InstanceAddress> implied_move(const InstanceAddress& address) const {
    const std::string& key = address.steps.back().key;
    if (!is_first_key(key)) return std::nullopt;
    const auto found = is_counted.find(address.without_keys());
    if (found == is_counted.end() || found->second != key.empty()) return std::nullopt;
    return with_last_key(address, key.empty() ? "[0]" : "");
  }
};

}  // namespace tfpp::detail
