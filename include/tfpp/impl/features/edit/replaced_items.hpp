// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/features/edit/spread_settings.hpp>

#include <algorithm>
#include <map>
#include <string>

namespace tfpp::detail {

/// Puts the items of a `terraform` or `locals` block in the places of their namesakes in other such
/// blocks, for `add_or_replace`. The entries of `required_providers` are replaced one by one.
class ReplacedItems {
 public:
  explicit ReplacedItems(Items given) : given_(given) {
    for (Items rest = given; !rest.empty();) {
      const CommentedItem next = take_item(rest);
      if (!next.item.as_comment()) by_setting_.emplace(setting_of(next.item), Given{next});
    }
  }

  /// Returns whether any of `old` is to be replaced.
  [[nodiscard]] bool affects(Items old) const {
    return std::ranges::any_of(old, [&](ItemRef item) {
      return !item.as_comment() && by_setting_.contains(setting_of(item));
    });
  }

  /// Appends `old` with its replacements. An item whose replacement has a place already is dropped.
  /// @param is_last whether the given items that have replaced nothing follow
  void append(Tape& out, Items old, bool is_last) {
    for (Items rest = old; !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const auto found =
          next.item.as_comment() ? by_setting_.end() : by_setting_.find(setting_of(next.item));
      if (found == by_setting_.end()) {
        out.append(next.items);
      } else if (!exchange_value(found->second.is_placed, true)) {
        append_replacement(out, next, found->second.item);
      }
    }
    for (Items rest = is_last ? given_ : Items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const CommentRef comment = next.item.as_comment();
      if (comment ? !has_comment(old, comment) : !by_setting_.at(setting_of(next.item)).is_placed)
        out.append(next.items);
    }
  }

 private:
  struct Given {
    CommentedItem item;
    bool is_placed = false;
  };

  static bool has_comment(Items items, CommentRef comment) {
    return std::ranges::any_of(items, [&](ItemRef item) {
      const CommentRef other = item.as_comment();
      if (!other || other.value() || comment.value()) return item.is_copy_of(comment);
      return other.text() == comment.text();
    });
  }

  static void append_replacement(Tape& out, const CommentedItem& old, const CommentedItem& given) {
    if (is_block_of(old.item, grammar::required_providers_block.name)) {
      TapeBuilder builder(out);
      const std::size_t at = builder.open_like(old.item.as_block());
      ReplacedItems(given.item.as_block().items()).append(out, old.item.as_block().items(), true);
      builder.close_block(at);
      return;
    }
    if (given.items.front() != given.item || !given.items.after(given.item).empty())
      return out.append(given.items);
    // As with `set`, an argument keeps the comments above it and after it.
    for (const ItemRef item : old.items) {
      if (item == old.item) out.append(given.item);
      if (is_comment_on(item, Attachment::next_argument) ||
          is_comment_on(item, Attachment::previous_argument))
        out.append(item);
    }
  }

  Items given_;
  std::map<std::string, Given> by_setting_{};
};

}  // namespace tfpp::detail
