// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/value_sink.hpp>
#include <tfpp/impl/base/opaque.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

class BodyStorage;
class Items;
class StoredValue;
class ValueRef;

/// The functions that handle comments on values and arguments. Other code reaches them only through
/// a comment, so a program without such comments does not compile them. An `Opaque` here is empty,
/// or holds `ValueComments`.
struct CommentCode {
  /// Adds a comment on the node at the offset `node`, when the tape has reached the offset `at`.
  void (*record)(Opaque& comments, const ItemComment& comment, std::size_t node, std::size_t at);
  /// Adds the comments of a member or element that has been stored at the offset `at` of `value`.
  /// @param before the earlier value, or a null cursor if the part is a new last one
  void (*take_part)(Opaque& comments, ValueRef before, ValueRef value, const Opaque& added,
                    std::size_t at, std::size_t offset_of_value);
  /// Emits a value with its comments.
  void (*send)(ValueSink& sink, const StoredValue& value);
  /// Emits the first argument of `items` with its comments.
  void (*send_argument)(ValueSink& sink, Items items);
  /// Emits those comments among `items` that are on the block itself, or else those that stand
  /// alone.
  void (*send_own)(ValueSink& sink, Items items, CommentPlace place, bool is_on_block);
  /// Prints a value in native syntax with the comments inside it.
  void (*print)(text::ShortText& out, const ValueView& value);
  /// Prints the argument of a call on its own line, with all its comments, and followed by `end`.
  void (*print_argument)(text::ShortText& out, const ValueView& value, std::string_view end);
  /// Gives the argument `name` the comments of `part` in `value`, from which it was just set.
  void (*place)(BodyStorage& body, std::string_view name, const StoredValue& value, ValueRef part);
  /// Gives the uncommitted argument at the offset `at` the comments of its `value`, and returns its
  /// new offset. Unlike `place`, this does not take longer in a larger body.
  std::size_t (*place_on_new)(BodyStorage& body, std::size_t at, const StoredValue& value);
  /// Gives `body` the comments on `object` in `value`, from which it was just filled.
  void (*place_on_body)(BodyStorage& body, const StoredValue& value, ValueRef object);
  /// Does what `BodyStorage::move_last_to` does, and lets the comments follow their items.
  void (*replace)(BodyStorage& body, std::size_t existing, std::size_t last);
};

}  // namespace tfpp::detail
