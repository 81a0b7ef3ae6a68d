// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/address_words.hpp>

#include <string>
#include <string_view>

namespace tfpp {

/// The address by which expressions refer to an object in a module.
///
///     Address{AddressKind::variable, "", "region"}.text()   // var.region
///
/// @see https://developer.hashicorp.com/terraform/language/expressions/references
struct Address {
  AddressKind kind = AddressKind::unknown;
  /// The type of a resource, data source, ephemeral resource or action. Empty for other kinds.
  std::string type{};
  /// The name of the object: `web` in `aws_instance.web`, or `key` in `each.key`.
  std::string name{};

  /// Returns the address in Terraform's syntax. A managed resource gets the prefix `resource.` if
  /// its type is a reserved root name such as `var`.
  [[nodiscard]] std::string text() const;

  friend auto operator<=>(const Address&, const Address&) = default;

 private:
  [[nodiscard]] std::string_view prefix() const noexcept;
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/syntax/address/address.ipp>
#endif
