// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/views.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>
#include <tfpp/impl/load/template_scan.hpp>

#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// Remembers a rule's verdict on plain references. Most expressions only interpolate references
/// such as `var.env` that occur many times, so the rule can skip them without parsing.
class HarmlessReferences {
 public:
  /// Returns whether a string or expression consists of literal text and harmless references.
  /// False is inconclusive.
  /// @param is_harmless Called once for each reference as `(const SyntaxTree&, text)`. Its result
  ///   must not depend on the position of the reference.
  template <class Test>
  bool cover(const ValueReader& value, const Test& is_harmless) {
    const std::string_view text = text_in(value);
    const auto test = [&](std::string_view reference) { return verdict(reference, is_harmless); };
    switch (text_role_of(value)) {
      case TextRole::native:
        return text::is_short_dotted_name(text) && test(text);
      case TextRole::template_text:
        return TemplateScan::all_references(text, test);
      default:
        return true;
    }
  }

 private:
  template <class Test>
  bool verdict(std::string_view reference, const Test& is_harmless) {
    if (reference == last_harmless_) return true;
    const auto [entry, is_new] = verdicts_.try_emplace(reference, false);
    if (is_new) {
      const ParsedSyntax parsed = parse_expression(reference);
      const AddressKind kind = root_kind(first_name(reference));
      const bool is_local_to_block = is_repetition(kind) || kind == AddressKind::self_;
      entry->second = parsed.ok() && !is_local_to_block && is_harmless(parsed.tree(), reference);
    }
    if (entry->second) last_harmless_ = reference;
    return entry->second;
  }

  /// The keys refer to the module's tapes.
  std::unordered_map<std::string_view, bool> verdicts_{};
  std::string_view last_harmless_{};
};

}  // namespace tfpp::detail
