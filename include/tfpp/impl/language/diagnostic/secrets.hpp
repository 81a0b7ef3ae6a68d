// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic/finding.hpp>
#include <tfpp/grammar/backend_settings.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

/// Recognizes secrets in source text, for excerpts and for comparisons.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Stands for a secret in a message.
inline constexpr std::string_view hidden_text = "(sensitive value)";

/// Says whether a name is that of a secret.
using NameTest = FunctionRef<bool(std::string_view)>;

/// Returns the end of the first name in `source` that `is_secret`, or 0.
/// @param is_assigned Whether `=` or `:` must follow the name.
inline std::size_t end_of_name(std::string_view source, NameTest is_secret, bool is_assigned) {
  for (std::size_t at = 0, end = 0; at < source.size(); at = end + 1) {
    end = text::identifier_end(source, at);
    if (end == at || !is_secret(source.substr(at, end - at))) continue;
    const std::size_t next = source.find_first_not_of("\" \t", end);
    if (!is_assigned || (next < source.size() && (source[next] == '=' || source[next] == ':')))
      return end;
  }
  return 0;
}

/// Returns whether `name` is `secret`, or may be a misspelling of it.
constexpr bool resembles(std::string_view name, std::string_view secret) {
  if (name.empty() || (name.front() != secret.front() && name.back() != secret.back()))
    return false;
  // Two swapped letters are two edits.
  const bool has_same_letters = name.find_first_not_of(secret) == std::string_view::npos &&
                                secret.find_first_not_of(name) == std::string_view::npos;
  const std::size_t edits = secret.size() < 8 && !has_same_letters ? 1 : 2;
  return name == secret || (secret.size() > 4 && edit_distance(name, secret, edits) <= edits);
}

/// @param words Separated by spaces.
constexpr bool resembles_any(std::string_view name, std::string_view words) {
  for (std::size_t at = 0; at < words.size();) {
    const std::string_view word = words.substr(at, words.find(' ', at) - at);
    if (resembles(name, word)) return true;
    at += word.size() + 1;
  }
  return false;
}

/// Backends keep credentials under these names, and so do providers.
inline constexpr auto names_credential = [](std::string_view name) noexcept {
  for (const grammar::BackendRow& row : grammar::backend_rows)
    if (resembles_any(name, row.credentials)) return true;
  return ends_like_credential(name) || grammar::has_word(grammar::credential_holders, name);
};

inline constexpr auto names_provider_credential = [](std::string_view name) noexcept {
  return ends_like_provider_credential(name) || names_credential(name);
};

/// Returns whether `name` is that of a credential in a block of this type, or with this kind of
/// address. Only a schema knows the other secrets of a resource.
inline bool names_credential_in(std::string_view block, std::string_view name) noexcept {
  if (resembles_any(name, grammar::connection_credentials) || ends_like_credential(name))
    return true;
  if (resembles(block, "provider")) return names_provider_credential(name);
  return (resembles(block, "terraform") ||
          grammar::has_word("data local locals module run var variable variables", block)) &&
         names_credential(name);
}

/// Returns the user and password of the first URL in `source` that has a password, or such a
/// parameter of its query; or an empty view. Over HTTP, the user may be a token.
inline std::string_view password_in_url(std::string_view source) noexcept {
  constexpr std::size_t npos = std::string_view::npos;
  constexpr std::size_t longest = 2048;
  for (std::size_t at = 0; (at = source.find("://", at)) != npos;) {
    const bool is_http = source.substr(0, at).ends_with("https");
    at += 3;
    const std::string_view host = source.substr(at, source.find_first_of("/\" \n", at) - at);
    if (host.find('@') != npos && (is_http || host.find(':') < host.rfind('@')))
      return host.substr(0, (std::max)(host.rfind('@'), std::size_t{1}));
    std::string_view url = source.substr(at, longest);
    // The string ends where a function joins the password to it.
    if (const std::size_t end = url.find_first_of("@\n");
        end != npos && url[end] == '@' && (host.ends_with(':') || host.ends_with(":\\")) &&
        url.substr(host.size()).starts_with('"'))
      return url.substr(0, end);
    url = url.substr(0, url.find_first_of("\" \n"));
    // The password may contain an unescaped slash. Do not mistake a port or `${...}` for one.
    const std::size_t colon = host.find(':');
    if (colon != npos && url.find('@') != npos && host.find_first_of("$[") == npos &&
        host.find_first_not_of("0123456789", colon + 1) != npos)
      return url.substr(0, url.rfind('@'));
    for (const std::string_view name : {"password=", "pwd=", "secret=", "token=", "sshkey="})
      if (const std::size_t start = url.find(name); start != npos)
        return url.substr(start, url.find_first_of("&;\\", start) - start);
  }
  return {};
}

/// Returns the rest of `source` after the first `=` that gives a secret to a connection string such
/// as `Server=db;Password=x` or `host=db password=x`, or an empty view.
inline std::string_view password_in_settings(std::string_view source) noexcept {
  for (std::size_t at = 0, from = 0; (at = source.find('=', from)) != std::string_view::npos;
       from = at + 1) {
    const std::string_view before = source.substr(from, at - from);
    const std::size_t start = before.find_last_of("; \"\n") + 1;
    const std::string_view rest = source.substr(at + 1);
    // Unlike an argument, it is not the first word of its line.
    const bool is_in_string = start != 0 &&
                              before.find_last_not_of(' ', start - 1) != std::string_view::npos &&
                              before[before.find_last_not_of(' ', start - 1)] != '\n';
    if (is_in_string && start != before.size() && !rest.empty() && rest[0] != '"' &&
        rest[0] != ' ' && grammar::has_word(connection_string_credentials, before.substr(start)))
      return rest;
  }
  return {};
}

/// Returns whether `source` has a connection string with a literal password that is not a URL.
inline bool has_password_in_settings(std::string_view source) noexcept {
  if (has_credentials_of_driver(source)) return true;
  while (!(source = password_in_settings(source)).empty())
    if (!source.starts_with("${")) return true;
  return false;
}

/// Returns whether `source` has a password in a URL or in another kind of connection string.
inline bool has_password_in_url(std::string_view source) {
  if (!password_in_url(source).empty() || has_password_in_settings(source)) return true;
  // JSON may escape slashes.
  if (source.find(R"(:\/\/)") == std::string_view::npos) return false;
  std::string plain(source);
  std::erase(plain, '\\');
  return !password_in_url(plain).empty();
}

/// Returns a message without the passwords of URLs, which instance keys may have.
inline std::string without_passwords(std::string_view message) {
  std::string out;
  for (std::string_view found; !(found = password_in_url(message)).empty();) {
    const auto start = static_cast<std::size_t>(found.data() - message.data());
    out.append(message.substr(0, start)).append(hidden_text);
    message.remove_prefix(start + found.size());
  }
  return out.append(message);
}

/// Returns whether the source of a value, in either syntax, may hold more than references.
inline bool has_literal(std::string_view value) noexcept {
  if (value.starts_with("\"${") && value.ends_with("}\""))
    value = value.substr(3, value.size() - 5);
  if (value.empty() || grammar::has_word("true false null", value)) return false;
  // A lone word is a string that has lost its quotes.
  return value.find_first_of("\"<}") != std::string_view::npos ||
         !text::may_start_identifier(value[0]) || text::identifier_end(value, 0) == value.size();
}

/// Returns whether `source` may pass a literal to the function `sensitive`.
inline bool marks_literal(std::string_view source) noexcept {
  constexpr std::string_view call = "sensitive(";
  for (std::size_t at = 0; (at = source.find(call, at)) != std::string_view::npos;) {
    const bool is_other = at != 0 && text::may_start_identifier(source[at - 1]);
    at += call.size();
    const std::size_t end = is_other ? at : source.find(')', at);
    if (has_literal(source.substr(at, end - at))) return true;
    at = end;
  }
  return false;
}

/// Returns whether `source` has the word `default`, or a misspelling of it.
inline bool mentions_default(std::string_view source) {
  const auto is_default = [](std::string_view name) { return resembles(name, "default"); };
  return end_of_name(source, is_default, /*is_assigned=*/false) != 0;
}

/// Returns whether the source of a type may give a default to an attribute.
inline bool may_have_default(std::string_view type) noexcept {
  return type.find(',', type.find("optional(")) != std::string_view::npos;
}

/// Returns advice that quotes nothing, for the causes whose usual detail quotes the source.
constexpr std::string_view discreet_remedy(Cause cause) noexcept {
  if (cause == Cause::invalid_keyword)
    return "expected true, false or null; put strings and keys in double quotes";
  if (cause == Cause::invalid_number)
    return "invalid number; write it like -12.5e3, or put it in double quotes";
  if (cause == Cause::missing_colon) return "expected a colon after the key";
  return cause == Cause::missing_comma
             ? "expected a comma or a closing bracket after the previous value"
             : "";
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
