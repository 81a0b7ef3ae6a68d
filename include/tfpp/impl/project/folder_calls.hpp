// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/project/real_path.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Which folders on the disk call which as modules. Paths start at the project's folder.
class FolderCalls {
 public:
  FolderCalls(std::string top, const std::optional<Target>& target)
      : top_(std::move(top)), target_(target) {}

  [[nodiscard]] const std::optional<Target>& target() const noexcept { return target_; }

  /// Returns the same text for all paths of one folder.
  [[nodiscard]] std::string key_of(const std::string& folder) const { return below(top_, folder); }

  /// Loads a folder, and the local modules that it calls at any depth.
  const LoadedDirectory& load(const std::string& folder) {
    const std::string first = key_of(folder);
    for (std::vector<std::string> pending{first}; !pending.empty();) {
      const std::string key = std::move(pending.back());
      pending.pop_back();
      if (loaded_.contains(key)) continue;
      const LoadedDirectory& module =
          loaded_.emplace(key, load_directory(key, {.target = target_})).first->second;
      for (const BlockView& call : module->modules()) {
        const std::string_view source = text_in(call.get("source"));
        if (ModuleFolders::is_local(source) || filesystem_path(source).is_absolute())
          callers_[pending.emplace_back(below(key, source))].push_back(key);
      }
    }
    return loaded_.at(first);
  }

  /// Returns whether a loaded folder calls this one.
  [[nodiscard]] bool is_called(const std::string& folder) const {
    return callers_.contains(key_of(folder));
  }

  /// Returns the keys of the loaded folders that reach any of `modules`, with one that each
  /// reaches.
  [[nodiscard]] std::map<std::string, std::string> callers_of(
      const std::set<std::string>& modules) const {
    std::map<std::string, std::string> out;
    for (const std::string& module : modules) {
      for (std::vector<std::string> pending{key_of(module)}; !pending.empty();) {
        const auto found = callers_.find(pending.back());
        pending.pop_back();
        if (found == callers_.end()) continue;
        for (const std::string& caller : found->second)
          if (out.emplace(caller, module).second) pending.push_back(caller);
      }
    }
    return out;
  }

 private:
  static std::string below(const std::string& start, std::string_view way) {
    return PathText(real_path(filesystem_path(start) / filesystem_path(way)) / "");
  }

  std::string top_;
  std::optional<Target> target_;
  std::map<std::string, LoadedDirectory> loaded_{};
  std::map<std::string, std::vector<std::string>> callers_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
