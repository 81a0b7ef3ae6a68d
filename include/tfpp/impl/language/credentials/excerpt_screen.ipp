// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/file_kind.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <algorithm>

namespace tfpp::detail {

/// Returns whether a comment on `line` may name a credential. The document does not list the
/// comments inside an expression, so this searches the text.
inline bool has_secret_comment(std::string_view line) {
  for (std::size_t at = 0; (at = line.find_first_of("#/", at)) != std::string_view::npos; ++at) {
    const std::string_view rest = line.substr(at);
    // These are parts of strings, as in "https://a", "arn:...:bucket/*" and JSON's key "//".
    const bool is_text =
        line.substr(0, at).ends_with(':') || rest.starts_with("/*\"") || rest.starts_with("//\"");
    if (!is_text && (rest[0] == '#' || rest.starts_with("//") || rest.starts_with("/*")))
      return mentions_secret(rest);
  }
  return false;
}

TFPP_INLINE void screen_excerpt(Diagnostic& diagnostic, bool is_secret) {
  diagnostic.detail = without_passwords(diagnostic.detail);
  if (!is_secret && !holds_values(file_kind(diagnostic.range.file)) &&
      password_in_url(diagnostic.snippet).empty() && !has_secret_comment(diagnostic.snippet))
    return;
  diagnostic.snippet.clear();
  diagnostic.snippet_offset = 0;
  if (const std::string_view remedy = discreet_remedy(diagnostic.cause); !remedy.empty())
    diagnostic.detail = joined({"The JSON is malformed: ", remedy, "."});
  if (diagnostic.violates(rules::invalid_reference))
    diagnostic.detail =
        "This is not a complete reference. If you meant a string, put it in quotes.";
}

TFPP_INLINE ExcerptScreen::ExcerptScreen(std::string_view source, bool is_native)
    : is_native_(is_native) {
  sections_.push_back({});
  // The text may be broken, so this goes by the first word of each line, or by each JSON string.
  for (std::size_t at = 0, end = 0; at < source.size(); at = end + 1) {
    end = (std::min)(source.find(is_native ? '\n' : '"', at), source.size());
    const std::string_view piece = source.substr(at, end - at);
    const bool is_header = trimmed(piece).ends_with('{') && !piece.contains('=');
    std::string_view word = is_header ? trimmed(piece) : piece;
    if (is_native) word = word.substr(0, text::identifier_end(word, 0));
    if (grammar::find_block(grammar::module_file, word) != nullptr ||
        grammar::has_word("run variables", word))
      sections_.push_back({at, word});
    if (mentions_secret(piece)) mentions_secret_ = sections_.back().mentions_secret = true;
  }
}

TFPP_INLINE bool ExcerptScreen::hides(const Diagnostic& diagnostic) const {
  const auto starts_earlier = [&](const Section& one) {
    return one.begin <= diagnostic.range.start.offset;
  };
  const Section& section = *(std::ranges::partition_point(sections_, starts_earlier) - 1);
  // After an error, and in JSON, a block may reach beyond its section.
  const bool is_error = diagnostic.severity == Severity::error;
  if (is_error || !is_native_ ? mentions_secret_ : section.mentions_secret) return true;
  const std::string_view line = diagnostic.snippet;
  if (!is_error || line.ends_with('{')) return false;
  if (section.type == grammar::variable_block.name)
    return has_name(line, [](std::string_view name) { return misspells(name, "default"); });
  if (section.type == grammar::locals_block.name)
    return line.find_first_of("\"'") != std::string_view::npos;
  return grammar::has_word("module provider run variables", section.type);
}

}  // namespace tfpp::detail
