// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/meaning/compare/report/reported_value.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where a line of a report starts, and what it is about.
struct LineStart {
  std::size_t indentation = 0;
  /// A sign and a path, such as `+ tags:`. It is never broken, and may be empty.
  std::string subject{};

  /// Returns the start of a line below this one.
  [[nodiscard]] LineStart below(std::string inner_subject = {}) const {
    return {indentation + (subject.empty() ? 2U : 4U), std::move(inner_subject)};
  }
};

/// Returns whether a byte continues a character, so that a text must not be cut before it.
constexpr bool continues_character(char byte) noexcept {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

/// Returns whether a byte belongs to a word. Any character beyond ASCII does.
constexpr bool is_word_byte(char c) noexcept {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
         static_cast<unsigned char>(c) >= 0x80U;
}

/// The lines of a report. They are safe to print, and long ones are wrapped.
class ReportText {
 public:
  /// Leaves room for a caller to indent the report, within 160 columns.
  static constexpr std::size_t width = 148;

  [[nodiscard]] const std::string& str() const noexcept { return text_; }
  [[nodiscard]] std::size_t size() const noexcept { return text_.size(); }

  [[nodiscard]] static bool fits(const LineStart& start, std::size_t size) noexcept {
    return start.indentation + start.subject.size() + 1 + size <= width;
  }

  /// Adds a line, and continues it below if it is too long.
  void add(const LineStart& start, std::string_view content = {}) {
    const std::string printable = text::printable(content);
    std::string_view rest = printable;
    const std::size_t indentation = start.indentation < deepest ? start.indentation : deepest;
    std::string line = std::string(indentation, ' ') + text::printable(start.subject);
    if (!start.subject.empty() && !rest.empty()) line += ' ';
    while (line.size() + rest.size() > width && !rest.empty()) {
      const std::size_t room = line.size() + least_room < width ? width - line.size() : 0;
      const std::size_t size = size_before_break(rest, room);
      line += rest.substr(0, size);
      if (line.ends_with(' ')) line.pop_back();
      finish(line);
      rest.remove_prefix(size);
      line.assign(indentation + continuation, ' ');
    }
    finish(line += rest);
  }

  /// Adds a value as HCL, on several lines if it needs them.
  /// @param before, after the text around the value
  void add_value(const LineStart& start, const ReportedValue& value, const std::string& before = {},
                 const std::string& after = {}) {
    const std::string whole = joined({before, value.one_line(), after});
    if (!value.needs_several_lines() && fits(start, whole.size())) return add(start, whole);
    if (value.is_script()) return add_script(start, value, before, after);
    if (value.kind == Kind::object) return add_parts(start, value, before + '{', '}' + after);
    if (value.kind == Kind::list) return add_parts(start, value, before + '[', ']' + after);
    if (value.kind != Kind::call || value.parts.empty()) return add(start, whole);
    const std::string opening = joined({before, value.text, "("});
    const std::string closing = joined({value.expands ? "...)" : ")", after});
    if (value.parts.size() == 1) return add_value(start, value.parts[0], opening, closing);
    add_parts(start, value, opening, closing);
  }

  /// Replaces all but the first `most` of the lines that start at `from` with their count.
  void shorten(std::size_t from, std::size_t most, const LineStart& start) {
    const text::Lines lines = text::lines_of(std::string_view(text_).substr(from));
    if (lines.size() <= most + 1) return;
    const std::size_t left_out = lines.size() - most;
    text_.resize(static_cast<std::size_t>(lines[most].data() - text_.data()));
    add(start, joined({"... and ", std::to_string(left_out), " more lines"}));
  }

  /// Puts a note in parentheses at the end of the line that starts at `from`, or else below it.
  void add_note(std::size_t from, std::string_view note) {
    if (note.empty() || from == text_.size()) return;
    const std::size_t indentation = text_.find_first_not_of(' ', from) - from;
    std::size_t end = text_.find('\n', from);
    // Pass the lines that continue this one.
    while (text_.find_first_not_of(' ', end + 1) == end + 1 + indentation + continuation) {
      from = end + 1;
      end = text_.find('\n', from);
    }
    const std::string added = joined({" (", text::printable(note), ")"});
    const bool has_room = end - from + added.size() <= width;
    text_.insert(end, has_room ? added : joined({"\n", std::string(indentation + 3, ' '), added}));
  }

  void append(const ReportText& other) { text_ += other.text_; }

 private:
  using Kind = ReportedValue::Kind;
  static constexpr std::size_t deepest = 80;
  /// How much further the rest of a wrapped line is indented.
  static constexpr std::size_t continuation = 6;
  static constexpr std::size_t least_room = 24;

  /// Returns how much of `rest` to put into `room`. It breaks after a space if it can, and
  /// otherwise between words.
  static std::size_t size_before_break(std::string_view rest, std::size_t room) noexcept {
    const std::size_t least = room / 2;
    for (std::size_t size = room; size > least; --size)
      if (rest[size - 1] == ' ') return size;
    for (std::size_t size = room; size > least; --size)
      if (!is_word_byte(rest[size - 1])) return size;
    while (room != 0 && continues_character(rest[room])) --room;
    return room;
  }

  void finish(std::string_view line) { (text_ += printable_line(line)) += '\n'; }

  /// Returns the start of the line with a closing bracket.
  static LineStart closing_start(const LineStart& start) {
    return {start.indentation + (start.subject.empty() ? 0U : 2U)};
  }

  void add_script(const LineStart& start, const ReportedValue& value, const std::string& before,
                  const std::string& after) {
    add(start, before + "<<EOT");
    for (const std::string_view line : text::lines_of(value.text)) {
      if (line == "\n") {
        text_ += line;
      } else {
        add(start.below(), text::without_newline(line));
      }
    }
    const bool lacks_end = !value.text.ends_with('\n');
    add(closing_start(start),
        joined({"EOT", lacks_end ? " (no newline)" : "", after == "," ? "" : after}));
  }

  void add_parts(const LineStart& start, const ReportedValue& value, const std::string& opening,
                 const std::string& closing) {
    add(start, opening);
    for (const ReportedValue& part : value.parts) {
      if (part.kind == Kind::comment) {
        add(start.below(), joined({"# ", part.step, part.step.empty() ? "" : ": ", part.hcl}));
      } else if (value.kind == Kind::object) {
        add_value(start.below(), part, part.key + " = ");
      } else {
        add_value(start.below(), part, {}, ",");
      }
    }
    add(closing_start(start), closing);
  }

  std::string text_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
