// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/features/testing/name_index.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The top-level blocks of a document and the data sources of its checks, so that a predicate about
/// one address need not read the rest.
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
      by_address_[block.address()].push_back(block);
      add(block);
      if (block.row() != grammar::check_block) continue;
      for (const BlockView& nested : block.blocks())
        if (nested.row() == grammar::scoped_data_block) add(nested);
    }
  }

  /// Returns the blocks whose type and first labels are `key`, joined by dots.
  [[nodiscard]] const Blocks& starting_with(std::string_view key) const {
    return in(by_labels_, key);
  }
  [[nodiscard]] const Blocks& at(std::string_view address) const {
    return in(by_address_, address);
  }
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
    std::string key(block.type());
    by_labels_[key].push_back(block);
    for (const std::string_view label : block.labels())
      by_labels_[key.append(".").append(label)].push_back(block);
    NameIndex& names = names_[std::string(block.type())];
    if (block.label_count() == 1) names.add({}, block.label(0));
    if (block.label_count() == 2) names.add(block.label(0), block.label(1));
    if (block.row() == grammar::provider_block && !alias_of(node_of(block)).empty())
      names.add(block.label(0), alias_of(node_of(block)));
  }

  template <class T>
  static const T& in(const Map<T>& map, std::string_view key) {
    const auto found = map.find(key);
    return found == map.end() ? lasting_empty<T>() : found->second;
  }

  Map<Blocks> by_labels_{};
  Map<Blocks> by_address_{};
  Map<NameIndex> names_{};
  Memo secrets_{};
};

}  // namespace tfpp::detail
