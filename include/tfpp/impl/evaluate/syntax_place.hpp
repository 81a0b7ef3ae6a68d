// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/syntax/tree.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// The source range that Terraform reports for a node.
struct SyntaxPlace {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Finds the source ranges of nodes, including the parentheses and quotes that the tree omits. The
/// search stops at a comment.
class SyntaxPlaces {
 public:
  /// @param source the text that the tree was parsed from
  explicit SyntaxPlaces(std::string_view source) noexcept : source_(source) {}

  /// Returns the text of a node, without the parentheses around it.
  [[nodiscard]] std::string_view text(const SyntaxNode& node) const noexcept {
    return source_.substr(node.begin_offset(), node.end_offset() - node.begin_offset());
  }

  /// Returns the node's range with its enclosing parentheses and quotes.
  [[nodiscard]] SyntaxPlace whole(const SyntaxNode& node) const {
    return Access::has(node, enclosed) ? around(inner(node)) : inner(node);
  }
  /// Returns the node's range without them.
  [[nodiscard]] SyntaxPlace inner(const SyntaxNode& node) const;

  /// Returns the range from Terraform's start position to the end of the node. That position
  /// depends on the kind of node; for an index it is the bracket.
  [[nodiscard]] SyntaxPlace start(const SyntaxNode& node) const;

 private:
  static bool has_leading_child(const SyntaxNode& node) noexcept {
    return node.kind() == SyntaxKind::binary || node.kind() == SyntaxKind::conditional ||
           node.kind() == SyntaxKind::postfix;
  }

  [[nodiscard]] std::size_t start_of(const SyntaxNode& node) const;

  /// Returns true if `${""}`, which the tree omits, begins at this offset.
  [[nodiscard]] bool begins_with_empty_text(std::size_t at) const;

  /// Returns true if the quoted string at the start of `text` has the form `"${...}"`.
  static bool is_single_interpolation(std::string_view text) noexcept;

  /// Returns the start of a literal, which is inside the quotes if it was interpolated.
  [[nodiscard]] std::size_t start_of_text(std::size_t at) const;

  [[nodiscard]] std::size_t start_of_steps(const SyntaxNode& node) const;

  /// Extends a range over the directly enclosing parentheses and `"${ }"`.
  /// @param quote if not null, receives the offset of the first enclosing quote
  [[nodiscard]] SyntaxPlace around(SyntaxPlace place, std::size_t* quote = nullptr) const;

  /// Returns true if the parenthesis at the end opens a function call.
  static bool is_call(std::string_view before) noexcept;
  static bool is_word_character(char c) noexcept;

  static std::string_view trimmed_end(std::string_view text) noexcept;
  static std::string_view trimmed_start(std::string_view text) noexcept;

  std::string_view source_;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/syntax_place.ipp>
#endif
