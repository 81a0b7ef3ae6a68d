// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE ProviderReference::ProviderReference(std::string_view local_name,
                                                 std::string_view alias)
    : text_(detail::joined({local_name, alias.empty() ? "" : ".", alias})) {}

TFPP_INLINE ProviderReference ProviderReference::operator[](const ValueView& key) const {
  const Expr instance = detail::reference("provider", {"x"})[key];
  ProviderReference out = *this;
  out.text_ += instance.view().text.substr(std::string_view("provider.x").size());
  return out;
}

}  // namespace tfpp
