// SPDX-License-Identifier: BSL-1.0
// Finds the provider configurations that a module uses.
#pragma once

#include <tfpp/impl/features/check/module/module.hpp>

#include <functional>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>

namespace tfpp::detail {

/// Returns the provider configurations that a module's resources use. Takes time linear in the
/// number of blocks.
std::set<ProviderKey> used_providers(const CheckedModule& module);

/// Returns the module that a `module` block calls, or null if it is unknown.
using ChildLookup = std::function<const CheckedModule*(const BlockView& call)>;

/// Decides whether a provider configuration is used by a module or by the modules that it calls.
class ProviderUsage {
 public:
  /// @param child_of if empty, all child modules are unknown
  ProviderUsage(const CheckedModule& module, ChildLookup child_of)
      : module_(module), child_of_(std::move(child_of)) {}

  /// Returns false only if the configuration is certainly unused.
  bool is_used(const BlockView& provider);

 private:
  bool find_use(const BlockView& provider);

  /// Records the configurations that a child module is passed or inherits, and uses.
  void add_call(const BlockView& call);

  const CheckedModule& module_;
  ChildLookup child_of_;
  std::optional<std::set<ProviderKey>> used_{};
  /// The configurations that each child module uses.
  std::unordered_map<const CheckedModule*, std::set<ProviderKey>> children_{};
  std::set<ProviderKey> passed_{};
  std::set<ProviderKey> inherited_{};
  bool has_unknown_child_ = false;
  /// Caches `is_used` for each provider block.
  std::unordered_map<NodeRef, bool, NodeHash> known_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/used_providers.ipp>
#endif
