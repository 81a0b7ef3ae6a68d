// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/typed/argument.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <concepts>
#include <initializer_list>
#include <string_view>
#include <type_traits>

/// The parameter type of generated setters for nested blocks.
///
///     Data& store(Blocks<names::store, Store, single> value);  // a generated setter
namespace tfpp {
namespace detail {

/// Nested blocks of one type on their way into a body.
class PendingBlocks {
 public:
  /// Adds the blocks. A single block takes the place of its predecessor.
  /// @throws Error if that would drop items that the program has set.
  void store_in(BodyStore& block) const;

  /// Gives a single block its label.
  void set_key(std::string_view key) { key_ = key; }

 protected:
  PendingBlocks(const char* type, unsigned flags, typed::Location where)
      : type_(type), flags_(flags), where_(where) {}

  void take(const BodyStore& body) { blocks_.add_block(type_, {}, body, where_); }
  void take(std::string_view key, const BodyStore& body);

  /// Adds a `dynamic` block whose content is `content(iterator)`.
  void take_dynamic(const Value& for_each, std::string_view iterator,
                    FunctionRef<Body(const Iterator&)> content);

  void check_not_empty() const;

 private:
  [[nodiscard]] bool has_key() const noexcept { return (flags_ & typed::labeled) != 0; }

  void add_to(BodyStore& body) const;

  [[nodiscard]] bool replaces(ItemRef item) const;

  /// @param may_drop whether the new block may lack items of its predecessor
  void replace_in(BodyStore& body, bool may_drop) const;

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
///
/// `Owner` is the generated class that reports it if the blocks are omitted from braces.
template <const char* Name, class C, unsigned Flags = 0, class Owner = void>
class Blocks : public detail::PendingBlocks {
  using Failure = detail::StrayDesignators<Name, Object<C>>;

 public:
  template <class Other>
  using OwnedBy = Blocks<Name, C, Flags, Other>;

  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is the purpose of this type.
  template <unsigned OtherFlags, class Other>
  Blocks(const Blocks<Name, C, OtherFlags, Other>& other, Location = {}) : PendingBlocks(other) {}
  template <class V>
  Blocks(const V& blocks, Location where = Location::current())
      : PendingBlocks(Name, Flags, where) {
    take_blocks(blocks, where);
  }
  template <detail::Markable V>
  Blocks(V& blocks, Location where = Location::current()) : PendingBlocks(Name, Flags, where) {
    take_blocks(blocks, where);
    detail::mark_added(blocks, {nullptr, Name, where});
  }
  Blocks(std::initializer_list<C> blocks, Location where = Location::current())
      : PendingBlocks(Name, Flags, where) {
    take_blocks(blocks, where);
  }
  template <class D = C>
  Blocks(std::initializer_list<typename D::tfpp_braces> blocks,
         Location where = Location::current())
      : Blocks(detail::built<C>(blocks, where), where) {}
  /// Handles `{}`, which is also how C++ initializes an omitted member of a `Required` struct.
  Blocks(Location where = Location::current()) : PendingBlocks(Name, Flags, where) {
    if constexpr (!std::is_void_v<Owner>) {
      Owner::tfpp_usage();
    } else if constexpr (has(required)) {
      missing<Name>();
    } else {
      take_blocks(C(), where);
    }
  }
  /// @cond
  TFPP_NAMED_REMEDY(TFPP_NOT_IN_BRACES)
  Blocks(...)
    requires((Flags & overloaded) == 0)
  TFPP_REFUSED_BY(PendingBlocks(Name, Flags, {}), Failure());
  /// @endcond
  // NOLINTEND(google-explicit-constructor)

 private:
  static constexpr bool has(Flag flag) { return (Flags & flag) != 0; }

  template <class V>
  void take_blocks(const V& blocks, Location where) {
    if constexpr (std::derived_from<V, C>) {
      if constexpr (has(labeled) && !has(single)) needs_key<Name>();
      take(blocks);
    } else if constexpr (detail::Fills<V, C>) {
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
    } else if constexpr (detail::AdvisedType<Object<C>>) {
      typename C::tfpp_advice();
    } else {
      not_a_block<Name, C, V>();
    }
  }

  template <class R>
  void take_range(const R& range, Location where) {
    for (const auto& block : detail::to_iterate(range)) {
      if constexpr (has(labeled) && detail::KeyedRange<R>) {
        if constexpr (!std::derived_from<detail::MappedOf<R>, C> || detail::Hashed<R>)
          not_a_block<Name, C, R>();
        take(detail::pair_key(block), detail::pair_value(block));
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
  blocks.store_in(detail::changeable<std::remove_const_t<Owner>>(owner).untyped());
  return owner;
}

}  // namespace typed
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/typed/blocks_argument.ipp>
#endif
