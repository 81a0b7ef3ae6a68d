// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/features/rewrite/expression_text.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Changes only the differing lines of a heredoc.
///
/// It compares printed templates, which have no strip markers. A line that ends in `~}` has lost
/// its line break there, so each template is first cut into *pieces*, one for each line of a
/// heredoc:
///
///     %{if a~}          "%{ if a }"
///     port: 443         "port: 443\n"
///
/// The caller must verify the result, because a strip marker also acts on its neighbors.
class HeredocRewriter {
 public:
  /// @param begin the offset of `<<` in `source`
  /// @param printed the heredoc's template
  HeredocRewriter(std::string_view source, std::size_t begin, std::string_view printed) {
    read_lines(source, begin);
    if (!cut_old(printed)) pieces_.clear();
  }

  /// Appends the edits that lead to the template `printed`. Returns false if no heredoc can end so.
  bool edit(std::string_view printed, ExpressionEdits& edits) const {
    const Pieces now = cut_new(printed);
    if (now.empty() || (!printed.ends_with('\n') && !ends_with_sequence(now.back()))) return false;
    const auto replace = [&](text::LineRange removed, text::LineRange added) {
      std::string lines;
      for (std::size_t j = added.begin; j < added.end; ++j) lines += line_for(now, j);
      edits.push_back({{start_of(removed.begin), start_of(removed.end)}, std::move(lines)});
    };
    if (pieces_.size() != lines_.size()) {
      replace({0, lines_.size()}, {0, now.size()});
      return true;
    }
    const std::string before = as_lines(pieces_);
    const std::string after = as_lines(now);
    const text::LineDiff difference(before, after);
    for (const auto& [removed, added] : difference.changes()) replace(removed, added);
    return true;
  }

 private:
  using Pieces = std::vector<std::string_view>;
  using Texts = std::unordered_set<std::string_view>;
  static constexpr std::size_t npos = std::string_view::npos;
  static constexpr std::string_view spaces = " \t\r";

  /// A line of the heredoc. The line breaks inside a sequence do not end it.
  struct Line {
    /// With its line break.
    std::string_view text{};
    /// Its interpolations and directives.
    std::vector<TextSpan> sequences{};
    /// Whether a strip marker removes its line break.
    bool is_joined = false;
  };

  /// Returns the outermost interpolations and directives of a template.
  static std::vector<TextSpan> sequences_in(std::string_view text) {
    std::vector<TextSpan> out;
    if (!text.contains('{')) return out;
    int depth = 0;
    for (Lexer lexer(text, Lexer::Start::template_text); lexer.next().type != TokenType::end;) {
      const Token& token = lexer.token();
      const int change = nesting_change(token.type);
      if (depth == 0 && change > 0) out.push_back({token.begin, text.size()});
      depth += change;
      if (depth == 0 && change < 0) out.back().end = token.end;
    }
    return out;
  }

  static bool ends_with_sequence(std::string_view piece) {
    const std::vector<TextSpan> sequences = sequences_in(piece);
    return !sequences.empty() && sequences.back().end == piece.size();
  }
  static bool starts_with_sequence(std::string_view text) noexcept {
    return text.starts_with("${") || text.starts_with("%{");
  }
  static bool is_blank(std::string_view text) noexcept { return without_outer_space(text).empty(); }
  static bool strips_before(std::string_view text) noexcept {
    return text.starts_with("${~") || text.starts_with("%{~");
  }
  static std::string_view indentation_of(std::string_view text) noexcept {
    return text.substr(0, text.find_first_not_of(" \t"));
  }

  // The old heredoc.

  void read_lines(std::string_view source, std::size_t begin) {
    std::string_view rest = source.substr(begin);
    const bool is_indented = rest[2] == '-';
    const std::string_view marker =
        without_outer_space(take_line(rest).substr(is_indented ? 3 : 2));
    source_ = source;
    const std::size_t first = source.size() - rest.size();
    end_ = first;
    while (!rest.empty() && without_outer_space(take_line(rest)) != marker)
      end_ = source.size() - rest.size();

    const std::string_view body = TextSpan{first, end_}.in(source);
    const std::vector<TextSpan> sequences = sequences_in(body);
    auto sequence = sequences.begin();
    for (std::size_t at = 0; at < body.size(); at += lines_.back().text.size()) {
      Line line;
      std::size_t end = body.find('\n', at);
      for (; sequence != sequences.end() && sequence->begin < end; ++sequence) {
        line.sequences.push_back({sequence->begin - at, sequence->end - at});
        if (sequence->end > end) end = (std::min)(body.find('\n', sequence->end), body.size() - 1);
      }
      line.text = body.substr(at, end + 1 - at);
      const std::size_t last = line.sequences.empty() ? 0 : line.sequences.back().end;
      line.is_joined =
          strips_before(body.substr(end + 1)) ||
          (line.text.substr(0, last).ends_with("~}") && is_blank(line.text.substr(last)));
      lines_.push_back(std::move(line));
    }
    if (is_indented) find_margin();
  }

  /// `<<-` ignores blank lines, and those that follow a joined one.
  void find_margin() {
    bool is_found = false;
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      const std::string_view text = lines_[i].text;
      if (is_blank(text) || (i != 0 && lines_[i - 1].is_joined)) continue;
      std::string_view own = indentation_of(text);
      if (strips_before(text.substr(own.size()))) own = {};
      if (!is_found || own.size() < margin_.size()) margin_ = own;
      is_found = true;
    }
  }

  /// Finds the piece of each line, by walking through both texts. They differ only in spaces and in
  /// the spelling of sequences; otherwise this returns false.
  bool cut_old(std::string_view printed) {
    const std::vector<TextSpan> sequences = sequences_in(printed);
    auto sequence = sequences.begin();
    std::size_t at = 0;
    const auto skip_spaces = [&] {
      at = (std::min)(printed.find_first_not_of(spaces, at), printed.size());
    };
    const auto take_words = [&](std::string_view literal) {
      for (const char c : literal) {
        if (c == '\n' || spaces.contains(c)) continue;
        skip_spaces();
        if (at == printed.size() || printed[at++] != c) return false;
      }
      return true;
    };
    for (const Line& line : lines_) {
      const std::size_t begin = at;
      std::size_t done = 0;
      for (const TextSpan own : line.sequences) {
        if (!take_words(TextSpan{done, own.begin}.in(line.text))) return false;
        skip_spaces();
        if (sequence == sequences.end() || sequence->begin != at) return false;
        note_spelling(sequence->in(printed), line, own);
        at = (sequence++)->end;
        done = own.end;
      }
      if (!take_words(line.text.substr(done))) return false;
      if (!line.is_joined) {
        skip_spaces();
        if (printed.substr(at++, 1) != "\n") return false;
      }
      pieces_.push_back(TextSpan{begin, at}.in(printed));
      indices_.emplace(pieces_.back(), pieces_.size() - 1);
    }
    return at == printed.size();
  }

  void note_spelling(std::string_view printed, const Line& line, TextSpan span) {
    const std::string_view own = span.in(line.text);
    const bool ends_line = own.ends_with("~}") && is_blank(line.text.substr(span.end));
    (ends_line ? line_ends_ : inside_lines_).insert(printed);
    has_joined_lines_ = has_joined_lines_ || ends_line;
    if (strips_before(own)) {
      if (span.begin == 0) line_starts_.insert(printed);
      if (span.begin != 0 && own[0] == '%' && is_blank(line.text.substr(0, span.begin)))
        directive_margin_ = line.text.substr(0, span.begin);
    }
    std::string plain(own);
    if (own.ends_with("~}")) plain.erase(plain.size() - 2, 1);
    if (strips_before(own)) plain.erase(2, 1);
    spellings_.emplace(printed, std::move(plain));
  }

  [[nodiscard]] std::size_t start_of(std::size_t line) const noexcept {
    if (line == lines_.size()) return end_;
    return static_cast<std::size_t>(lines_[line].text.data() - source_.data());
  }

  // The new template.

  [[nodiscard]] Pieces cut_new(std::string_view printed) const {
    const std::vector<TextSpan> sequences = sequences_in(printed);
    auto sequence = sequences.begin();
    Pieces out;
    std::size_t expected = 0;
    std::size_t line_end = 0;
    for (std::size_t at = 0; at < printed.size(); at += out.back().size()) {
      if (line_end <= at) line_end = (std::min)(printed.find('\n', at), printed.size() - 1) + 1;
      while (sequence != sequences.end() && sequence->begin < at) ++sequence;
      std::string_view piece = TextSpan{at, line_end}.in(printed);
      if (expected < pieces_.size() && starts_with_piece(piece, expected)) {
        out.push_back(pieces_[expected++]);
        continue;
      }
      for (auto next = sequence; next != sequences.end() && next->begin < line_end; ++next) {
        const std::size_t size = size_up_to(piece, {next->begin - at, next->end - at});
        if (size == 0) continue;
        piece = piece.substr(0, size);
        break;
      }
      if (const auto known = indices_.find(piece); known != indices_.end())
        expected = known->second + 1;
      out.push_back(piece);
    }
    return out;
  }

  /// A line can lose its line break only next to a sequence.
  [[nodiscard]] bool starts_with_piece(std::string_view line, std::size_t index) const {
    const std::string_view piece = pieces_[index];
    if (piece.empty() || !line.starts_with(piece)) return false;
    return piece.ends_with('\n') || ends_with_sequence(piece) ||
           starts_with_sequence(line.substr(piece.size()));
  }

  /// Returns the size of the first piece of `line` if it ends at `sequence`, and otherwise 0.
  [[nodiscard]] std::size_t size_up_to(std::string_view line, TextSpan sequence) const {
    const std::string_view text = sequence.in(line);
    if (sequence.begin != 0 && line_starts_.contains(text)) return sequence.begin;
    const bool is_only_line_end = line_ends_.contains(text) && !inside_lines_.contains(text);
    if (text[0] == '$' && !is_only_line_end) return 0;
    if (line.substr(sequence.end).starts_with('\n') && !is_only_line_end) return 0;
    const bool starts_line = indentation_of(line).size() == sequence.begin;
    const bool has_own_line = starts_line && has_joined_lines_ &&
                              (line_ends_.contains(text) || !spellings_.contains(text));
    return is_only_line_end || has_own_line ? sequence.end : 0;
  }

  /// A piece after a joined one includes the margin, so it is another line than the same text
  /// elsewhere.
  [[nodiscard]] bool lacks_margin(const Pieces& pieces, std::size_t index) const noexcept {
    return !margin_.empty() && !is_blank(pieces[index]) &&
           (index == 0 || pieces[index - 1].ends_with('\n'));
  }

  /// Returns one line for each piece, for `LineDiff`.
  [[nodiscard]] std::string as_lines(const Pieces& pieces) const {
    std::string out;
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      out += lacks_margin(pieces, i) ? 'm' : '-';
      out += pieces[i].ends_with('\n') ? 'n' : '-';
      out.append(text::without_newline(pieces[i])) += '\n';
    }
    return out;
  }

  /// Returns whether a piece starts with a sequence that takes the line break of the one before.
  [[nodiscard]] bool strips_line_before(const Pieces& pieces, std::size_t index) const {
    if (index == 0 || index == pieces.size() || pieces[index - 1].ends_with('\n') ||
        !starts_with_sequence(pieces[index]))
      return false;
    return !ends_with_sequence(pieces[index - 1]) ||
           line_starts_.contains(sequences_in(pieces[index]).front().in(pieces[index]));
  }

  /// Spells a new piece in the style of the old lines.
  [[nodiscard]] std::string line_for(const Pieces& pieces, std::size_t index) const {
    const std::string_view piece = pieces[index];
    std::string line;
    std::size_t done = 0;
    for (const TextSpan sequence : sequences_in(piece)) {
      line += TextSpan{done, sequence.begin}.in(piece);
      const auto known = spellings_.find(sequence.in(piece));
      line += known == spellings_.end() ? sequence.in(piece) : known->second;
      done = sequence.end;
    }
    line += piece.substr(done);
    if (!piece.ends_with('\n')) {
      if (done == piece.size() && !strips_line_before(pieces, index + 1))
        line.insert(line.size() - 1, "~");
      line += '\n';
    }
    if (lacks_margin(pieces, index)) return joined({margin_, line});
    if (strips_line_before(pieces, index)) return line.insert(2, "~");
    if (directive_margin_.empty() || !piece.starts_with("%{")) return line;
    return joined({directive_margin_, line.insert(2, "~")});
  }

  std::string_view source_{};
  std::vector<Line> lines_{};
  /// The offset of the closing line.
  std::size_t end_ = 0;
  /// What `<<-` removes from a line.
  std::string_view margin_{};

  /// The piece of each line, or none. Their first indices help to find them in the new template.
  Pieces pieces_{};
  std::unordered_map<std::string_view, std::size_t> indices_{};

  // The style of the old lines. Sequences are keyed by their printed form.

  /// Each sequence as it was written, but without strip markers.
  std::unordered_map<std::string_view, std::string> spellings_{};
  /// Those that strip the line break after them, all others, and those that strip the one before.
  Texts line_ends_{};
  Texts inside_lines_{};
  Texts line_starts_{};
  bool has_joined_lines_ = false;
  /// The indentation of a directive that strips it.
  std::string_view directive_margin_{};
};

}  // namespace tfpp::detail
