// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/registry.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether `text` is a valid provider namespace or type. Non-ASCII names are accepted and
/// left for Terraform to validate.
bool is_provider_part(std::string_view text);

/// Returns whether `text` is a valid registry hostname with an optional port.
bool is_registry_host(std::string_view text) noexcept;

/// A parsed provider source address: `[HOST/][NAMESPACE/]TYPE`.
struct ProviderSource {
  std::string host{};
  std::string name_space{};
  std::string type{};
  /// Set if the text is not a valid source address.
  std::optional<Finding> error{};

  /// Returns the normalized address, which is equal for all spellings of the same provider.
  [[nodiscard]] std::string text() const;
  /// Returns the address as people write it, without the hostname of a default registry.
  [[nodiscard]] std::string short_text() const;
  [[nodiscard]] bool is_built_in() const noexcept {
    return host == built_in_host && name_space == built_in_namespace;
  }

  /// Returns the provider that a local name implies when it has no `source`.
  static ProviderSource implied(std::string_view local_name);

  static ProviderSource parse(std::string_view text, bool allows_underscores = true);

 private:
  ProviderSource& failed(std::string_view summary, std::string_view why);

  void check_namespace(bool allows_underscores);
  [[nodiscard]] bool is_default_host() const noexcept {
    return host.empty() || host == "registry.terraform.io" || host == "registry.opentofu.org";
  }
};

/// Returns a `ProviderSource::text` for a message, with Terraform's registry if it has no host.
inline std::string with_default_host(const std::string& source) {
  return source.starts_with('/') ? std::string(default_host_prefix) + source.substr(1) : source;
}

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/schema/provider_source.ipp>
#endif
