// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/computed_sources.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/static_scope.hpp>

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// The local and installed modules that a module calls.
class ChildModules {
 public:
  /// A call has one entry for each value of its source.
  struct Call {
    BlockView block;
    std::string path;
    /// Null if the directory does not exist.
    const ModuleFolder* folder;
    /// Null if the directory does not exist or the module has errors.
    const CheckedModule* child;
    bool is_unique;
    bool depends_on_caller;
  };

  /// A source that leads to no directory: a local one that does not exist, or a computed remote
  /// one.
  struct Unresolved {
    BlockView call{};
    std::string text{};
    /// Empty unless the source is local.
    std::string path{};
    /// Whether the command line can give the source another value.
    bool may_differ = false;
  };

  /// A call of a remote module that cannot be followed.
  struct Uninstalled {
    BlockView call{};
    /// A clause that can follow "because".
    std::string reason{};
  };

  /// @param folders the cache that loads the child modules
  ChildModules(const CheckedModule& module, const Overrides& overrides, ModuleFolders& folders)
      : module_(module), overrides_(overrides), folders_(folders) {
    for (const CheckedFile& file : module.files(FileKind::configuration)) {
      if (file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) {
        if (block.row() == grammar::module_block) find_child(block);
      }
    }
  }

  [[nodiscard]] const std::vector<Call>& calls() const noexcept { return calls_; }
  [[nodiscard]] const std::vector<Unresolved>& unresolved() const noexcept { return unresolved_; }
  /// Returns the calls whose source is unknown and may be local.
  [[nodiscard]] const std::vector<BlockView>& unknown() const noexcept { return unknown_; }
  [[nodiscard]] const std::vector<Uninstalled>& uninstalled() const noexcept {
    return uninstalled_;
  }

  /// Returns the entries of the first call with this name.
  [[nodiscard]] std::span<const Call> calls_named(std::string_view name) const {
    const auto found = call_indexes_.find(std::string(name));
    if (found == call_indexes_.end()) return {};
    const std::size_t first = found->second;
    std::size_t end = first;
    while (end < calls_.size() && is_same_block(calls_[end].block, calls_[first].block)) ++end;
    return {&calls_[first], end - first};
  }

  /// Returns the module that the named call loads, or null if it is unknown.
  [[nodiscard]] const CheckedModule* called(std::string_view call) const {
    const auto found = call_indexes_.find(std::string(call));
    if (found == call_indexes_.end() || !calls_[found->second].is_unique) return nullptr;
    return calls_[found->second].child;
  }

  [[nodiscard]] bool has_calls() const noexcept { return !calls_.empty(); }

  /// Calls `found(call, module)` for each call whose module loaded without errors.
  template <class Found>
  void for_each_readable_call(const Found& found) const {
    for (const Call& call : calls_) {
      if (call.child != nullptr && call.is_unique) found(call.block, *call.child);
    }
  }

  /// Returns `called` as a function of a `module` block. It refers to this object.
  [[nodiscard]] ChildLookup lookup() const {
    return [this](const BlockView& call) { return called(call.label(0)); };
  }

 private:
  ComputedSource values_of(const BlockView& block, const ValueReader& source) {
    if (const ComputedSource* known = folders_.computed_source(module_, block)) return *known;
    if (!constants_) constants_ = std::make_unique<StaticScope>(module_, overrides_, false);
    ComputedSource values;
    values.add(constants_->text_of_value(source), false);
    return values;
  }

  void find_child(const BlockView& block) {
    if (module_.folder().empty())
      return uninstalled_.push_back({block, "the configuration has no directory"});
    const ValueReader source = overrides_.get(block, "source");
    if (!is_computed_source(module_, source)) {
      if (is_written_string(source)) add_call(block, text_in(source), nullptr);
      return;
    }
    const ComputedSource values = values_of(block, source);
    for (const std::string& text : values.texts) add_call(block, text, &values);
    if (!values.has_unknown) return;
    const std::string start = literal_start_of(source);
    if (start.empty() || start.starts_with('.')) {
      unknown_.push_back(block);
    } else {
      uninstalled_.push_back({block,
                              "its source depends on a variable without a known value. Give it one "
                              "in terraform.tfvars"});
    }
  }

  /// @param computed null for a source that is written out
  void add_call(const BlockView& block, std::string_view text, const ComputedSource* computed) {
    const bool is_computed = computed != nullptr;
    const bool may_differ = is_computed && computed->may_differ;
    const CalledFolder& found = folders_.locate(module_, block, text);
    if (!found.reason.empty()) uninstalled_.push_back({block, found.reason});
    if (found.path.empty()) {
      if (is_computed) unresolved_.push_back({block, std::string(text), {}, may_differ});
      return;
    }
    const ModuleFolder* folder = found.folder;
    if (folder == nullptr)
      unresolved_.push_back({block, std::string(text), found.path, may_differ});
    call_indexes_.emplace(block.label(0), calls_.size());
    calls_.push_back({block, found.path, folder, folder == nullptr ? nullptr : folder->module(),
                      !is_computed || computed->is_unique(),
                      is_computed && computed->depends_on_caller});
  }

  const CheckedModule& module_;
  const Overrides& overrides_;
  ModuleFolders& folders_;
  /// Created for the first computed source that `folders_` does not know.
  std::unique_ptr<StaticScope> constants_{};
  std::vector<Call> calls_{};
  /// The index of the first entry in `calls_`, by call name.
  std::unordered_map<std::string, std::size_t> call_indexes_{};
  std::vector<Unresolved> unresolved_{};
  std::vector<BlockView> unknown_{};
  std::vector<Uninstalled> uninstalled_{};
};

}  // namespace tfpp::detail
