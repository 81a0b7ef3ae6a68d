// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>

#include <source_location>
#include <string_view>

namespace tfpp {
inline namespace v1 {

/// A `language` block: which OpenTofu a module is written for (OpenTofu 1.12). Terraform does not
/// have it.
///
///     Language().compatible_with(">= 1.12").edition("tofu2024")
///
///     "language": { "compatible_with": { "opentofu": ">= 1.12" }, "edition": "tofu2024" }
class Language : public FluentBody<Language> {
 public:
  explicit Language(const std::source_location& where = std::source_location::current())
      : FluentBody(grammar::language_block, "language", {}, where) {}

  /// Which versions of OpenTofu may run the module.
  Language& compatible_with(std::string_view opentofu_versions,
                            const std::source_location& where = std::source_location::current())
      TFPP_LIFETIMEBOUND {
    return block("compatible_with", {{"opentofu", opentofu_versions}}, where);
  }
  /// Which edition of the language: `tofu2024`.
  Language& edition(std::string_view edition) TFPP_LIFETIMEBOUND { return set("edition", edition); }
};

}  // namespace v1
}  // namespace tfpp
