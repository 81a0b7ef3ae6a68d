// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// How lines start and end. The default is the style of `terraform fmt`.
struct LineStyle {
  /// Precedes every line, and then `indent` follows once for each level.
  std::string_view margin{};
  std::string_view indent = "  ";
  bool adds_carriage_returns = false;
};

/// Sets the spaces between the tokens of valid native syntax as `terraform fmt` does: indentation,
/// spaces around operators, and the alignment of `=` and of comments. Takes linear time.
///
/// It works on one group of lines at a time. A group ends with a line that has nothing to align.
class Spacing {
 public:
  /// Appends the formatted text to `out`.
  void format(std::string_view text, std::string& out, const LineStyle& style = {});

  /// Appends the text to `out`, and formats only the groups that touch one of the sorted `offsets`.
  /// They keep their indentation.
  void realign(std::string_view text, std::string& out, const PlainArray<std::size_t>& offsets);

 private:
  static constexpr std::size_t none = std::string_view::npos;

  /// A token, or a comment of either kind. All comments have the type `line_comment`.
  struct Word {
    TokenType type = TokenType::end;
    TextSpan span{};
    std::size_t spaces = 0;
  };

  /// The words up to a line break. Heredocs and block comments do not end a line.
  struct Line {
    std::size_t begin = 0;
    std::size_t first = 0;
    std::size_t last = 0;
    std::size_t level = 0;
    /// The words that are aligned with those of the neighboring lines.
    std::size_t equals = none;
    std::size_t comment = none;

    [[nodiscard]] bool is_aligned() const noexcept { return equals != none || comment != none; }
  };

  void start(std::string_view text, const LineStyle& style);

  bool read_group();

  void read_line();

  void add(const Line& line, TokenType type, TextSpan span);

  /// Returns how many brackets the words from `first` up to `stop` leave open.
  [[nodiscard]] int opened_by(std::size_t first, TokenType stop) const noexcept;

  /// Returns the level of a line. All brackets that open on one line share a level.
  std::size_t level_after(int opened);

  /// Returns whether a space separates `word` from the `next` token. The first rule that applies
  /// wins.
  [[nodiscard]] bool needs_space(TokenType earlier, const Word& word,
                                 TokenType next) const noexcept;

  /// Returns whether a minus sign after this token is formatted as a negation.
  static bool precedes_operand(TokenType type) noexcept;

  /// Moves the word `cell` to the same column in each run of lines that have it.
  void align(std::size_t Line::* cell);

  /// Returns the number of columns before the word `end`.
  [[nodiscard]] std::size_t width(const Line& line, std::size_t end) const noexcept;

  void append_group(std::string& out, bool keeps_indentation) const;

  std::string_view text_{};
  LineStyle style_{};
  Lexer lexer_{};
  /// The offset past the last word that was read.
  std::size_t done_ = 0;
  /// `terraform fmt` keeps the spaces at the very end of a file.
  std::size_t final_spaces_ = 0;
  PlainArray<Word> words_{};
  PlainArray<Line> lines_{};
  /// For each level of indentation, the number of brackets that are still open.
  PlainArray<int> open_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/hcl/spacing.ipp>
#endif
