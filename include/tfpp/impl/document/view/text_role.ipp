// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/text_role.hpp>

#include <utility>

namespace tfpp::detail {

constexpr bool is_provider(grammar::Reading reading) noexcept {
  return reading == grammar::Reading::provider_reference ||
         reading == grammar::Reading::provider_references;
}

TFPP_INLINE TextRole role_of(ValueRef value, grammar::Reading reading, bool is_key) noexcept {
  if (is_provider(reading)) return is_key ? TextRole::data : TextRole::provider;
  if (is_native(reading)) return is_key ? TextRole::data : TextRole::native;
  if (value.is_expression())
    return value.is_template() ? TextRole::template_text : TextRole::native;
  // A literal source or version never contains template markers, so markers indicate a template.
  const bool is_requirement = reading == grammar::Reading::provider_requirement;
  if (is_requirement && !is_key && value.needs_template_escape()) return TextRole::template_text;
  return value.is_verbatim() && is_live(reading) ? TextRole::template_text : TextRole::data;
}

TFPP_INLINE bool may_refer_to_anything(ValueRef value) noexcept {
  return value.has_expression_or_verbatim();
}

TFPP_INLINE std::vector<Reference> references_in(std::string_view text, TextRole role,
                                                 std::span<const std::string_view> local_names) {
  if (role == TextRole::data) return {};
  // A provider name is not a reference, but its instance key may contain references.
  if (role == TextRole::provider && !provider_name(text).has_key) return {};
  const ParsedSyntax parsed =
      role == TextRole::template_text ? parse_template(text) : parse_expression(text);
  if (!parsed.ok()) return {};
  std::vector<Reference> found = references_of(parsed.tree(), local_names);
  if (role == TextRole::provider) {
    std::vector<Reference> inner;
    for (Reference& reference : found)
      if (reference.begin != 0) inner.push_back(std::move(reference));
    return inner;
  }
  return found;
}

}  // namespace tfpp::detail
