// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/null_search.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>
#include <tfpp/impl/features/testing/subject_secrets.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The module calls that were not followed, and why.
class LeftOutCalls {
 public:
  void add(std::string_view line) {
    if (count_++ < most_shown) lines_.append(line).append("\n  ");
  }
  /// Returns an empty string if there are none. Otherwise it ends with the start of a new line.
  [[nodiscard]] std::string lines() const {
    if (count_ <= most_shown) return lines_;
    return joined({lines_, "and ", std::to_string(count_ - most_shown), " more\n  "});
  }

 private:
  static constexpr std::size_t most_shown = 10;

  std::string lines_{};
  std::size_t count_ = 0;
};

/// The local and installed modules that a directory calls, at any depth. Each is read and searched
/// once, however often it is called.
struct ModuleTree {
  struct TreeNode {
    const LoadedDirectory* directory = nullptr;
    TestedModule scope{&directory->partial()};
    /// The first way to the module: `module.a.module.b.`
    std::string prefix{};
    /// The same, as the keys of installed modules start: `a.b.`
    std::string key{};
    /// Whether it is part of the project under test, and not on the disk.
    bool is_held = false;
    /// Whether it is an installed module, or a part of one.
    bool is_remote = false;
    /// The number of ways to the module.
    std::uint64_t calls = 0;
    /// One element for each `module` block that was followed.
    std::vector<TreeNode*> children{};
    bool is_finished = false;
  };

  [[nodiscard]] const LoadedDirectory& root() const noexcept { return *nodes.front().directory; }

  /// The root comes first.
  std::deque<TreeNode> nodes{};
  LeftOutCalls left_out{};
  /// Those of `left_out` that are neither remote nor in a remote module.
  LeftOutCalls local_left_out{};
};

/// The modules of each folder under test. module_reader.hpp defines the constructors, so that a
/// test of documents need not compile them.
struct ModuleTrees {
  explicit ModuleTrees(const LoadedDirectory& directory);
  explicit ModuleTrees(const HeldSubject& held);

  std::vector<std::shared_ptr<const ModuleTree>> all{};
  /// Starts a search for the template files that put their variables into secrets.
  std::function<SourcesByPath()> templates{};
};

}  // namespace tfpp::detail
