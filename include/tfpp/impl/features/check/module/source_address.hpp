// SPDX-License-Identifier: BSL-1.0
#pragma once

// The forms of a module's source.
// See https://developer.hashicorp.com/terraform/language/modules/sources

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/grammar/registry.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Recognizes registry module addresses: `[HOST/]NAMESPACE/NAME/SYSTEM[//SUBDIRECTORY]`.
class RegistrySource {
 public:
  static bool matches(std::string_view source) {
    std::vector<std::string_view> parts;
    std::string_view rest = source.substr(0, source.find("//"));
    for (bool is_last = false; !is_last && parts.size() <= 4;) {
      const std::size_t slash = rest.find('/');
      is_last = slash == std::string_view::npos;
      parts.push_back(rest.substr(0, slash));
      rest.remove_prefix(is_last ? rest.size() : slash + 1);
    }
    if (parts.size() != 3 && parts.size() != 4) return false;
    const bool has_host = parts.size() == 4;
    const std::size_t first = has_host ? 1 : 0;
    return (!has_host || is_host(parts[0])) && is_name(parts[first]) && is_name(parts[first + 1]) &&
           is_system(parts[first + 2]);
  }

 private:
  static constexpr std::size_t max_length = 64;

  static bool is_lower_or_digit(char c) noexcept {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
  }
  static bool is_letter_or_digit(char c) noexcept {
    return is_lower_or_digit(c) || (c >= 'A' && c <= 'Z');
  }
  static bool is_name(std::string_view text) noexcept {
    const auto may_be_inside = [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_'; };
    return !text.empty() && text.size() <= max_length && is_letter_or_digit(text.front()) &&
           is_letter_or_digit(text.back()) && std::ranges::all_of(text, may_be_inside);
  }
  static bool is_system(std::string_view text) noexcept {
    return !text.empty() && text.size() <= max_length &&
           std::ranges::all_of(text, is_lower_or_digit);
  }
  /// A registry host must contain a dot and must not be a known version control host.
  static bool is_host(std::string_view text) {
    const std::string host = in_lowercase(text);
    return host.find('.') != std::string::npos && is_registry_host(host) &&
           !is_repository_host(host);
  }
};

/// Splits the addresses of remote modules: `[METHOD::]PACKAGE[//SUBDIRECTORY][?QUERY]`.
class RemoteSource {
 public:
  explicit RemoteSource(std::string_view source) noexcept {
    if (const std::size_t mark = source.find('?'); mark != npos) {
      query_ = source.substr(mark + 1);
      source = source.substr(0, mark);
    }
    const std::size_t scheme = source.find("://");
    const std::size_t slashes = source.find("//", scheme == npos ? 0 : scheme + 3);
    package_ = source.substr(0, slashes);
    if (slashes != npos) subdirectory_ = source.substr(slashes + 2);
    const std::size_t method = package_.find_first_not_of(alphanumeric);
    if (method != 0 && method != npos && package_.substr(method).starts_with("::") &&
        method + 2 != package_.size()) {
      method_ = package_.substr(0, method);
      package_.remove_prefix(method + 2);
    }
  }

  [[nodiscard]] std::string_view method() const noexcept { return method_; }
  [[nodiscard]] std::string_view package() const noexcept { return package_; }
  [[nodiscard]] std::string_view subdirectory() const noexcept { return subdirectory_; }
  [[nodiscard]] std::string_view query() const noexcept { return query_; }

  /// Returns whether the package is a URL, an absolute path on any system, or a shorthand that
  /// Terraform knows.
  [[nodiscard]] bool is_recognized() const noexcept {
    if (is_url() || is_ssh_address()) return true;
    if (package_.starts_with("github.com/")) return std::ranges::count(package_, '/') >= 2;
    return package_.starts_with('/') || package_.starts_with("\\\\") ||
           package_.starts_with("bitbucket.org/") || package_.find(".amazonaws.com/") != npos ||
           package_.find("googleapis.com/") != npos;
  }

  /// Only the scheme is checked.
  [[nodiscard]] bool is_url() const noexcept {
    const std::size_t end = package_.find_first_not_of(in_scheme);
    return end != npos && package_[end] == ':' && letters.find(package_.front()) != npos;
  }
  /// Matches `git@HOST:PATH`.
  [[nodiscard]] bool is_ssh_address() const noexcept {
    constexpr std::string_view user = "git@";
    const std::size_t colon = package_.find(':');
    return package_.starts_with(user) && colon > user.size() && colon < package_.size() - 1;
  }

  /// Returns whether the subdirectory is outside the package. Terraform overlooks a lone `..`.
  [[nodiscard]] bool leaves_package() const noexcept {
    std::size_t ups = 0;
    std::size_t depth = 0;
    for (std::string_view rest = subdirectory_; !rest.empty();) {
      const std::string_view name = rest.substr(0, rest.find('/'));
      rest.remove_prefix((std::min)(name.size() + 1, rest.size()));
      if (name.empty() || name == ".") continue;
      if (name != "..") {
        ++depth;
      } else if (depth != 0) {
        --depth;
      } else {
        ++ups;
      }
    }
    return ups != 0 && ups + depth > 1;
  }

 private:
  static constexpr std::size_t npos = std::string_view::npos;
  static constexpr std::string_view in_scheme =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-.";
  static constexpr std::string_view alphanumeric = in_scheme.substr(0, 62);
  static constexpr std::string_view letters = in_scheme.substr(0, 52);

  std::string_view method_{};
  std::string_view package_{};
  std::string_view subdirectory_{};
  std::string_view query_{};
};

/// Returns whether a source names a package that `init` installs.
inline bool is_remote_source(std::string_view source) {
  return !is_local_source(source) &&
         (RegistrySource::matches(source) || RemoteSource(source).is_recognized());
}

}  // namespace tfpp::detail
