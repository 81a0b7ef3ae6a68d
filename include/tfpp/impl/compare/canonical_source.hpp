// SPDX-License-Identifier: BSL-1.0
// Normalizes provider source addresses for comparison.
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether `value`, the member `key` of an object, is a literal provider source address.
inline bool is_provider_source(grammar::Reading object, std::string_view key, ValueRef value) {
  return object == grammar::Reading::provider_requirement && key == "source" && value.is_text() &&
         value.text().find('{') == std::string_view::npos;
}

/// Returns a provider source address in lowercase, with the default host and namespace filled in.
/// @see https://developer.hashicorp.com/terraform/language/providers/requirements
inline std::string canonical_source(std::string_view source) {
  std::string out;
  if (source.find('/') == source.rfind('/')) out += "registry.terraform.io/";
  if (source.find('/') == std::string_view::npos) out += "hashicorp/";
  for (const char c : source) out += in_lowercase(c);
  return out;
}

}  // namespace tfpp::detail
