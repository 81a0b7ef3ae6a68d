// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <string_view>

namespace tfpp::detail {

/// What Terraform puts before a provider source that has no host.
inline constexpr std::string_view default_host_prefix = "registry.terraform.io/";

/// Returns whether a provider needs no configuration, and so is often used without being declared.
constexpr bool is_utility_provider(std::string_view name) noexcept {
  return grammar::has_word(
      "archive cloudinit dns external http local null random template terraform time tls", name);
}

/// Returns whether a provider is so widely used that a name with its prefix is most likely its
/// type. That leaves out ordinary words, such as `http`, `local` and `time`.
constexpr bool is_well_known_provider(std::string_view name) noexcept {
  return grammar::has_word(
      "alicloud aws awscc azapi azuread azurerm cloudflare databricks datadog digitalocean google "
      "hcloud helm kubernetes null oci openstack random terraform tfe tls vault vsphere",
      name);
}

/// Returns whether a host is reserved for repositories, and so cannot be a module registry.
constexpr bool is_repository_host(std::string_view host) noexcept {
  return host == "github.com" || host == "bitbucket.org";
}

}  // namespace tfpp::detail
