// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/text/identifier.hpp>

#include <string>
#include <string_view>
#include <unordered_map>

/// Derives valid block names from arbitrary strings.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/configuration#identifiers
namespace tfpp {
inline namespace v1 {

/// Converts `text` to an identifier. Invalid characters become `_`, and `_` is prepended if the
/// first character is allowed only later in an identifier.
///
///     identifier("repo-001.js")  // repo-001_js
///     identifier("1st")          // _1st
///
/// Different strings can produce the same identifier. Use `Identifiers` to detect this.
///
/// @throws Error if `text` is not valid UTF-8.
[[nodiscard]] inline std::string identifier(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const detail::text::CodePoint code = detail::text::decode_utf8(text, at);
    if (code.length == 0)
      throw Error("cannot convert a string to an identifier: it is not valid UTF-8");
    if (out.empty() && !detail::text::starts_identifier(code.value)) out += '_';
    if (detail::text::continues_identifier(code.value)) {
      out += text.substr(at, code.length);
    } else if (at != 0) {
      out += '_';
    }
    at += code.length;
  }
  if (out.empty()) out = "_";
  return out;
}

/// Converts strings to identifiers and detects collisions between them.
///
///     Identifiers names;
///     for (const Repo& repo : repos) doc.add(Resource("github_repository", names(repo.name)));
class Identifiers {
 public:
  /// Returns `identifier(text)`. The same string may be passed more than once.
  /// @throws Error if a different string has already produced this identifier. The message names
  ///   both.
  const std::string& operator()(std::string_view text) {
    const auto [at, is_new] = texts_.try_emplace(identifier(text), text);
    if (!is_new && at->second != text) {
      detail::fail({"\"", at->second, "\" and \"", text, "\" both become the identifier ",
                    at->first, "; change one of them, or name one of the blocks explicitly"});
    }
    return at->first;
  }

 private:
  std::unordered_map<std::string, std::string> texts_{};
};

}  // namespace v1
}  // namespace tfpp
