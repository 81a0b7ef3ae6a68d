// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/static_scope.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace tfpp::detail {

/// Evaluates the computed sources of a configuration as `init` does: from the root module down,
/// once for each way in which a module is called. Linear in the size of the modules.
class ComputedSourceWalk {
 public:
  /// The deepest nesting of calls that is followed.
  static constexpr std::size_t max_depth = 32;
  /// How often one module is evaluated.
  static constexpr std::size_t max_visits = 1000;

  explicit ComputedSourceWalk(ModuleFolders& folders) : folders_(folders) {}

  /// Loads the modules below `root`, and records the results in the `ModuleFolders`.
  void run(const CheckedModule& root);

 private:
  /// Keeps the work for a module that is called many times small.
  static constexpr std::size_t steps_of_later_visit = 1U << 14U;

  struct Node {
    /// The modules that call this one with a literal source.
    std::vector<const CheckedModule*> callers{};
    /// Whether it, or a module below it, has a computed source.
    bool leads_to_computed = false;
    std::size_t visits = 0;
    std::optional<Overrides> overrides{};
  };

  const Overrides& overrides_of(const CheckedModule& module);

  /// Adds a module, and those that it reaches through literal sources, to `nodes_`.
  void explore(const CheckedModule& first);

  void visit(const CheckedModule& module, StaticScope& scope, std::size_t depth);

  const CheckedModule* called(const CheckedModule& module, const BlockView& call,
                              StaticScope& scope);

  /// The sources in and below a module that a limit has cut off may have further values.
  void give_up();

  ModuleFolders& folders_;
  const StaticScope* root_ = nullptr;
  std::unordered_map<const CheckedModule*, Node> nodes_{};
  std::unordered_set<const CheckedModule*> skipped_{};
};

/// Returns the literal text with which a computed source begins, which may be empty.
std::string literal_start_of(const ValueReader& source);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/computed_sources.ipp>
#endif
