// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/typed/argument.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

/// The parameter type of generated setters for nested blocks.
///
///     Data& store(Blocks<names::store, Store, single> value);  // a generated setter
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Nested blocks of one type on their way into a body.
class PendingBlocks {
 public:
  /// Adds the blocks. A single block takes the place of its predecessor.
  void store_in(BodyStore& block) const {
    change_provider_body(block, type_, where_, [this](BodyStore& body) {
      if ((flags_ & typed::single) != 0 && find_provided(body, type_) != nullptr) {
        replace_in(body);
      } else {
        add_to(body);
      }
    });
  }

  /// Gives a single block its label.
  void set_key(std::string_view key) { key_ = key; }

 protected:
  PendingBlocks(const char* type, unsigned flags, typed::Location where)
      : type_(type), flags_(flags), where_(where) {}

  void take(const BodyStore& body) { blocks_.add_block(type_, {}, body, where_); }
  void take(std::string_view key, const BodyStore& body) {
    blocks_.add_block(type_, {&key, 1}, body, where_);
  }

  /// Adds a `dynamic` block whose content is `content(iterator)`.
  template <class F>
  void take_dynamic(const Value& for_each, std::string_view iterator, const F& content) {
    Dynamic dynamic(type_, where_);
    dynamic.for_each(for_each, where_);
    if (!iterator.empty()) dynamic.iterator(iterator);
    dynamic.content(
        [&](Body& body, const Iterator& each) {
          if (has_key()) dynamic.labels(List{each.key}, where_);
          body = content(each);
        },
        where_);
    blocks_.add_block(dynamic);
  }

  void check_not_empty() const {
    if ((flags_ & typed::required) != 0 && blocks_.tape().empty())
      fail({type_, " (", to_text(where_),
            "): at least one block is required, but the range is empty"});
  }

 private:
  [[nodiscard]] bool has_key() const noexcept { return (flags_ & typed::labeled) != 0; }

  void add_to(BodyStore& body) const {
    const char* end = blocks_.tape().at(blocks_.tape().size());
    for (const char* item = blocks_.tape().data(); item != end; item = after_item(item)) {
      const BodyStore block = BodyStore::copy_of(item, after_item(item));
      if (has_key() && read_node(item).aux == 0) {
        body.add_block(type_, {&key_, 1}, block, where_);
      } else {
        body.add_block(block);
      }
    }
  }

  [[nodiscard]] bool replaces(const char* item) const {
    if (!has_key()) return provides(item, type_);
    return is_block_of(item, type_) && read_node(item).aux == 1 && first_label_of(item) == key_;
  }

  void replace_in(BodyStore& body) const {
    // A document that was loaded without schemas stores a map of blocks as an object.
    if (const char* map = body.find_value(type_);
        has_key() && map != nullptr && read_node(map).tag == Tag::object) {
      const char* block = blocks_.tape().data();
      const BodyObject entry{block + read_head(block).items, after_item(block)};
      return body.set(type_, Object(Stored{map}).set(key_, entry), where_);
    }
    BodyStore added(body.row());
    add_to(added);
    Tape tape;
    tape.append(body.tape().data(), body.items());
    bool is_placed = false;
    const char* end = body.tape().at(body.tape().size());
    for (const char* item = body.tape().at(body.items()); item != end; item = after_item(item)) {
      if (!replaces(item)) {
        tape.append(item, static_cast<std::size_t>(after_item(item) - item));
      } else if (!std::exchange(is_placed, true)) {
        tape.append(added.tape().data(), added.tape().size());
      }
    }
    if (!is_placed) return add_to(body);
    body = body.with_items_of(tape);
  }

  std::string_view type_;
  unsigned flags_;
  typed::Location where_;
  BodyStore blocks_{};
  std::string_view key_{};
};

}  // namespace detail

namespace typed {

/// Nested blocks of the type `Name`. It accepts their generated class `C`, a function that fills a
/// `C&`, an optional, a range or braced list, a map if the blocks have keys, and `dynamic_blocks`.
template <const char* Name, class C, unsigned Flags = 0>
class Blocks : public detail::PendingBlocks {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  template <class V>
  Blocks(const V& blocks, Location where = Location::current())
      : PendingBlocks(Name, Flags, where) {
    take_blocks(blocks, where);
  }
  Blocks(std::initializer_list<C> blocks, Location where = Location::current())
      : PendingBlocks(Name, Flags, where) {
    take_blocks(blocks, where);
  }
  /// Handles `{}`, which is also how C++ initializes an omitted member of a `Required` struct.
  Blocks(Location where = Location::current()) : PendingBlocks(Name, Flags, where) {
    if constexpr (has(required)) {
      missing<Name>();
    } else {
      take_blocks(C(), where);
    }
  }
  // NOLINTEND(google-explicit-constructor)

 private:
  static constexpr bool has(Flag flag) { return (Flags & flag) != 0; }

  template <class V>
  void take_blocks(const V& blocks, Location where) {
    if constexpr (std::derived_from<V, C>) {
      if constexpr (has(labeled) && !has(single)) needs_key<Name>();
      take(blocks);
    } else if constexpr (std::invocable<const V&, C&>) {
      take_blocks(detail::filled<Name, C>(where, blocks), where);
    } else if constexpr (detail::is_dynamic_blocks<V>) {
      if constexpr (has(labeled) && has(single)) too_many<Name>();
      take_dynamic(blocks.for_each, blocks.iterator, [&](const Iterator& each) -> Body {
        return detail::filled<Name, C>(where, blocks.fill, each);
      });
    } else if constexpr (detail::MayBeAbsent<V>) {
      if constexpr (has(required)) not_nullable<Name>();
      if constexpr (detail::OptionalLike<V>) {
        if (blocks.has_value()) take_blocks(*blocks, where);
      }
    } else if constexpr (detail::Range<V>) {
      if constexpr (has(single)) too_many<Name>();
      take_range(blocks, where);
    } else {
      not_a_block<Name, C, V>();
    }
  }

  template <class R>
  void take_range(const R& range, Location where) {
    // A view such as `std::views::filter` cannot be iterated when const.
    std::conditional_t<detail::ChangingRange<R>, R, const R&> blocks = range;
    for (const auto& block : blocks) {
      if constexpr (has(labeled) && detail::KeyedRange<R>) {
        if constexpr (!std::derived_from<detail::MappedOf<R>, C> || detail::Hashed<R>)
          not_a_block<Name, C, R>();
        take(block.first, block.second);
      } else {
        take_blocks(block, where);
      }
    }
    check_not_empty();
  }
};

/// Stores `blocks` in `owner` and returns `owner`. Implements a setter.
template <class Owner>
Owner& store(Owner& owner, const detail::PendingBlocks& blocks) {
  blocks.store_in(owner.untyped());
  return owner;
}

}  // namespace typed
}  // namespace v1
}  // namespace tfpp
