// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/features/testing/name_index.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns whether the source of a module call is a local path, or is not a plain string.
inline bool may_call_local_module(const BlockView& call) {
  return is_local_source(call.argument("source").try_as<std::string>().value_or("./"));
}

/// What predicates need to know about a whole document, so that one about a single address need not
/// read the rest.
class BlockIndex {
 public:
  using Blocks = std::vector<BlockView>;

  /// Returns the index that the document keeps until it changes.
  static std::shared_ptr<const BlockIndex> of(const Document& document) {
    Stamp stamp;
    stamp.add(document);
    return recall<BlockIndex>(DocumentAccess::memo(document), std::move(stamp), document);
  }

  explicit BlockIndex(const Document& document) {
    for (const BlockView& block : document.blocks()) {
      add(block);
      if (block.row() != grammar::check_block) continue;
      for (const BlockView& nested : block.blocks())
        if (nested.row() == grammar::scoped_data_block) add(nested);
    }
  }

  [[nodiscard]] const Blocks& calls() const noexcept { return calls_; }
  /// Returns the `calls` for which `may_call_local_module` is true.
  [[nodiscard]] const Blocks& local_calls() const noexcept { return local_calls_; }
  /// Returns a local value, or an absent reader. Unlike `Document::local`, it scans no block.
  [[nodiscard]] const ValueReader& local(std::string_view name) const { return in(locals_, name); }
  /// Returns the names of the resources, the data sources or the like.
  [[nodiscard]] const NameIndex& names(std::string_view block_type) const {
    return in(names_, block_type);
  }

  /// Returns the place for the secrets of a subject that starts with this document.
  [[nodiscard]] const Memo& secrets() const noexcept { return secrets_; }

 private:
  template <class T>
  using Map = std::map<std::string, T, std::less<>>;

  void add(const BlockView& block) {
    const std::vector<std::string_view> labels = names_of(node_of(block));
    NameIndex& names = names_[std::string(block.type())];
    if (block.label_count() == 1) names.add({}, labels[0]);
    if (labels.size() == 2 && !labels[1].empty()) names.add(labels[0], labels[1]);
    if (block.row() == grammar::locals_block)
      for (const ArgumentView& local : block.arguments()) locals_.emplace(local.name, local.value);
    if (block.row() != grammar::module_block) return;
    calls_.push_back(block);
    if (may_call_local_module(block)) local_calls_.push_back(block);
  }

  template <class T>
  static const T& in(const Map<T>& map, std::string_view key) {
    const auto found = map.find(key);
    return found == map.end() ? lasting_empty<T>() : found->second;
  }

  Blocks calls_{};
  Blocks local_calls_{};
  Map<ValueReader> locals_{};
  Map<NameIndex> names_{};
  Memo secrets_{};
};

}  // namespace tfpp::detail
