// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/text/identifier.hpp>

#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp {
inline namespace v1 {

/// Any text as an identifier, for names of blocks that are made from data. Linear.
///
///     identifier("repo-001.js")        repo-001_js
///     identifier("1st")                _1st
///
/// What cannot be in an identifier becomes `_`; one comes first where the text cannot start one.
/// Two texts can become the same identifier: see `Identifiers`.
/// @throws Error unless `text` is UTF-8.
[[nodiscard]] inline std::string identifier(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const detail::text::CodePoint code = detail::text::decode_utf8(text, at);
    if (code.length == 0) throw Error("text that becomes an identifier must be UTF-8");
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

/// Identifiers of many texts, each for one text.
///
///     Identifiers names;
///     for (const Repo& repo : repos) doc.add(Resource("github_repository", names(repo.name)));
class Identifiers {
 public:
  /// The same as `identifier`; again the same for the same text. Constant time on average, plus the
  /// size of the text.
  /// @throws Error when another text has become the same identifier, naming both.
  const std::string& operator()(std::string_view text) {
    const auto [at, is_new] = texts_.try_emplace(identifier(text), text);
    if (!is_new && at->second != text) {
      detail::fail({"\"", at->second, "\" and \"", text, "\" both become the identifier ",
                    at->first, "; change one of them, or name one block by hand"});
    }
    return at->first;
  }

 private:
  std::unordered_map<std::string, std::string> texts_{};
};

}  // namespace v1
}  // namespace tfpp
