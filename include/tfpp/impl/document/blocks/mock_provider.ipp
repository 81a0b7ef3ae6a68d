// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE ProviderReference MockProvider::ref() const {
  const detail::ValueRef alias = find_value("alias");
  return ProviderReference(referred_label(0), alias ? alias.text() : std::string_view());
}

}  // namespace tfpp
