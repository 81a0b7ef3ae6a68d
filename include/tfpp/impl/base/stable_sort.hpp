// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Sorts a range by `less`, keeping equal elements in order. This replaces `std::stable_sort`,
/// whose libstdc++ 12 implementation triggers a deprecation warning in clang 19.
template <std::contiguous_iterator Iterator, class Less>
void sort_stably(Iterator first, Iterator last, const Less& less) {
  if (std::is_sorted(first, last, less)) return;
  using T = std::iter_value_t<Iterator>;
  std::vector<T> elements(std::make_move_iterator(first), std::make_move_iterator(last));
  PlainArray<std::size_t> order;
  for (std::size_t i = 0; i < elements.size(); ++i) order.push_back(i);
  sort(order, [&](std::size_t a, std::size_t b) { return less(elements[a], elements[b]); });
  for (const std::size_t i : order) *first++ = std::move(elements[i]);
}

}  // namespace tfpp::detail
