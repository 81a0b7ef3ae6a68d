// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/walk.hpp>

namespace tfpp::detail {

TFPP_INLINE TextRole role_at(const ValuePosition& position) noexcept {
  const ValueRef value = node_of(position.value);
  if (!value.is_text() && !value.is_expression()) return TextRole::data;
  return role_of(value, place_of(position.value).reading, position.is_key);
}

}  // namespace tfpp::detail
