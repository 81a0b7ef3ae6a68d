// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/load/json/lexer.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Converts byte offsets to Terraform's lines and columns. Construction scans the whole
/// text, so defer it until there is something to report. The text must outlive this object.
class SourceText {
 public:
  /// @param name The file name, or empty if the text did not come from a file.
  SourceText(std::string name, std::string_view text, Syntax syntax = Syntax::json);

  [[nodiscard]] std::string_view text() const noexcept { return text_; }

  /// Returns the position of a byte, clamped to the end of the text. A byte inside a character gets
  /// the column of the next character. Logarithmic, regardless of line length.
  [[nodiscard]] SourcePosition position(std::size_t offset) const;

  [[nodiscard]] SourceRange range(std::size_t begin, std::size_t end) const;

  /// Returns the line that contains `offset`, without its line ending.
  [[nodiscard]] std::string_view line(std::size_t offset) const noexcept;

  /// Sets the range and the snippet of a diagnostic. A long line is cropped around the range. The
  /// caller must pass the result to `screen_excerpt`.
  void quote(Diagnostic& diagnostic, std::size_t begin, std::size_t end) const;
  /// Like `quote`, but leaves out a snippet that the `ExcerptScreen` hides.
  void locate(Diagnostic& diagnostic, std::size_t begin, std::size_t end) const;

 private:
  /// The number of bytes between marks, which bounds the work of a lookup.
  static constexpr std::size_t distance = 1024;

  struct Cursor {
    SourcePosition position{};
    JsonStepper stepper{};
  };

  /// In native syntax, every grapheme cluster but a byte order mark takes one column.
  [[nodiscard]] JsonStepper::Step native_step(std::size_t at) const noexcept {
    return {text::cluster_size(text_, at), at < text::byte_order_mark_length(text_) ? 0U : 1U};
  }

  void advance(Cursor& cursor) const noexcept;

  [[nodiscard]] std::size_t line_begin(std::size_t offset) const noexcept;

  static bool is_continuation_byte(char c) noexcept {
    return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
  }

  std::string name_;
  std::string_view text_;
  Syntax syntax_;
  /// Made for the first snippet.
  mutable ExcerptScreen screen_{{}, false};
  mutable bool has_screen_ = false;
  PlainArray<Cursor> marks_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/json/source_text.ipp>
#endif
