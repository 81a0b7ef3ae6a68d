// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>
#include <tfpp/impl/language/credentials/password_settings.hpp>
#include <tfpp/impl/language/credentials/secret_filter.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

/// Recognizes passwords inside strings, and signs of secrets in text that cannot be parsed.
namespace tfpp::detail {

/// Stands for a secret in a message.
inline constexpr std::string_view hidden_text = "(sensitive value)";

/// Returns whether `is_sought` accepts any identifier in `source`. It gets views into `source`.
inline bool has_name(std::string_view source, FunctionRef<bool(std::string_view)> is_sought) {
  for (std::size_t at = 0, end = 0; at < source.size(); at = end + 1) {
    end = text::identifier_end(source, at);
    if (end != at && is_sought(source.substr(at, end - at))) return true;
  }
  return false;
}

/// Returns the part of `source` that follows `part`, which must be a view into it.
inline std::string_view text_after(std::string_view part, std::string_view source) noexcept {
  return source.substr(static_cast<std::size_t>(part.data() - source.data()) + part.size());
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
    if (host.contains('@') && (is_http || host.find(':') < host.rfind('@')))
      return host.substr(0, (std::max)(host.rfind('@'), std::size_t{1}));
    std::string_view url = source.substr(at, longest);
    url = url.substr(0, url.find_first_of("\" \n"));
    // The password may contain an unescaped slash. Do not mistake a port or `${...}` for one.
    const std::size_t colon = host.find(':');
    if (colon != npos && url.contains('@') && host.find_first_of("$[") == npos &&
        host.find_first_not_of("0123456789", colon + 1) != npos)
      return url.substr(0, url.rfind('@'));
    for (const std::string_view name : credential_parameters)
      if (const std::size_t start = url.find(name); start != npos)
        return url.substr(start, url.find_first_of("&;\\", start) - start);
  }
  return {};
}

/// Returns the login in `user:password@tcp(host)/db` or in an Oracle JDBC string, or an empty view.
inline std::string_view password_for_driver(std::string_view source) noexcept {
  constexpr std::string_view oracle = "jdbc:oracle:thin:";
  if (const std::size_t at = source.find(oracle); at != std::string_view::npos)
    return source.substr(0, source.find('@', at)).substr(at + oracle.size());
  const std::size_t end = source.find("@tcp(");
  return source.substr(0, end == std::string_view::npos ? 0 : end);
}

/// Returns whether `source` has a password in a URL, a connection string or a setting.
inline bool has_password(std::string_view source) {
  return !password_in_url(source).empty() || !password_for_driver(source).empty() ||
         !PasswordSettings::in(source).empty();
}

/// Returns where `text` has passwords, as views of it. One may have several lines.
inline PasswordSettings::Values passwords_in(std::string_view text) {
  PasswordSettings::Values passwords = PasswordSettings::in(text);
  for (const std::string_view line : text::lines_of(text)) {
    for (const auto search : {password_in_url, password_for_driver}) {
      for (std::string_view rest = line, found; !(found = search(rest)).empty();) {
        rest = text_after(found, rest);
        passwords.push_back(found.substr(found.find_first_of(":=") + 1));
      }
    }
  }
  return passwords;
}

/// Returns the strings that JSON has in a list or an object with the name of a credential.
inline PasswordSettings::Values strings_under_credentials(std::string_view json) {
  constexpr std::size_t npos = std::string_view::npos;
  PasswordSettings::Values found;
  std::size_t depth = 0;
  bool is_after_name = false;
  for (std::size_t at = 0; (at = json.find_first_of("\"{}[],", at)) != npos; ++at) {
    const bool may_open = std::exchange(is_after_name, false) || depth != 0;
    if ((json[at] == '{' || json[at] == '[') && may_open) ++depth;
    if ((json[at] == '}' || json[at] == ']') && depth != 0) --depth;
    if (json[at] != '"') continue;
    const std::size_t begin = at + 1;
    for (++at; at < json.size() && json[at] != '"'; ++at) at += json[at] == '\\' ? 1U : 0U;
    if (at >= json.size()) break;
    const std::size_t next = json.find_first_not_of(" \t\r\n", at + 1);
    const bool is_key = next != npos && json[next] == ':';
    if (!is_key && depth != 0) found.push_back(json.substr(begin, at - begin));
    is_after_name = is_key && names_credential(json.substr(begin, at - begin));
  }
  return found;
}

/// Calls `found` with each form in which a result of `passwords_in` may be copied.
inline void for_each_form(std::string_view password, FunctionRef<void(std::string_view)> found) {
  const text::Lines lines = text::lines_of(password);
  for (const std::string_view whole : lines) {
    std::string_view line = trimmed(whole);
    // A value without quotes runs on into the punctuation after it.
    line = line.substr(0, line.find_last_not_of(",)]}") + 1);
    // The other lines of a heredoc or a block may be ordinary ones.
    if (lines.size() > 1 && line.contains(' ')) continue;
    if (line == "Bearer" || line.starts_with("${") || line.starts_with("$${")) continue;
    found(line);
    if (line.contains('\\')) found(SecretFilter::unescaped(line));
    // As in `Bearer x`, `name:x` and Oracle's `name/x`.
    const std::string_view last = line.substr(line.find_last_of(" :/") + 1);
    if (last != line && last.size() >= SecretFilter::shortest_part) found(last);
  }
}

/// Returns whether a word of `text` is a secret in Base64. Compressed data counts as one.
inline bool is_encoded_secret(std::string_view text,
                              FunctionRef<bool(std::string_view)> is_secret) {
  constexpr std::string_view compressed = "H4sI";
  constexpr std::size_t shortest = 4;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = (std::min)(text.find_first_not_of(text::base64_digits, at), text.size());
    if (end - at < shortest) continue;
    std::string digits(text.substr(at, end - at));
    // The cut at the end of a long text may have left a single digit.
    digits.resize(digits.size() - (digits.size() % 4 == 1 ? 1 : 0));
    digits.append((4 - digits.size() % 4) % 4, '=');
    if (digits.starts_with(compressed) || is_secret(text::from_base64(digits).value_or("")))
      return true;
  }
  return false;
}

/// Returns whether text that cannot be parsed has a sign of a secret: the word `sensitive` or
/// `ephemeral`, the name of a credential, or a password.
inline bool mentions_secret(std::string_view source) {
  const auto is_sign = [](std::string_view name) {
    return misspells(name, "sensitive") || name == "ephemeral" || name == "SecureString" ||
           names_credential(name);
  };
  // JSON may escape the slashes of a URL.
  return has_name(source, is_sign) || has_password(source) || source.contains(R"(:\/\/)");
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

}  // namespace tfpp::detail
