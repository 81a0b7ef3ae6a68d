// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/code_point.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/characters.hpp>
#include <tfpp/impl/features/functions/elements.hpp>
#include <tfpp/impl/features/functions/linked/unicode.hpp>
#include <tfpp/impl/language/syntax/template_parts.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions on strings.
namespace tfpp::detail::functions {
namespace strings {

// ---- case

/// Returns true if `title` starts a word after this character.
constexpr bool separates_words(std::uint32_t code) noexcept {
  if (code >= 0x80) return is_white_space(code);
  return !text::is_ascii_letter(code) && !text::is_ascii_digit(code) && code != '_';
}

/// Returns nothing if the library is needed and missing.
inline std::optional<std::uint32_t> with_case(std::uint32_t code, LetterCase wanted) {
  if (text::is_ascii_letter(code))
    return wanted == LetterCase::lower ? code | 0x20U : code & ~0x20U;
  if (code < 0x80) return code;
  if (linked<UnicodeLibrary> == nullptr) return std::nullopt;
  const std::uint32_t mapped = linked<UnicodeLibrary>->with_case(code, wanted);
  // Unicode 15.0 added no pair of cases, and Terraform lacks those of later versions.
  return mapped == code || (is_assigned(code) && is_assigned(mapped)) ? mapped : code;
}

inline CallResult change_case(const FunctionCall& call, LetterCase wanted) {
  if (!may_read(call)) return {};
  const std::string& given = call[0].as_string();
  std::string out;
  bool is_changed = true;
  for (std::size_t at = 0; at < given.size();) {
    const text::CodePoint code = character_at(given, at);
    const std::optional<std::uint32_t> mapped =
        is_changed ? with_case(code.value, wanted) : code.value;
    if (!mapped) return without_library();
    text::encode_utf8(*mapped, [&](char c) { out += c; });
    is_changed = wanted != LetterCase::title || separates_words(code.value);
    at += code.length;
  }
  return known_string(out);
}

inline CallResult lower(const FunctionCall& call) { return change_case(call, LetterCase::lower); }
inline CallResult upper(const FunctionCall& call) { return change_case(call, LetterCase::upper); }
inline CallResult title(const FunctionCall& call) { return change_case(call, LetterCase::title); }

// ---- searching

inline CallResult startswith(const FunctionCall& call) {
  if (!call[1].is_known() || !call.budget().spend(call[1].weight())) return {};
  const std::string& prefix = call[1].as_string();
  // The known start of an unknown string decides if it is long enough.
  const std::string_view start = call[0].known_prefix();
  if (!call[0].is_known() && start.size() < prefix.size()) return {};
  return known_bool(start.starts_with(prefix));
}

inline CallResult endswith(const FunctionCall& call) {
  if (!call.budget().spend(call[1].weight())) return {};
  return known_bool(call[0].as_string().ends_with(call[1].as_string()));
}

inline CallResult strcontains(const FunctionCall& call) {
  if (!may_read(call)) return {};
  const std::string& part = call[1].as_string();
  return known_bool(part.empty() || Finder(part).find(call[0].as_string(), 0) != std::string::npos);
}

// ---- trimming

/// Removes the characters of `cutset` from both ends, or white space if there is no such set.
inline CallResult trimmed(const FunctionCall& call, const std::string* cutset) {
  if (!may_read(call)) return {};
  std::string_view rest = call[0].as_string();
  const auto is_cut = [&](std::string_view character) {
    if (cutset == nullptr) return is_white_space(character_at(character, 0).value);
    return call.budget().spend(cutset->size() / 256) && cutset->contains(character);
  };
  while (!rest.empty()) {
    const std::size_t size = character_at(rest, 0).length;
    if (!is_cut(rest.substr(0, size))) break;
    rest.remove_prefix(size);
  }
  while (!rest.empty()) {
    std::size_t last = rest.size() - 1;
    while (last != 0 && (rest[last] & 0xC0) == 0x80) --last;
    if (!is_cut(rest.substr(last))) break;
    rest = rest.substr(0, last);
  }
  return known_string(rest);
}

inline CallResult trim(const FunctionCall& call) { return trimmed(call, &call[1].as_string()); }
inline CallResult trimspace(const FunctionCall& call) { return trimmed(call, nullptr); }

inline CallResult trimprefix(const FunctionCall& call) {
  if (!may_read(call)) return {};
  std::string_view rest = call[0].as_string();
  if (rest.starts_with(call[1].as_string())) rest.remove_prefix(call[1].as_string().size());
  return known_string(rest);
}

inline CallResult trimsuffix(const FunctionCall& call) {
  if (!may_read(call)) return {};
  std::string_view rest = call[0].as_string();
  if (rest.ends_with(call[1].as_string())) rest.remove_suffix(call[1].as_string().size());
  return known_string(rest);
}

inline CallResult chomp(const FunctionCall& call) {
  if (!may_read(call)) return {};
  const std::string_view given = call[0].as_string();
  return known_string(given.substr(0, given.find_last_not_of("\r\n") + 1));
}

// ---- taking apart and putting together

inline CallResult fail_integer(std::string_view parameter) {
  return fail(joined({"expected a whole number of at most 64 bits for ", parameter}));
}

inline CallResult substr(const FunctionCall& call) {
  const std::optional<std::int64_t> offset = call[1].as_number().integer();
  const std::optional<std::int64_t> count = call[2].as_number().integer();
  if (!offset || !count) return fail_integer(offset ? "the length" : "the offset");
  if (!may_read(call)) return {};
  std::string_view rest = call[0].as_string();
  const std::int64_t start =
      *offset < 0 ? *offset + static_cast<std::int64_t>(clusters(rest)) : *offset;
  if (start > 0) rest.remove_prefix(size_of_clusters(rest, static_cast<std::uint64_t>(start)));
  // After a negative offset, Terraform treats a length of 0 like -1.
  if (*count < 0 || (*count == 0 && *offset < 0)) return known_string(rest);
  return known_string(rest.substr(0, size_of_clusters(rest, static_cast<std::uint64_t>(*count))));
}

inline CallResult strrev(const FunctionCall& call) {
  if (!may_read(call)) return {};
  const std::string& given = call[0].as_string();
  std::string out = given;
  for (std::size_t at = 0; at < given.size();) {
    const std::size_t size = text::cluster_size(given, at);
    given.copy(&out[given.size() - at - size], size, at);
    at += size;
  }
  return known_string(out);
}

inline CallResult indent(const FunctionCall& call) {
  const std::optional<std::int64_t> spaces = call[0].as_number().integer();
  if (!spaces) return fail_integer("the number of spaces");
  if (*spaces < 0) return fail("the number of spaces must not be negative");
  // Terraform allocates the spaces even if no line needs them, and may run out of memory.
  std::string line_start = "\n";
  if (!may_read(call) || !may_grow(call, line_start, static_cast<std::uint64_t>(*spaces)))
    return {};
  line_start.append(static_cast<std::size_t>(*spaces), ' ');
  return replaced(call, call[1].as_string(), "\n", line_start);
}

inline CallResult split(const FunctionCall& call) {
  if (!may_read(call)) return {};
  const std::string& separator = call[0].as_string();
  const std::string_view given = call[1].as_string();
  const Finder finder(separator);
  std::vector<EvaluatedValue> parts;
  for (std::size_t at = 0; at < given.size() || (at == given.size() && !separator.empty());) {
    if (!call.budget().spend(cost::element + cost::string) ||
        parts.size() > EvaluatedValue::max_weight)
      return {};
    const std::size_t end =
        separator.empty() ? at + character_at(given, at).length : finder.find(given, at);
    parts.push_back(EvaluatedValue::string(given.substr(at, end - at)));
    if (end == std::string_view::npos) break;
    at = end + separator.size();
  }
  return known(EvaluatedValue::list(EvaluatedType::string(), std::move(parts)));
}

inline CallResult join(const FunctionCall& call) {
  if (call.size() == 1) return fail("expected at least one list");
  if (!may_read(call)) return {};
  std::string out;
  std::string_view separator;
  for (std::size_t list = 1; list < call.size(); ++list) {
    for (std::size_t i = 0; i < call[list].size(); ++i) {
      const EvaluatedValue& element = call[list].elements()[i];
      if (element.is_null()) {
        return fail(
            joined({"element ", std::to_string(i), " is null; remove null elements with compact"}),
            list);
      }
      if (!append(call, out, separator) || !append(call, out, element.as_string())) return {};
      separator = call[0].as_string();
    }
  }
  return known_string(out);
}

/// Keeps the known elements for guards, if the number of elements is known.
inline CallResult joined_parts(const FunctionCall& call) {
  if (!call.evaluator.scope().keeps_text_parts() || !are_known(call)) return {};
  TextParts parts;
  std::string_view separator;
  for (std::size_t list = 1; list < call.size(); ++list) {
    if (!call.budget().spend(call[list].size())) return {};
    for (const EvaluatedValue& element : call[list].elements()) {
      if (element.is_null()) return {};
      parts.add(std::exchange(separator, call[0].as_string()));
      parts.add(element);
    }
  }
  if (!call.budget().spend(parts.weight())) return {};
  return known(parts.kept_in(EvaluatedValue::unknown(EvaluatedType::string())));
}

}  // namespace strings

inline constexpr NamedBehavior strings_family[] = {
    {"chomp", {.compute = strings::chomp}},
    {"endswith", {.compute = strings::endswith}},
    {"indent", {.compute = strings::indent}},
    {"join", {.compute = strings::join, .rule = strings::joined_parts}},
    {"lower", {.compute = strings::lower}},
    {"split", {.compute = strings::split}},
    {"startswith", {.rule = strings::startswith}},
    {"strcontains", {.compute = strings::strcontains}},
    {"strrev", {.compute = strings::strrev}},
    {"substr", {.compute = strings::substr}},
    {"title", {.compute = strings::title}},
    {"trim", {.compute = strings::trim}},
    {"trimprefix", {.compute = strings::trimprefix}},
    {"trimspace", {.compute = strings::trimspace}},
    {"trimsuffix", {.compute = strings::trimsuffix}},
    {"upper", {.compute = strings::upper}},
};

}  // namespace tfpp::detail::functions
