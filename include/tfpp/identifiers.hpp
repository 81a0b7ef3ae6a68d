// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>

#include <string>
#include <string_view>
#include <unordered_map>

/// Derives valid block names from arbitrary strings.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/configuration#identifiers
namespace tfpp {

/// Converts `text` to an identifier. Invalid characters become `_`, and `_` is prepended if the
/// first character is allowed only later in an identifier.
///
///     identifier("repo-001.js")  // repo-001_js
///     identifier("1st")          // _1st
///
/// Different strings can produce the same identifier. Use `Identifiers` to detect this.
///
/// @throws Error if `text` is not valid UTF-8.
[[nodiscard]] std::string identifier(std::string_view text);

/// Converts strings to identifiers and detects collisions between them.
///
///     Identifiers names;
///     for (const Repo& repo : repos) doc.add(Resource("github_repository", names(repo.name)));
class Identifiers {
 public:
  /// Returns `identifier(text)`. The same string may be passed more than once.
  /// @throws Error if a different string has already produced this identifier. The message names
  ///   both.
  const std::string& operator()(std::string_view text);

 private:
  std::unordered_map<std::string, std::string> texts_{};
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/base/text/identifiers.ipp>
#endif
