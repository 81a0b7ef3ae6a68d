// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/body.hpp>

#include <optional>
#include <string>
#include <string_view>

/// Defines `set_in`, which changes a value nested inside an argument.
namespace tfpp {

namespace detail {

/// Sets the member at `path`. If that is a whole argument, only returns its name, because a block's
/// class may have a setter of its own.
std::optional<std::string> set_inside(BodyStore& body, std::string_view path,
                                      const ValueView& value);

}  // namespace detail

/// Sets one object member or list element inside an argument and keeps the rest. Missing objects
/// along the path are created. An empty optional removes the member or element. Takes time linear
/// in the size of the block.
///
/// The path may lead through nested blocks. A block
/// needs no index if it is the only one of its type, whether it was built or loaded. If the path
/// ends at a block, an object replaces that block and an empty optional removes it. An argument
/// such as `ingress = [...]` is removed as a whole, with the same effect as `erase_blocks`.
///
/// Only a schema says whether a missing name is a block, so the call creates an object for it. To
/// get a block in native syntax, load or write the document with schemas.
///
///     r.set_in("tags.Name", "web");      // "tags": {"Name": "web"}
///     r.set_in("tags[\"a.b\"]", 1);      // "tags": {"Name": "web", "a.b": 1}
///     r.set_in("rule[0].ports", List{80});
///     settings.set_in("backend.s3.key", "prod");
///
/// @throws Error if the path is malformed, leads through an expression or a missing list element,
///   or names several blocks without an index. Also if a digit after a dot could be an index, as in
///   `rules.0.id`, or if the path `tags.a.b` would add the member `a` next to an existing key
///   `a.b`.
template <class Self, detail::Included>
Self FluentBody::set_in(this Self&& me, std::string_view path, const ValueView& value) {
  detail::changeable(me).check_changeable();
  // A generated class may have its own `set`.
  using Owner = std::conditional_t<detail::Given<Self, Dynamic>, Dynamic, FluentBody>;
  // The value may be a range that can be read only once.
  const std::optional<Value> stored =
      value.is_absent() ? std::nullopt : std::optional<Value>(std::in_place, value);
  const ValueView once = stored ? ValueView(*stored) : value;
  if (const auto argument = detail::set_inside(detail::changeable(me), path, once))
    detail::changeable<Owner>(me).set(Name(*argument), once, detail::no_location);
  return me;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/member.ipp>
#endif
