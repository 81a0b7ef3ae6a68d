// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/load/json/source_text.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE SourceText::SourceText(std::string name, std::string_view text, Syntax syntax)
    : name_(std::move(name)), text_(text), syntax_(syntax) {
  Cursor cursor;
  marks_.push_back(cursor);
  while (cursor.position.offset < text_.size()) {
    const std::size_t start = cursor.position.offset;
    const std::string_view part = text_.substr(start, distance);
    // Only within a long line does a mark need the columns before it.
    if (const std::size_t last = part.rfind('\n'); last != std::string_view::npos) {
      std::size_t line = cursor.position.line;
      for (const char c : part) line += c == '\n' ? 1 : 0;
      cursor = {{start + last + 1, line, 1}};
    } else {
      while (cursor.position.offset < start + part.size()) advance(cursor);
    }
    marks_.push_back(cursor);
  }
}

TFPP_INLINE SourcePosition SourceText::position(std::size_t offset) const {
  offset = (std::min)(offset, text_.size());
  const auto after = std::ranges::upper_bound(
      marks_, offset, {}, [](const Cursor& mark) { return mark.position.offset; });
  Cursor cursor = *std::prev(after);
  while (cursor.position.offset < offset) advance(cursor);
  cursor.position.offset = offset;
  return cursor.position;
}

TFPP_INLINE SourceRange SourceText::range(std::size_t begin, std::size_t end) const {
  return {name_, position(begin), position((std::max)(begin, end))};
}

TFPP_INLINE std::string_view SourceText::line(std::size_t offset) const noexcept {
  const std::size_t begin = line_begin(offset);
  std::string_view found = text_.substr(begin, text_.find('\n', begin) - begin);
  if (found.ends_with('\r')) found.remove_suffix(1);
  return found;
}

TFPP_INLINE void SourceText::quote(Diagnostic& diagnostic, std::size_t begin,
                                   std::size_t end) const {
  constexpr std::size_t near_bytes = 600;
  begin = (std::min)(begin, text_.size());
  diagnostic.range = range(begin, end);
  const std::string_view whole = line(begin);
  const std::size_t line_start = line_begin(begin);
  const std::size_t in_line = (std::min)(begin - line_start, whole.size());
  std::size_t first = in_line > near_bytes ? in_line - near_bytes : 0;
  std::size_t last = (std::min)(whole.size(), in_line + near_bytes);
  while (first > 0 && first < in_line && is_continuation_byte(whole[first])) ++first;
  while (last < whole.size() && last > in_line && is_continuation_byte(whole[last])) --last;
  diagnostic.snippet = whole.substr(first, last - first);
  diagnostic.snippet_offset = line_start + first;
}

TFPP_INLINE void SourceText::locate(Diagnostic& diagnostic, std::size_t begin,
                                    std::size_t end) const {
  quote(diagnostic, begin, end);
  if (!has_screen_) screen_ = ExcerptScreen(text_, syntax_ == Syntax::native);
  has_screen_ = true;
  screen_excerpt(diagnostic, screen_.hides(diagnostic));
}

TFPP_INLINE void SourceText::advance(Cursor& cursor) const noexcept {
  SourcePosition& position = cursor.position;
  const std::size_t at = position.offset;
  const JsonStepper::Step step =
      syntax_ == Syntax::json ? cursor.stepper.next(text_, at) : native_step(at);
  if (text_[at] == '\n') {
    position = {at + 1, position.line + 1, 1};
    return;
  }
  // A cluster of invalid UTF-8 can swallow a line break, which must still end the line.
  const std::size_t bytes = (std::min)(text_.substr(at, step.bytes).find('\n'), step.bytes);
  position.offset += bytes;
  position.column += step.columns;
}

TFPP_INLINE std::size_t SourceText::line_begin(std::size_t offset) const noexcept {
  offset = (std::min)(offset, text_.size());
  return offset == 0 ? 0 : text_.rfind('\n', offset - 1) + 1;
}

}  // namespace tfpp::detail
