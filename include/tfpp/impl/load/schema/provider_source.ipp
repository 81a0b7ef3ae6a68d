// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <system_error>
#include <vector>

namespace tfpp::detail {

inline bool is_ascii(std::string_view text) noexcept {
  for (const char c : text)
    if (static_cast<unsigned char>(c) >= 0x80) return false;
  return true;
}

TFPP_INLINE bool is_provider_part(std::string_view text) {
  return !is_ascii(text) || text::is_provider_local_name(in_lowercase(text));
}

TFPP_INLINE bool is_registry_host(std::string_view text) noexcept {
  if (!is_ascii(text)) return true;
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos) {
    std::uint16_t port = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data() + colon + 1, end, port);
    if (error != std::errc() || stop != end) return false;
    text = text.substr(0, colon);
  }
  char before = '.';
  for (const char c : text) {
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    const bool is_digit = c >= '0' && c <= '9';
    if (!is_letter && !is_digit && c != '-' && c != '.') return false;
    if ((c == '.' || c == '-') && before == '.') return false;
    if (c == '.' && before == '-') return false;
    before = c;
  }
  return !text.empty() && before != '-';
}

TFPP_INLINE std::string ProviderSource::text() const {
  return joined({host, "/", name_space, "/", type});
}

TFPP_INLINE std::string ProviderSource::short_text() const {
  return host.empty() ? joined({name_space, "/", type}) : text();
}

TFPP_INLINE ProviderSource ProviderSource::implied(std::string_view local_name) {
  // An empty host means the product's default registry.
  if (local_name == built_in_provider) {
    return {std::string(built_in_host), std::string(built_in_namespace), std::string(local_name)};
  }
  return {"", "hashicorp", in_lowercase(local_name)};
}

TFPP_INLINE ProviderSource ProviderSource::parse(std::string_view text, bool allows_underscores) {
  std::vector<std::string_view> parts;
  bool has_empty = false;
  for (std::size_t begin = 0; parts.size() <= 3;) {
    const std::size_t slash = text.find('/', begin);
    parts.push_back(text.substr(begin, slash - begin));
    has_empty = has_empty || parts.back().empty();
    if (slash == std::string_view::npos) break;
    begin = slash + 1;
  }
  ProviderSource out;
  const std::size_t count = parts.size();
  if (has_empty || count > 3) {
    return out.failed(
        "Invalid provider source string",
        "Expected a source of the form [HOST/][NAMESPACE/]TYPE, such as hashicorp/aws.");
  }
  out.type = in_lowercase(parts.back());
  out.name_space = count > 1 ? in_lowercase(parts[count - 2]) : "hashicorp";
  out.host = count > 2 ? in_lowercase(parts[0]) : "";
  if (!is_provider_part(out.type)) {
    return out.failed(
        "Invalid provider type",
        "The provider type (the last part of the source) must consist of letters and digits, "
        "optionally separated by single dashes. Expressions are not allowed here.");
  }
  if (count > 1) out.check_namespace(allows_underscores);
  return out;
}

TFPP_INLINE ProviderSource& ProviderSource::failed(std::string_view summary, std::string_view why) {
  error = Finding(rules::provider_source, summary, std::string(why));
  return *this;
}

TFPP_INLINE void ProviderSource::check_namespace(bool allows_underscores) {
  std::string plain = name_space;
  for (std::size_t i = 1; allows_underscores && i + 1 < plain.size(); ++i)
    if (plain[i] == '_') plain[i] = 'a';
  const bool is_legacy = name_space == "-";
  if (!is_legacy && !is_provider_part(plain)) {
    failed("Invalid provider namespace",
           "The provider namespace (the part before the type) must consist of letters and "
           "digits, optionally separated by single dashes.");
  } else if (!host.empty() && !is_registry_host(host)) {
    failed("Invalid provider source hostname",
           "A three-part source must begin with a registry hostname, such as "
           "registry.terraform.io.");
  } else if (is_legacy && !is_default_host()) {
    failed("Invalid provider namespace",
           "The legacy namespace \"-\" is allowed only in the default registry.");
  } else if (type.starts_with("terraform-")) {
    failed("Invalid provider type",
           "A provider type must not begin with \"terraform-\", even though its repository name "
           "does. Remove the \"terraform-provider-\" prefix.");
  }
  if (is_default_host()) host.clear();
}

}  // namespace tfpp::detail
