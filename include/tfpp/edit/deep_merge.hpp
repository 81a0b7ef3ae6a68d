// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/expr/functions.hpp>

#include <string_view>

/// Defines `FluentBody::merge`.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a value is an expression whose result might be an object.
inline bool may_yield_object(const ValueReader& value) {
  return value.is_expr() && !value.as_expr().view().is_template;
}

inline Value merge_call(const ValueReader& before, const ValueReader& added) {
  return fn::merge(before.as_expr(), added.as_expr());
}

/// Merges two objects, at least one of which is written out. For other values, `added` wins.
inline Value deep_merge(const ValueReader& before, const ValueReader& added) {
  if (before.is_object() ? may_yield_object(added) : added.is_object() && may_yield_object(before))
    return merge_call(before, added);
  if (!before.is_object() || !added.is_object()) return added.to_value();
  Object merged(before);
  for (const ObjectMember& member : added.members()) {
    if (member.key.is_expr()) {
      merged.set(member.key.as_expr(), member.value);
    } else {
      merged.set(member.key.as_string(), deep_merge(before[member.name], member.value));
    }
  }
  return merged;
}

}  // namespace detail

/// Merges `members` into the object argument `name`, or sets the argument if it is not set. Nested
/// objects are merged too. Where both sides have another kind of value, `members` wins. An
/// expression is kept, and becomes an argument of Terraform's `merge`.
///
///     r.set("tags", {{"Name", "web"}}).merge("tags", {{"Team", "a"}});
///     // "tags": {"Name": "web", "Team": "a"}
///     r.set("tags", var("tags")).merge("tags", {{"Team", "a"}});
///     // "tags": "${merge(var.tags, { Team = \"a\" })}"
///
/// Takes time proportional to the product of the two objects' sizes.
/// @throws Error if either side is neither an object nor an expression, or if `name` is a nested
///   block.
/// @see https://developer.hashicorp.com/terraform/language/functions/merge
template <class Derived>
template <detail::Included>
Derived& FluentBody<Derived>::merge(const Name& name, const ValueView& members) {
  if (members.is_absent()) return self();
  const Value stored(members);
  const ValueReader added(stored.node(), {});
  const ValueReader before = BodyStore::get(name.view());
  for (const ValueReader& side : {before, added}) {
    if (side.is_null() || side.is_object() || detail::may_yield_object(side)) continue;
    detail::fail({describe(), ", ", name.view(), ": cannot merge ",
                  side.is_expr() ? "a string" : detail::name_of(side.kind()),
                  "; expected an object"});
  }
  if (added.is_null()) return self();
  const bool are_expressions = before.is_expr() && added.is_expr();
  BodyStore::set(name, are_expressions ? detail::merge_call(before, added)
                                       : detail::deep_merge(before, added));
  return self();
}

}  // namespace v1
}  // namespace tfpp
