// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/changes.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>

#include <string_view>

namespace tfpp {

TFPP_INLINE Moved::Moved(const ValueView& from, const ValueView& to,
                         const std::source_location& where)
    : FluentBody(grammar::moved_block, "moved", {}, where) {
  set("from", from, detail::no_location);
  set("to", to, detail::no_location);
}

TFPP_INLINE Removed::Removed(const ValueView& from, const std::source_location& where)
    : FluentBody(grammar::removed_block, "removed", {}, where) {
  set("from", from, detail::no_location);
  const std::string_view address = find_value("from").text();
  if (detail::traversal_shape(address).indexes != 0) {
    detail::fail({detail::describe_with_place(node()), ", from: ", address,
                  " has an instance key; expected a whole resource or module"});
  }
}

}  // namespace tfpp
