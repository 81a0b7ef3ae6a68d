// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/subject.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/module_tree.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Which called modules a predicate looks into.
enum class Reach : std::uint8_t { no_modules, local_modules, all_modules };

/// The objects of any module are deployed, but the user writes only the calls and providers of
/// local modules. A variable or an output means that of the subject itself.
inline Reach reach_of(std::string_view block_type) {
  if (grammar::has_word("resource data ephemeral action", block_type)) return Reach::all_modules;
  return grammar::has_word("module provider", block_type) ? Reach::local_modules
                                                          : Reach::no_modules;
}

/// Names the first of several module calls, for a message.
inline std::string named_calls(const BlockIndex::Blocks& calls) {
  return text::printable(calls.front().address()) +
         (calls.size() == 1 ? "" : " and the other module calls");
}

/// The modules of a subject in which a predicate looks for blocks.
class SearchedModules {
 public:
  struct Module {
    const TestedModule* scope = nullptr;
    std::shared_ptr<const BlockIndex> index = BlockIndex::of(*scope->document);
    /// The first way to the module, as in `module.a.`. It is empty for a root.
    std::string_view prefix{};
    /// The folder of its root, as in ` in prod`, if the subject has several folders.
    std::string folder{};
    /// The number of ways to the module.
    std::uint64_t calls = 1;
  };

  /// @param reads_modules whether to read the called modules even if they are not searched
  SearchedModules(const testing::Subject& subject, Reach reach, bool reads_modules = false)
      : subject_(subject), own_{&subject.document()} {
    const bool is_held = Access::held(subject) != nullptr;
    if ((is_held || reach != Reach::no_modules || reads_modules) && trees() != nullptr) {
      for (const auto& tree : trees_->all)
        add(*tree, reach, is_held ? HeldSubject::in_folder(tree->root()) : "");
      return;
    }
    const BlockIndex& index = *modules_.emplace_back(Module{&own_}).index;
    const BlockIndex::Blocks& calls =
        reach == Reach::all_modules ? index.calls() : index.local_calls();
    if (reach == Reach::no_modules || calls.empty()) return;
    left_out_ = joined({named_calls(calls), calls.size() == 1 ? " was" : " were",
                        " left out: test the directory or the Project to cover local modules\n  "});
  }
  SearchedModules(const SearchedModules&) = delete;
  SearchedModules& operator=(const SearchedModules&) = delete;
  ~SearchedModules() = default;

  [[nodiscard]] const std::vector<Module>& all() const noexcept { return modules_; }

  /// Returns whether a root module of the subject declares what `pattern` names, and that is a
  /// single address. A module that was left out then puts no verdict about it in doubt.
  [[nodiscard]] bool declares(const ObjectPattern& pattern) const {
    if (!pattern.is_address()) return false;
    for (const Module& one : modules_)
      if (one.prefix.empty() && !BlockFinder(*one.scope->document).find_declared(pattern).empty())
        return true;
    return false;
  }

  /// Returns a line for each module within reach that the subject does not hold.
  [[nodiscard]] const std::string& left_out() const noexcept { return left_out_; }

  /// Returns all modules of a directory or project, or null for a document.
  const ModuleTrees* trees() {
    if (trees_ == nullptr && subject_.read_modules_ != nullptr)
      trees_ = subject_.read_modules_(subject_);
    return trees_.get();
  }

 private:
  void add(const ModuleTree& tree, Reach reach, const std::string& folder) {
    for (const ModuleTree::TreeNode& node : tree.nodes) {
      if (node.is_remote && reach != Reach::all_modules) continue;
      modules_.push_back(
          {.scope = &node.scope, .prefix = node.prefix, .folder = folder, .calls = node.calls});
      if (reach == Reach::no_modules) return;
    }
    if (left_out_.empty())
      left_out_ = (reach == Reach::all_modules ? tree.left_out : tree.local_left_out).lines();
  }

  const testing::Subject& subject_;
  TestedModule own_;
  std::shared_ptr<const ModuleTrees> trees_{};
  std::vector<Module> modules_{};
  std::string left_out_{};
};

}  // namespace tfpp::detail
