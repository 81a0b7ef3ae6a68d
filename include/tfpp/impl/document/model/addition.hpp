// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/value.hpp>

#include <concepts>
#include <source_location>
#include <string_view>
#include <type_traits>

/// Marks the originals of what has been added, so that a later change throws; see `Addable`.
namespace tfpp::detail {

/// A call that has stored a copy of its argument.
struct Addition {
  const void* receiver = nullptr;
  /// For a plain body, the type of the block that it became, and the C++ line.
  std::string_view type{};
  std::source_location where{};
};

/// A block, a body or a document that is not const.
template <class T>
concept TakesMark = requires(T& part, const Addition& addition) { note_added(part, addition); };

/// The same, or an array, a container or an optional of them.
template <class T>
concept Markable = !std::is_const_v<T> &&
                   (TakesMark<std::remove_extent_t<T>> || TakesMark<typename T::value_type>);

/// A `Base`, or a class derived from it, that is not const.
template <class T, class Base>
concept MarkableAs = !std::is_const_v<T> && std::derived_from<T, Base>;

/// Marks `part`, or what it holds. It leaves out the receiver, whatever is const, and views, whose
/// elements may be computed.
template <class T>
void mark_added(T& part, const Addition& addition) {
  if constexpr (std::is_const_v<T>) {
    // Other threads may be reading it.
  } else if constexpr (TakesMark<T>) {
    if (&part != addition.receiver) note_added(part, addition);
  } else if constexpr (OptionalLike<T>) {
    if (part.has_value()) mark_added(*part, addition);
  } else if constexpr (VariantLike<T>) {
    visit([&addition](auto& held) { mark_added(held, addition); }, part);
  } else if constexpr (Range<T> && (std::is_array_v<T> || requires { typename T::value_type; })) {
    for (auto&& element : part) mark_added(element, addition);
  }
}

/// Marks `part`, which a setter of `owner` has just added as a block of this `type`.
template <class Owner, class T>
Owner& with_marked(Owner& owner, T& part, std::string_view type, std::source_location where) {
  mark_added(part, {&owner, type, where});
  return owner;
}
/// The same, for a setter that is not told its line.
template <class Owner, class T>
Owner& with_marked(Owner& owner, T& part, std::string_view type) {
  if constexpr (requires { owner.where(); }) {
    return with_marked(owner, part, type, owner.where());
  } else {
    return with_marked(owner, part, type, std::source_location());
  }
}

}  // namespace tfpp::detail
