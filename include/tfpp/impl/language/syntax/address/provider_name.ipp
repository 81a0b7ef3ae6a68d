// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/language/syntax/address/provider_name.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

namespace tfpp::detail {

TFPP_INLINE ProviderName provider_name(std::string_view text) noexcept {
  const std::string_view names = before_key(text);
  const std::string_view name = first_name(names);
  const std::string_view alias = name.size() == names.size() ? "" : names.substr(name.size() + 1);
  return {trimmed(name), trimmed(alias), names.size() != text.size()};
}

}  // namespace tfpp::detail
