// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

namespace tfpp::detail {

/// The local name and alias in a `provider` meta-argument.
struct ProviderName {
  std::string_view name{};
  /// Empty for the default configuration.
  std::string_view alias{};
  /// Whether OpenTofu's instance key follows, as in `aws.west[each.key]`.
  bool has_key = false;
};

/// Splits `NAME.ALIAS[KEY]`, ignoring whitespace. The result refers to `text`.
ProviderName provider_name(std::string_view text) noexcept;

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/syntax/address/provider_name.ipp>
#endif
