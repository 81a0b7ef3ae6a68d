// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The type in an `ObjectPattern` for local values, which are not blocks.
inline constexpr std::string_view local_value_type = "local";

/// A pattern for top-level blocks or local values, as lookups, edits and predicates take it.
/// `BlockFinder` finds the objects that it names.
///
/// It is an address with or without its prefix: `data.aws_ami.x` or `aws_ami.x`. `*` matches any
/// string and `?` one byte, and omitted labels match anything. So `aws` is every configuration of
/// that provider, but the address `provider.aws` is only the default one.
class ObjectPattern {
 public:
  /// @param type a block type, or `local_value_type`
  explicit ObjectPattern(std::string_view type, std::string_view text = "*");
  /// Reads a pattern whose prefix gives the type. Its wildcards also match dots, so `*` is
  /// anything.
  [[nodiscard]] static ObjectPattern of_any_type(std::string_view text);

  /// Returns the type of the objects, or an empty string if they may have any.
  [[nodiscard]] const std::string& type() const noexcept { return type_; }
  /// Returns the patterns for the labels, of which there is at least one.
  [[nodiscard]] const std::vector<std::string>& parts() const noexcept { return parts_; }
  /// Returns the pattern with the prefix that addresses have.
  [[nodiscard]] const std::string& text() const noexcept { return text_; }
  /// Returns whether it can name only one object of a module.
  [[nodiscard]] bool is_address() const;
  /// Returns the pattern for the object in `aws_kms_key.main[0].arn`.
  [[nodiscard]] ObjectPattern without_attributes() const;

  /// @param names the labels of a block of its type, and then the alias of a provider
  [[nodiscard]] bool matches(const std::vector<std::string_view>& names) const;
  [[nodiscard]] bool matches(BlockRef block) const;
  [[nodiscard]] bool matches_address(std::string_view address) const;

  /// Returns why it can match nothing, such as "has an instance key", or an empty string.
  [[nodiscard]] std::string problem(std::string_view noun) const;
  /// Throws `Error` if it has a `problem`.
  /// @param given the text that the program has passed
  void require_valid(std::string_view given) const;

 private:
  std::string type_;
  std::vector<std::string> parts_{};
  std::string text_{};
  bool is_default_provider_ = false;
  bool spans_dots_ = false;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/object_pattern.ipp>
#endif
