// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/hcl/native_secrets.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE SecretDefaults::SecretDefaults(std::string_view source, bool is_native) {
  SecretCollector found;
  if (!(is_native ? NativeSecrets::find(source, found) : JsonSecrets::find(source, found)))
    add_guesses(source, found);
  spans_ = std::move(found).spans();
  inputs_ = find_blocks(source, is_native, "module run variables");
  locals_ = find_blocks(source, is_native, grammar::locals_block.name);
}

/// The text may be broken, so this goes by the words that start blocks.
TFPP_INLINE PlainArray<SecretSpan> SecretDefaults::find_blocks(std::string_view source,
                                                               bool is_native,
                                                               std::string_view types) {
  PlainArray<SecretSpan> out;
  bool is_inside = false;
  for (std::size_t at = 0, end = 0; at < source.size(); at = end + 1) {
    end = (std::min)(source.find(is_native ? '\n' : '"', at), source.size());
    const std::size_t first = (std::min)(source.find_first_not_of(" \t", at), end);
    const std::string_view word =
        source.substr(first, (is_native ? text::identifier_end(source, first) : end) - first);
    if (grammar::has_word(types, word)) {
      out.push_back({(std::min)(source.substr(0, end).find('=', at), end), end});
      is_inside = true;
    } else if (first == at && grammar::find_block(grammar::module_file, word) != nullptr) {
      is_inside = false;
    }
    if (is_inside) out.back().end = end + 1;
  }
  return out;
}

TFPP_INLINE void SecretDefaults::add_guesses(std::string_view source, SecretCollector& found) {
  if (may_set(source, "sensitive") || may_set(source, "ephemeral")) {
    const std::size_t first =
        (std::min)({source.find("default", source.find("variable")), source.find("optional("),
                    source.find("value", source.find("output"))});
    if (first != none) found.add({first, source.size()});
  }
  const std::size_t provider = source.find("provider");
  for (std::size_t at = 0, end = 0; at < source.size(); at = end + 1) {
    end = (std::min)(source.find('\n', at), source.size());
    const std::string_view line = source.substr(at, end - at);
    if (marks_literal(line) || has_password_in_url(line) ||
        end_of_name(line, names_credential, /*is_assigned=*/false) != 0 ||
        (provider < end && end_of_name(line, names_provider_credential, /*is_assigned=*/true) != 0))
      found.add({at, end});
  }
}

inline bool any_overlaps(const PlainArray<SecretSpan>& spans, std::size_t begin,
                         std::size_t end) noexcept {
  const auto* const next = std::partition_point(
      spans.begin(), spans.end(), [&](const SecretSpan& span) { return span.end <= begin; });
  return next != spans.end() && next->begin < end;
}

TFPP_INLINE bool SecretDefaults::overlap(std::size_t begin, std::size_t end) const noexcept {
  return any_overlaps(spans_, begin, end);
}

TFPP_INLINE bool SecretDefaults::may_be_input(std::size_t offset) const noexcept {
  return any_overlaps(inputs_, offset, offset + 1);
}

TFPP_INLINE bool SecretDefaults::may_be_local(std::size_t offset) const noexcept {
  return any_overlaps(locals_, offset, offset + 1);
}

TFPP_INLINE bool SecretDefaults::may_set(std::string_view source, std::string_view flag) noexcept {
  for (std::size_t at = 0; (at = source.find(flag, at)) != none;) {
    at = source.find_first_not_of("\" \t=:", at + flag.size());
    if (at == none || !source.substr(at).starts_with("false")) return true;
  }
  return false;
}

/// `check` cannot look up where a value goes if its file does not load.
inline bool may_be_malformed_secret(const Diagnostic& diagnostic, const SecretDefaults& file) {
  const std::string_view line = diagnostic.snippet;
  if (diagnostic.violates(rules::not_constant) && mentions_default(line))
    return has_literal(
        line.substr((std::min)(line.find_first_not_of("= ", line.find('=')), line.size())));
  if (!diagnostic.violates(rules::native_syntax, rules::json_syntax, rules::expression_syntax,
                           rules::template_syntax, rules::duplicate_argument,
                           rules::duplicate_attribute, rules::redefined_argument,
                           rules::reference_in_test_variables))
    return false;
  const std::size_t offset = diagnostic.range.start.offset;
  const std::size_t first = (std::min)(line.find_first_not_of("\" \t"), line.size());
  // A password may have `${` by chance.
  const bool has_plain_text = line.find_first_of("\"'") < line.find('(') &&
                              line.find_first_of(".(", line.find("${")) == std::string_view::npos;
  const std::string_view name = line.substr(first, text::identifier_end(line, first) - first);
  return file.may_be_input(offset) || marks_literal(line) || names_provider_credential(name) ||
         name.starts_with("secret") || name.starts_with("password") ||
         (has_plain_text && (file.may_be_local(offset) || mentions_default(line) ||
                             end_of_name(line, names_credential, /*is_assigned=*/false) != 0));
}

/// Returns the reason why an evaluation fails without the values that it quotes. Those follow the
/// colon, if there is one.
inline std::string without_quoted_values(std::string_view detail) {
  const std::string_view line = detail.substr(0, detail.find('\n'));
  const std::string_view start = line.substr(0, line.find(": "));
  const bool has_start = start.size() != line.size() && std::ranges::count(start, '"') % 2 == 0;
  const std::size_t first = line.find('"', has_start ? start.size() : 0);
  if (first == std::string_view::npos) return std::string(detail);
  return joined({line.substr(0, first), hidden_text, detail.substr(line.rfind('"') + 1)});
}

TFPP_INLINE void screen_excerpt(Diagnostic& diagnostic, const KnownSecrets& known) {
  if (known.is_in_secret &&
      diagnostic.violates(rules::invalid_function_argument, rules::function_error,
                          rules::duplicate_object_key, rules::planned_value))
    diagnostic.detail = without_quoted_values(diagnostic.detail);
  if (!password_in_url(diagnostic.detail).empty())
    diagnostic.detail = without_passwords(diagnostic.detail);
  const std::size_t begin = diagnostic.snippet_offset;
  const FileKind kind = file_kind(diagnostic.range.file);
  const bool is_malformed =
      known.in_file != nullptr && may_be_malformed_secret(diagnostic, *known.in_file);
  // Another file says whether the variable is secret.
  const bool is_new_default = (FileName(diagnostic.range.file).is_override() ||
                               diagnostic.violates(rules::unknown_property)) &&
                              mentions_default(diagnostic.snippet);
  // Likewise for a local value, which `check` cannot follow while it is declared twice.
  const bool is_repeated_local = diagnostic.violates(rules::duplicate_declaration) &&
                                 diagnostic.address == grammar::locals_block.name;
  const bool is_secret =
      is_malformed || is_new_default || is_repeated_local ||
      has_password_in_url(diagnostic.snippet) || known.is_about_secret || holds_values(kind) ||
      diagnostic.violates(rules::sensitive_argument, rules::sensitive_literal) ||
      (known.in_file != nullptr &&
       known.in_file->overlap(begin, begin + diagnostic.snippet.size())) ||
      (known.variables != nullptr && kind == FileKind::test &&
       end_of_name(diagnostic.snippet, *known.variables, /*is_assigned=*/true) != 0);
  if (!is_secret) return;
  diagnostic.snippet.clear();
  diagnostic.snippet_offset = 0;
  if (const std::string_view remedy = discreet_remedy(diagnostic.cause); !remedy.empty())
    diagnostic.detail = joined({"The JSON is malformed: ", remedy, "."});
  if (diagnostic.violates(rules::invalid_reference))
    diagnostic.detail = "This is no complete reference. If you meant a string, put it in quotes.";
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
