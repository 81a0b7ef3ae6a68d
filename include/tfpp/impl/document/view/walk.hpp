// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/impl/document/view/text_role.hpp>

#include <span>
#include <string_view>
#include <type_traits>

/// What a visitor of values gets: each value, with its path and enclosing blocks.
namespace tfpp::detail {

/// A value and its position, as passed to a visitor. `block` and `value` may be kept; the path and
/// the spans are valid only during the call.
struct ValuePosition {
  /// The enclosing top-level block.
  BlockView block{};
  /// The path within the block, such as `tags.Name` or `lifecycle.precondition[0].condition`.
  std::string_view path{};
  /// The value, or the key if `is_key` is true.
  ValueReader value{};
  /// Whether this is the key of an object member.
  bool is_key = false;
  /// The iterators of the enclosing `dynamic` blocks. These names are not references.
  std::span<const std::string_view> local_names{};
  /// The enclosing nested blocks, outermost first.
  std::span<const BlockView> nested{};
};

/// Returns the role of the value at `position`. Only strings and expressions can be more than data.
TextRole role_at(const ValuePosition& position) noexcept;

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/walk.ipp>
#endif
