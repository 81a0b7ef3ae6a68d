// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/syntax_place.hpp>
#include <tfpp/impl/language/syntax/interpolation_search.hpp>

namespace tfpp::detail {

TFPP_INLINE SyntaxPlace SyntaxPlaces::inner(const SyntaxNode& node) const {
  SyntaxPlace place{node.begin_offset(), node.end_offset()};
  if (has_leading_child(node)) place.begin = whole(*node.begin()).begin;
  return place;
}

TFPP_INLINE SyntaxPlace SyntaxPlaces::start(const SyntaxNode& node) const {
  SyntaxPlace place = inner(node);
  if (!Access::has(node, enclosed)) return {start_of(node), place.end};
  // Parentheses do not count as the start, but quotes do.
  std::size_t quote = std::string_view::npos;
  place = around(place, &quote);
  return {quote != std::string_view::npos ? quote : start_of(node), place.end};
}

TFPP_INLINE std::size_t SyntaxPlaces::start_of(const SyntaxNode& node) const {
  const bool is_quoted = source_.substr(node.begin_offset(), 1) == "\"";
  switch (node.kind()) {
    case SyntaxKind::binary:
    case SyntaxKind::conditional:
    case SyntaxKind::template_if:
      return start(*node.begin()).begin;
    case SyntaxKind::reference:
    case SyntaxKind::postfix:
      return start_of_steps(node);
    case SyntaxKind::text:
      // An empty string starts at its end.
      if (is_quoted && node.text().empty()) return node.end_offset();
      return is_quoted ? start_of_text(node.begin_offset() + 1) : node.begin_offset();
    case SyntaxKind::template_text:
      return is_quoted && ((*node.begin()).kind() == SyntaxKind::text ||
                           begins_with_empty_text(node.begin_offset() + 1))
                 ? start_of_text(node.begin_offset() + 1)
                 : start(*node.begin()).begin;
    default:
      return node.begin_offset();
  }
}

TFPP_INLINE bool SyntaxPlaces::begins_with_empty_text(std::size_t at) const {
  std::string_view text = source_.substr(at);
  if (!text.starts_with("${")) return false;
  text = trimmed_start(text.substr(text.starts_with("${~") ? 3 : 2));
  if (!text.starts_with("\"\"")) return false;
  text = trimmed_start(text.substr(2));
  return text.starts_with("}") || text.starts_with("~}");
}

TFPP_INLINE bool SyntaxPlaces::is_single_interpolation(std::string_view text) noexcept {
  if (!text.starts_with("\"${")) return false;
  const std::string_view braces = balanced_braces(text);
  return !braces.empty() && text.substr(braces.size()).starts_with('"');
}

TFPP_INLINE std::size_t SyntaxPlaces::start_of_text(std::size_t at) const {
  while (source_.substr(at, 2) == "${") {
    const std::size_t quote = source_.find('"', at);
    if (quote == std::string_view::npos) break;
    if (is_single_interpolation(source_.substr(quote))) return quote;
    // Empty text starts at its end.
    at = quote + (source_.substr(quote, 2) == "\"\"" ? 2 : 1);
  }
  return at;
}

TFPP_INLINE std::size_t SyntaxPlaces::start_of_steps(const SyntaxNode& node) const {
  SyntaxNode::Iterator step = node.begin();
  std::size_t first = node.begin_offset();
  std::size_t start_offset = first;
  if (node.kind() == SyntaxKind::postfix) {
    first = whole(*step).begin;
    start_offset = start(*step).begin;
    ++step;
  }
  for (; step != node.end(); ++step) {
    const SyntaxNode at = *step;
    const bool is_calculated =
        at.kind() == SyntaxKind::index &&
        ((*at.begin()).kind() > SyntaxKind::text || Access::has((*at.begin()), enclosed));
    const bool is_marked = is_calculated || at.kind() == SyntaxKind::splat;
    start_offset = is_marked ? at.begin_offset() : first;
    if (at.kind() == SyntaxKind::splat && !at.is_attribute_only()) break;
  }
  return start_offset;
}

TFPP_INLINE SyntaxPlace SyntaxPlaces::around(SyntaxPlace place, std::size_t* quote) const {
  while (true) {
    const std::string_view before = trimmed_end(source_.substr(0, place.begin));
    const std::string_view after = trimmed_start(source_.substr(place.end));
    const std::size_t end = source_.size() - after.size();
    if (before.ends_with('(') && after.starts_with(')') && !is_call(before)) {
      place = {before.size() - 1, end + 1};
      continue;
    }
    const std::size_t opener = before.ends_with("\"${") ? 3 : before.ends_with("\"${~") ? 4 : 0;
    const std::size_t closer = after.starts_with("}\"") ? 2 : after.starts_with("~}\"") ? 3 : 0;
    if (opener == 0 || closer == 0) return place;
    place = {before.size() - opener, end + closer};
    if (quote != nullptr) *quote = place.begin;
  }
}

TFPP_INLINE bool SyntaxPlaces::is_call(std::string_view before) noexcept {
  before = trimmed_end(before.substr(0, before.size() - 1));
  std::size_t begin = before.size();
  while (begin != 0 && is_word_character(before[begin - 1])) --begin;
  // Names start with a letter.
  while (begin != before.size() && (before[begin] == '-' || before[begin] <= '9')) ++begin;
  const std::string_view word = before.substr(begin);
  return !word.empty() && word != "in" && word != "if";
}

TFPP_INLINE bool SyntaxPlaces::is_word_character(char c) noexcept {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '-' || static_cast<unsigned char>(c) >= 0x80;
}

TFPP_INLINE std::string_view SyntaxPlaces::trimmed_end(std::string_view text) noexcept {
  return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
}

TFPP_INLINE std::string_view SyntaxPlaces::trimmed_start(std::string_view text) noexcept {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  return first == std::string_view::npos ? std::string_view() : text.substr(first);
}

}  // namespace tfpp::detail
