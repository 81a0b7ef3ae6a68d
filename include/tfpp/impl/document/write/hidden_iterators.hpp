// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Finds the `dynamic` blocks in one block whose iterator hides one that the program has as a C++
/// object: an `Iterator`, or `each`.
class HiddenIterators {
 public:
  explicit HiddenIterators(BlockRef block) : has_each_(block.items().argument("for_each")) {
    for_each_content(block.items(), [&](const GeneratedContent& one) { all_.push_back(one); });
  }

  /// Returns true if the block has no `dynamic` block.
  [[nodiscard]] bool empty() const noexcept { return all_.empty(); }

  /// Returns whether `name` means the element of the block's own `for_each`.
  [[nodiscard]] bool is_each(std::string_view name) const noexcept {
    return has_each_ && name == "each";
  }

  /// Returns the innermost `dynamic` block around `value` that has the iterator `name`, if it hides
  /// another. Values must be asked for in the order of the block.
  NodeRef hiding(ValueRef value, std::string_view name) {
    for (; next_ < all_.size() && all_[next_].generator <= value; ++next_) {
      close_before(all_[next_].generator);
      open_.push_back(all_[next_]);
    }
    close_before(value);
    NodeRef inner;
    bool hides = is_each(name);
    for (std::size_t i = open_.size(); i-- > 0;) {
      const ValueRef collection = open_[i].collection;
      if (open_[i].iterator != name || (collection && collection.contains(value))) continue;
      hides = hides || (inner && open_[i].word.is_filled_content());
      if (!inner) inner = open_[i].generator;
    }
    return hides ? inner : NodeRef();
  }

  /// Returns whether a `dynamic` block around `value` has the iterator `name`. The order of
  /// `hiding` applies.
  bool binds(ValueRef value, std::string_view name) {
    hiding(value, name);
    for (const GeneratedContent& one : open_)
      if (one.iterator == name && !(one.collection && one.collection.contains(value))) return true;
    return false;
  }

 private:
  void close_before(NodeRef node) {
    while (!open_.empty() && !open_.back().generator.contains(node)) open_.pop_back();
  }

  bool has_each_ = false;
  PlainArray<GeneratedContent> all_{};
  PlainArray<GeneratedContent> open_{};
  std::size_t next_ = 0;
};

}  // namespace tfpp::detail
