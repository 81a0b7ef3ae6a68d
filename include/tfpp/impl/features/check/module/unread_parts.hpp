// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/used_providers.hpp>

#include <cstddef>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// In JSON syntax, an invalid `error_message` of a variable validation causes only a warning.
inline constexpr std::string_view literal_message_note =
    " Terraform falls back to the literal text of this message.";

/// Returns whether any provisioner reads `argument` from the connection of its resource.
bool is_inherited_by_provisioner(const BlockView& resource, std::string_view argument);

/// Downgrades load errors to warnings in the parts of a module that Terraform never reads.
///
/// The loader sees one file at a time and checks all of it. Terraform decodes bodies and parses
/// templates only on demand, after it has merged the files. It therefore accepts errors in unused
/// provider configurations and in anything that an override file replaces.
class UnreadParts {
 public:
  explicit UnreadParts(const CheckedModule& module, ChildLookup child_of = {})
      : module_(module), overrides_(module), providers_(module, std::move(child_of)) {}

  /// Returns `loaded` with the errors in unread parts turned into warnings.
  [[nodiscard]] Diagnostics downgrade(const Diagnostics& loaded);

 private:
  /// A position in the source text: a top-level block and the JSON keys that lead down from it.
  struct Position {
    BlockView block{};
    std::vector<std::string_view> keys{};

    [[nodiscard]] std::string_view key(std::size_t depth) const noexcept {
      return depth < keys.size() ? keys[depth] : std::string_view();
    }
  };

  /// Returns a sentence that explains why Terraform misses the error, or an empty view.
  std::string_view why_unread(const Diagnostic& error);

  bool is_replaced_value(const SourceRange& range);

  static bool is_in_validation_message(const Diagnostic& error, const Position& position);

  /// Terraform reads only the meta-arguments of an unused provider configuration.
  bool is_in_unused_provider(const Diagnostic& error, const Position& position);

  [[nodiscard]] bool is_overridden(const Diagnostic& error, const Position& position) const;

  /// A provisioner's connection is not checked against the schema if its resource also has one.
  [[nodiscard]] bool is_in_merged_connection(const Diagnostic& error,
                                             const Position& position) const;

  [[nodiscard]] bool is_in_replaced_connection_argument(const Diagnostic& error,
                                                        const Position& position) const;

  static bool is_in_value(const Diagnostic& error) {
    return error.violates(rules::template_syntax, rules::duplicate_object_attribute);
  }
  static bool is_schema_violation(const Diagnostic& error) {
    return error.violates(rules::missing_argument, rules::unknown_property,
                          rules::excluded_argument);
  }

  Position position_of(const SourceRange& range);

  Position position_in(const Document& document, std::size_t offset);

  const CheckedModule& module_;
  Overrides overrides_;
  ProviderUsage providers_;
  RootValues values_{module_.files()};
  std::unordered_map<const Document*, DocumentPlaces> places_{};
  std::unordered_map<std::string_view, const Document*> named_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/unread_parts.ipp>
#endif
