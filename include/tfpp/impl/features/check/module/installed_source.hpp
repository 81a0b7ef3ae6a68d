// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

inline std::vector<std::string_view> nonempty_parts(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find(separator));
    text.remove_prefix((std::min)(part.size() + 1, text.size()));
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

/// A remote source in a form that is equal for all its spellings. `init` records a source with its
/// shorthands expanded, and Terraform and OpenTofu expand them differently.
class InstalledSource {
 public:
  explicit InstalledSource(std::string_view source) {
    const RemoteSource parts(source);
    method_ = parts.method();
    if (RegistrySource::matches(source)) {
      read_registry(parts.package());
    } else {
      read_package(parts);
    }
    add_directories(parts.subdirectory());
    for (const std::string_view parameter : nonempty_parts(parts.query(), '&'))
      query_.push_back(decoded(parameter));
    std::ranges::sort(query_);
  }

  friend bool operator==(const InstalledSource&, const InstalledSource&) = default;

 private:
  /// Replaces each `%XX` with its byte.
  static std::string decoded(std::string_view text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
      const auto byte = text[i] == '%' ? text::from_hex(text.substr(i + 1, 2)) : std::nullopt;
      if (byte && !byte->empty()) {
        out += *byte;
        i += 2;
      } else {
        out += text[i];
      }
    }
    return out;
  }

  void read_registry(std::string_view address) {
    method_ = "registry";
    const bool has_host = nonempty_parts(address, '/').size() == 4;
    const std::size_t name = has_host ? address.find('/') + 1 : 0;
    std::string host = in_lowercase(address.substr(0, name));
    if (host.ends_with(":443/")) host.erase(host.size() - 5, 4);
    const bool is_public = host == default_host_prefix || host == "registry.opentofu.org/";
    package_ = joined({is_public ? std::string_view() : host, address.substr(name)});
  }

  void read_package(const RemoteSource& parts) {
    // An SSH address is not a URL, so a `%` in it is literal.
    const std::string package =
        parts.is_ssh_address() ? std::string(parts.package()) : decoded(parts.package());
    const std::string_view host = std::string_view(package).substr(0, package.find('/'));
    const std::string_view path = std::string_view(package).substr(host.size());
    std::string_view method;
    if (parts.is_url()) {
      package_ = package;
    } else if (parts.is_ssh_address()) {
      method = "git";
      const std::size_t colon = package.find(':');
      const std::string_view rest = std::string_view(package).substr(colon + 1);
      package_ =
          joined({"ssh://", package.substr(0, colon), rest.starts_with('/') ? "" : "/", rest});
    } else if (is_repository_host(host)) {
      method = "git";
      read_repository(host, path);
    } else if (host.ends_with(".amazonaws.com")) {
      method = "s3";
      read_bucket(host, path);
    } else if (host.ends_with("googleapis.com")) {
      method = "gcs";
      package_ = "https://" + package;
    } else {
      package_ = "file://" + package;
    }
    if (method_.empty()) method_ = method;
  }

  /// On GitHub, what follows `HOST/OWNER/NAME` is a subdirectory.
  void read_repository(std::string_view host, std::string_view path) {
    const std::size_t end = host == "bitbucket.org"
                                ? path.size()
                                : (std::min)(path.find('/', path.find('/', 1) + 1), path.size());
    const std::string_view name = path.substr(0, end);
    package_ = joined({"https://", host, name, name.ends_with(".git") ? "" : ".git"});
    add_directories(path.substr(end));
  }

  /// A bucket in the host's name moves to the start of the path.
  void read_bucket(std::string_view host, std::string_view path) {
    const std::size_t dot = host.find('.');
    package_ = nonempty_parts(host, '.').size() == 3
                   ? joined({"https://", host, path})
                   : joined({"https://", host.substr(dot + 1), "/", host.substr(0, dot), path});
  }

  void add_directories(std::string_view path) {
    for (const std::string_view name : nonempty_parts(path, '/')) {
      if (name == ".." && !directories_.empty()) {
        directories_.pop_back();
      } else if (name != ".") {
        directories_.emplace_back(name);
      }
    }
  }

  std::string method_{};
  std::string package_{};
  std::vector<std::string> directories_{};
  std::vector<std::string> query_{};
};

inline std::vector<std::string_view> prerelease_words(const ParsedVersion& version) {
  const std::string_view text = version.suffix.substr(version.suffix.starts_with('-') ? 1 : 0);
  return nonempty_parts(text.substr(0, text.find('+')), '.');
}

/// Orders two versions that have the same numbers.
inline int compare_prereleases(const ParsedVersion& a, const ParsedVersion& b) {
  if (a.is_prerelease() != b.is_prerelease()) return a.is_prerelease() ? -1 : 1;
  const std::vector<std::string_view> left = prerelease_words(a);
  const std::vector<std::string_view> right = prerelease_words(b);
  const auto is_number = [](std::string_view word) {
    return std::ranges::all_of(word, is_version_digit);
  };
  const auto [x, y] = std::ranges::mismatch(left, right);
  if (x == left.end() && y == right.end()) return 0;
  // Unlike in Semantic Versioning, an additional word that is not a number makes a version older.
  if (x == left.end()) return is_number(*y) ? -1 : 1;
  if (y == right.end()) return is_number(*x) ? 1 : -1;
  if (is_number(*x) != is_number(*y)) return is_number(*x) ? -1 : 1;
  return is_number(*x) ? compare_versions(parse_version(*x), parse_version(*y)) : x->compare(*y);
}

/// Returns whether the `version` argument of a call allows the installed version.
inline bool allows_module_version(std::string_view constraint, std::string_view version) {
  const ParsedVersion own = parse_version(version);
  return all_comparisons(constraint, [&](const VersionComparison& each) {
    const ParsedVersion bound = parse_version(each.version);
    int by_numbers = compare_versions(own, bound);
    if (by_numbers == 0) by_numbers = int{own.has_rest} - int{bound.has_rest};
    // Terraform ignores the prerelease if the bound has a fourth number.
    const int order =
        by_numbers != 0 || bound.count > 3 ? by_numbers : compare_prereleases(own, bound);
    if (each.op == "=" || each.op == "!=") return (order == 0) == (each.op == "=");
    // A range holds a prerelease only if its bound is a prerelease of the same version.
    if (own.is_prerelease() && (!bound.is_prerelease() || by_numbers != 0)) return false;
    if (each.op != "~>")
      return order == 0 ? each.op.ends_with('=') : (order < 0) == each.op.starts_with('<');
    return order >= 0 && own.is_prerelease() == bound.is_prerelease() && bound.count <= 3 &&
           std::equal(own.numbers, own.numbers + bound.count - 1, bound.numbers);
  });
}

}  // namespace tfpp::detail
