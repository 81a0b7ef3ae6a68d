// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/alignment.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns where each line of a `/* */` comment has its text, without indentation and stars.
inline std::vector<TextSpan> block_comment_texts(std::string_view comment) {
  std::string_view rest = comment.substr(2, comment.size() - 4);
  if (rest.starts_with('*')) rest.remove_prefix(1);
  rest = without_outer_space(rest);
  std::vector<TextSpan> texts;
  while (!rest.empty()) {
    std::string_view line = take_line(rest);
    if (line.ends_with('\r')) line.remove_suffix(1);
    std::string_view text = without_outer_space(line);
    if (text.empty()) text = line.substr(line.size());
    if (text == "*" || text.starts_with("* ")) text.remove_prefix(text.size() == 1 ? 1 : 2);
    const auto begin = static_cast<std::size_t>(text.data() - comment.data());
    texts.push_back({begin, begin + text.size()});
  }
  return texts;
}

/// Returns a `/* */` comment with other `lines`, or nothing if they would not be read back from it.
/// Each line keeps what stood before its text, and a new one gets that of the line above it.
inline std::optional<std::string> with_block_comment_lines(
    std::string_view comment, const std::vector<std::string_view>& lines) {
  const std::vector<TextSpan> old = block_comment_texts(comment);
  if (old.empty()) return std::nullopt;
  const Matches matches = Alignment::align(
      old.size(), lines.size(),
      [&](std::size_t i, std::size_t j) { return old[i].in(comment) == lines[j]; });
  const auto start_of = [&](std::size_t i) {
    const std::string_view before = comment.substr(0, old[i].begin);
    const std::size_t line_break = before.rfind('\n');
    if (line_break == std::string_view::npos) return std::string_view("\n");
    return before.substr(before.substr(0, line_break).ends_with('\r') ? line_break - 1
                                                                      : line_break);
  };
  std::string out(comment.substr(0, old[0].begin));
  std::string expected;
  std::size_t sample = old.size() - 1;
  for (std::size_t j = 0; j < lines.size(); ++j) {
    const bool is_alike = matches[j] != unmatched && matches[j] != 0 &&
                          old[matches[j]].in(comment).empty() == lines[j].empty();
    if (is_alike && !lines[j].empty()) sample = matches[j];
    if (j != 0) out += start_of(is_alike ? matches[j] : sample);
    out += lines[j];
    (expected += lines[j]) += '\n';
  }
  out += comment.substr(old.back().end);
  if (out.find("*/", 2) != out.size() - 2) return std::nullopt;
  std::string read;
  read_comment_text(read, out, {0, out.size()});
  if (read + '\n' != expected) return std::nullopt;
  return out;
}

}  // namespace tfpp::detail
