// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/body.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <string_view>

/// Defines `erase_blocks` and `edit_blocks`, which work on both built and loaded nested blocks.
namespace tfpp {

namespace detail {

using BodyEdit = FunctionRef<void(Body&)>;

/// Throws that one cannot do `action` if `type` names static or `dynamic` blocks of `block`, and
/// not one argument.
void reject_nested(const BodyStore& block, std::string_view type, std::string_view action);

void erase_nested(BodyStore& block, std::string_view type);

void edit_nested(BodyStore& block, std::string_view type, BodyEdit edit);

}  // namespace detail

/// Removes any nested blocks of one type, including `dynamic` blocks that generate them and those
/// that are stored as an argument (see `BlockView::blocks`). Takes linear time.
///
///     doc.edit<Resource>("aws_instance.web", [](Resource& r) { r.erase_blocks("timeouts"); });
///
/// If that leaves an attribute such as `ingress` unset, writing throws. Then call
/// `set(type, List{})` to delete what is deployed, or `erase(type)` to stop managing it.
///
/// @throws Error if `type` is a path to an existing item, such as `ingress[0]`; use `set_in` for
/// that.
template <class Self, detail::Included>
Self FluentBody::erase_blocks(this Self&& me, std::string_view type) {
  detail::changeable(me).check_changeable();
  detail::erase_nested(detail::changeable(me), type);
  return me;
}

/// Calls `edit(Body&)` for each nested block of one type, including those that a loaded document
/// stores as an argument, and for the `content` of each `dynamic` block of that type. The blocks
/// keep their positions, labels and source locations. `edit` may change the enclosing block; blocks
/// that it adds are not visited. Takes linear time.
///
///     r.edit_blocks("ebs_block_device", [](Body& disk) { disk.set("encrypted", true); });
///
/// @throws Error if an edited block is invalid, if `edit` also changes or erases it through the
///   enclosing block, if an expression supplies the blocks, or if it adds a `dynamic` block from
///   another shared library that shadows an iterator. Exceptions from `edit` propagate. The
///   enclosing block is then unchanged.
template <class Self, detail::BodyFunction F, detail::Included>
Self FluentBody::edit_blocks(this Self&& me, std::string_view type, const F& edit) {
  static_assert(!detail::takes_copy<F, Body>(),
                "take the body by reference: [](Body& body) { ... }");
  const auto edit_one = [&edit](Body& body) { edit(body); };
  detail::changeable(me).check_changeable();
  detail::edit_nested(detail::changeable(me), type, edit_one);
  return me;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/nested.ipp>
#endif
