// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>

#include <string>
#include <string_view>

/// Formats products and versions for messages.
///
///     target_text({Product::opentofu, {1, 8}});  // "OpenTofu 1.8"
namespace tfpp::grammar {

/// Formats a version: `1.5`.
[[nodiscard]] inline std::string version_text(Version version) {
  return detail::joined({std::to_string(version.major), ".", std::to_string(version.minor)});
}

/// Returns `Terraform` or `OpenTofu`.
[[nodiscard]] constexpr std::string_view product_name(Product product) {
  return product == Product::terraform ? "Terraform" : "OpenTofu";
}

/// Formats a target: `Terraform 1.5`, or just `Terraform` for the latest version.
[[nodiscard]] inline std::string target_text(Target target) {
  const std::string_view name = product_name(target.product);
  if (target.version == latest) return std::string(name);
  return detail::joined({name, " ", version_text(target.version)});
}

/// Describes the versions that support a feature: `It requires Terraform 1.14 or later.`
[[nodiscard]] inline std::string since_text(Since since) {
  if (since == experimental) return "Only experimental builds support it.";
  const auto versions = [](Product product, Version first) {
    if (first == Version{}) return detail::joined({"any version of ", product_name(product)});
    return detail::joined({target_text({product, first}), " or later"});
  };
  std::string text = "It requires ";
  if (since.terraform != never) text += versions(Product::terraform, since.terraform);
  if (since.terraform != never && since.opentofu != never) text += ", or ";
  if (since.opentofu != never) text += versions(Product::opentofu, since.opentofu);
  return text + '.';
}

/// Explains that `target` does not support `feature`, and names the versions `since` that do.
[[nodiscard]] inline std::string unavailable_text(std::string_view feature, Since since,
                                                  Target target) {
  return detail::joined(
      {target_text(target), " does not support ", feature, ". ", since_text(since)});
}

}  // namespace tfpp::grammar
