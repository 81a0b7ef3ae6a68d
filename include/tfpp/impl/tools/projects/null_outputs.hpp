// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/computed_sources.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/null_search.hpp>

#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds the outputs of a module whose configuration shows that they can be null. Terraform leaves
/// a null output out of the state, so reading it fails.
class NullOutputs {
 public:
  NullOutputs(const LoadedDirectory& directory, std::optional<Target> target) {
    const CheckedModule root = checked_module(directory, target);
    ModuleFolders folders(root);
    ComputedSourceWalk(folders).run(root);
    // Each call has its own entry, because its arguments differ.
    std::deque<std::pair<const CheckedModule*, TestedModule>> calls{{&root, {&root.merged()}}};
    for (std::size_t i = 0; i < calls.size(); ++i) {
      auto& [module, caller] = calls[i];
      for (const BlockView& call : module->merged().modules()) {
        const CheckedModule* child = folders.child_of(*module, call);
        if (child != nullptr && calls.size() <= most_calls)
          caller.add_call(call, calls.emplace_back(child, TestedModule{&child->merged()}).second);
      }
    }
    for (const BlockView& output : root.merged().outputs())
      if (NullSearch::finds_plain(output.argument("value"), output, calls.front().second))
        names_.emplace(output.label(0));
  }

  [[nodiscard]] bool contains(std::string_view output) const { return names_.contains(output); }

 private:
  static constexpr std::size_t most_calls = 1000;

  std::set<std::string, std::less<>> names_{};
};

}  // namespace tfpp::detail
