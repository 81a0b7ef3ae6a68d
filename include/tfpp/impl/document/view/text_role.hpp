// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/document/tape/tape.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/language/syntax/address/provider_name.hpp>

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

/// Decides how Terraform interprets a stored string or expression at its position.
namespace tfpp::detail {

enum class TextRole : std::uint8_t {
  /// A literal string or a keyword.
  data,
  /// An expression in native syntax.
  native,
  /// The source of a template.
  template_text,
  /// The name of a provider configuration: `aws.west`.
  provider,
};

/// Returns the role of a string or expression within an argument with this reading.
TextRole role_of(ValueRef value, grammar::Reading reading, bool is_key) noexcept;

/// Returns false if a value consists only of literals. Parses nothing.
bool may_refer_to_anything(ValueRef value) noexcept;

/// Returns the references in `text`. Text that does not parse has no references.
std::vector<Reference> references_in(std::string_view text, TextRole role,
                                     std::span<const std::string_view> local_names);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/text_role.ipp>
#endif
