// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/document/expr/functions.hpp>

/// Defines `FluentBody::merge`.
namespace tfpp {
namespace detail {

void merge_into(BodyStore& body, const Name& name, const ValueView& members);

}  // namespace detail

/// Merges `members` into the object argument `name`, or sets the argument if it is not set. Nested
/// objects are merged too. Where both sides have another kind of value, `members` wins. An
/// expression is kept, and becomes an argument of Terraform's `merge`. Where the other side has a
/// nested object, the expression must have an object there too, or nothing. Repeating a call
/// changes nothing, and the expression grows at most linearly with the number of calls.
///
///     r.set("tags", {{"Name", "web"}}).merge("tags", {{"Team", "a"}});
///     // "tags": {"Name": "web", "Team": "a"}
///     r.set("tags", var("tags")).merge("tags", {{"Team", "a"}});
///     // "tags": "${merge(var.tags, { Team = \"a\" })}"
///
/// If `members` is null, the call changes nothing, as Terraform's `merge` skips a null. A null
/// inside `members` wins like any other value. To make the argument itself null, use `set`. A
/// member that is an empty optional is skipped, so the old member stays; remove it with `set_in`.
///
/// Takes time proportional to the product of the two objects' sizes.
/// @throws Error if either side is not an object, an expression or null, or if `name` is a nested
///   block.
/// @see https://developer.hashicorp.com/terraform/language/functions/merge
template <class Self, detail::Included>
Self FluentBody::merge(this Self&& me, const Name& name, const ValueView& members) {
  detail::changeable(me).check_changeable();
  detail::merge_into(detail::changeable(me), name, members);
  return me;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/deep_merge.ipp>
#endif
