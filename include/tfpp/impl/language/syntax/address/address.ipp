// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/address.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE std::string Address::text() const {
  std::string out(prefix());
  for (const std::string& part : {type, name}) {
    if (part.empty()) continue;
    if (!out.empty()) out += '.';
    out += part;
  }
  return out;
}

TFPP_INLINE std::string_view Address::prefix() const noexcept {
  if (kind == AddressKind::resource && detail::find_address_root(type) == nullptr) return "";
  return detail::root_word(kind);
}

}  // namespace tfpp
