// SPDX-License-Identifier: BSL-1.0
#pragma once

// The URLs and connection strings in backend settings.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether a header, variable or parameter in the settings of a backend may hold a secret.
/// That decides what a reader of the state copies, so these words must not change.
inline bool names_secret_in_backend(std::string_view name) {
  const std::string lower = in_lowercase(name);
  for (const auto* word : {"auth", "cookie", "credential", "key", "pass", "secret", "token"})
    if (lower.contains(word)) return true;
  return false;
}

/// The parts of `scheme://user@host/path?query`. The scheme is optional.
struct UrlParts {
  explicit UrlParts(std::string_view text) {
    const auto take = [&](std::size_t size) {
      const std::string_view part = text.substr(0, size);
      text.remove_prefix(part.size());
      return part;
    };
    if (const std::size_t end = text.find("://"); end < text.find('/')) scheme = take(end + 3);
    host = take(text.find_first_of("/?"));
    user = host.substr(0, host.rfind('@') + 1);
    host.remove_prefix(user.size());
    path = take(text.find('?'));
    query = text;
  }

  /// Returns the same text for URLs that differ only in scheme, user, case of the host, default
  /// port or a final slash.
  [[nodiscard]] std::string place() const {
    std::string name = in_lowercase(host);
    if (name.ends_with(":80") || name.ends_with(":443")) name.resize(name.rfind(':'));
    if (name == "localhost" || name.starts_with("localhost:")) name.replace(0, 9, "127.0.0.1");
    return joined({name, path.substr(0, path.find_last_not_of('/') + 1), query});
  }

  /// Each part includes its separator.
  std::string_view scheme{};
  std::string_view user{};
  std::string_view host{};
  std::string_view path{};
  std::string_view query{};
};

/// A PostgreSQL connection string: a URL, or pairs such as `host=db dbname=states`.
class PostgresConnection {
 public:
  explicit PostgresConnection(std::string_view text) {
    const UrlParts url(text);
    if (url.scheme != "postgres://" && url.scheme != "postgresql://") {
      read_pairs(without_padding(text), " \t\n");
      return;
    }
    const std::size_t colon = url.host.ends_with(']') ? url.host.size() : url.host.rfind(':');
    values_["host"] = url.host.substr(0, colon);
    if (colon < url.host.size()) values_["port"] = url.host.substr(colon + 1);
    values_["user"] = url.user.substr(0, url.user.find_first_of(":@"));
    if (!url.path.empty()) values_["dbname"] = url.path.substr(1);
    // A password with a slash in it ends up in the path.
    if (url.user.contains(':') || url.path.contains('@')) may_hold_secret_ = true;
    if (!url.query.empty()) read_pairs(url.query.substr(1), "&");
  }

  [[nodiscard]] bool may_hold_secret() const noexcept { return may_hold_secret_; }

  /// Returns whether the string can be read, and has this parameter.
  [[nodiscard]] bool has(std::string_view name) const {
    return !get(name, "").empty() && get("", "").empty();
  }

  // These return the same text for all spellings.

  [[nodiscard]] std::string server() const {
    const std::string address = joined({get("host", "localhost"), ":", get("port", "5432")});
    return joined({UrlParts(address).place(), get("service", ""), get("", "")});
  }
  [[nodiscard]] std::string database() const { return std::string(get("dbname", get("user", ""))); }

 private:
  /// Removes the spaces around the `=` of each pair, and those in quotes.
  static std::string without_padding(std::string_view text) {
    std::string out;
    bool is_quoted = false;
    for (const char c : text) {
      if (c == '\'' && !out.ends_with('\\')) is_quoted = !is_quoted;
      if (c == '=') out.resize(out.find_last_not_of(" \t") + 1);
      if ((c != ' ' && c != '\t') ||
          (!is_quoted &&
           (!out.ends_with('=') || out.find('=', out.find_last_of(" \t\n") + 1) + 1 != out.size())))
        out += c;
    }
    return out;
  }

  [[nodiscard]] std::string_view get(std::string_view name, std::string_view fallback) const {
    const auto found = values_.find(name);
    return found == values_.end() || found->second.empty() ? fallback : found->second;
  }

  void read_pairs(std::string_view text, std::string_view separators) {
    while (!text.empty()) {
      const std::string_view pair = text.substr(0, text.find_first_of(separators));
      text.remove_prefix((std::min)(pair.size() + 1, text.size()));
      const std::size_t equals = pair.find('=');
      if (equals == std::string_view::npos) {
        // What cannot be read is kept under the empty name.
        values_[""] += pair;
        may_hold_secret_ = may_hold_secret_ || !pair.empty();
        continue;
      }
      std::string& value = values_[std::string(pair.substr(0, equals))] = pair.substr(equals + 1);
      std::erase(value, '\'');
      may_hold_secret_ = may_hold_secret_ || names_secret_in_backend(pair.substr(0, equals));
    }
  }

  std::map<std::string, std::string, std::less<>> values_{};
  bool may_hold_secret_ = false;
};

}  // namespace tfpp::detail
