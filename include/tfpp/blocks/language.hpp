// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>

#include <source_location>
#include <string_view>

/// OpenTofu's `language` block.
namespace tfpp {

/// A `language` block, which declares the OpenTofu versions that a module supports (OpenTofu 1.12).
/// Terraform does not have this block.
///
///     Language().compatible_with(">= 1.12")
///     // "language": {"compatible_with": {"opentofu": ">= 1.12"}}
///
/// @see https://opentofu.org/docs/language/settings/
class Language : public FluentBody<Language> {
 public:
  explicit Language(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::language_block, "language", {}, where) {}

  /// Constrains the OpenTofu versions that may run the module.
  ///
  ///     .compatible_with("~> 1.12")  // "compatible_with": {"opentofu": "~> 1.12"}
  Language& compatible_with(std::string_view opentofu_versions,
                            const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND;

  /// Selects the language edition.
  ///
  ///     .edition("tofu2024")  // "edition": "tofu2024"
  Language& edition(std::string_view edition) TFPP_LIFETIMEBOUND {
    return set("edition", edition, detail::no_location);
  }
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/language.ipp>
#endif
