// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// Returns `items`, sorted stably by `less`, which compares their indexes. All types share one copy
/// of `sort`, because every program compiles the writer.
template <class T>
PlainArray<T> sorted_copy(const PlainArray<T>& items,
                          FunctionRef<bool(std::size_t, std::size_t)> less) {
  PlainArray<std::uint32_t> indexes;
  for (std::uint32_t i = 0; i < items.size(); ++i) indexes.push_back(i);
  sort(indexes, less);
  PlainArray<T> sorted;
  for (const std::uint32_t i : indexes) sorted.push_back(items[i]);
  return sorted;
}

/// Returns the members of an object in the order of `Order::sorted`: by the text of their keys,
/// with a string before an expression of the same text.
TFPP_NOINLINE inline PlainArray<MemberRef> sorted_members(NodeRange<MemberRef> stored) {
  PlainArray<MemberRef> members;
  for (const MemberRef member : stored) members.push_back(member);
  const auto less = [&](std::size_t i, std::size_t j) {
    const ValueRef a = members[i].key;
    const ValueRef b = members[j].key;
    const int order = a.text().compare(b.text());
    return order != 0 ? order < 0 : a.tag() < b.tag();
  };
  return sorted_copy(members, less);
}

/// Returns the members of an object as they are stored, or sorted if `sorts` is set.
inline PlainArray<MemberRef> members_in_order(ValueRef object, bool sorts) {
  if (sorts) return sorted_members(object.members());
  PlainArray<MemberRef> members;
  for (const MemberRef member : object.members()) members.push_back(member);
  return members;
}

}  // namespace tfpp::detail
