// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/report/reported_value.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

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

/// Returns whether a byte is a letter or a digit. Any character beyond ASCII counts as one.
constexpr bool is_letter_or_digit(char c) noexcept {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
         static_cast<unsigned char>(c) >= 0x80U;
}

/// Returns whether a byte belongs to a word. Any character beyond ASCII does.
constexpr bool is_word_byte(char c) noexcept { return is_letter_or_digit(c) || c == '_'; }

/// The lines about one block. They are safe to print, and long ones are wrapped.
class ReportText {
 public:
  /// Leaves room for a caller to indent the report, within 160 columns.
  static constexpr std::size_t width = 148;

  /// Returns the number of items.
  [[nodiscard]] std::size_t size() const noexcept { return items_.size(); }
  [[nodiscard]] LeanVector<ReportItem> take() noexcept { return std::move(items_); }

  /// Starts an item. All lines up to the next call belong to it.
  void begin_change(std::string path) { items_.push_back({.path = std::move(path)}); }

  void add_item(ReportItem item) { items_.push_back(std::move(item)); }

  /// Adds an item with the line `sign subject: content`.
  void add_change(std::size_t indentation, std::string_view sign, const std::string& subject,
                  std::string_view content) {
    begin_change(subject);
    add({indentation, joined({sign, " ", subject, ":"})}, content);
  }

  /// Adds a line that names the changes below it.
  void add_heading(const LineStart& start, std::string path) {
    items_.push_back({.path = std::move(path), .is_heading = true});
    add(start);
  }

  /// Adds the lines of `other` to the current item.
  void continue_with(const ReportText& other) {
    for (const ReportItem& item : other.items_) items_.back().lines += item.lines;
  }

  /// Records the two versions of the current item, so that a report can say what was replaced.
  void set_texts(std::string_view before, std::string_view after) {
    constexpr std::size_t longest = std::size_t{1} << 16U;
    if (before.size() > longest || after.size() > longest) return;
    items_.back().before = before;
    items_.back().after = after;
  }

  [[nodiscard]] static bool fits(const LineStart& start, std::size_t size) noexcept {
    return start.indentation + start.subject.size() + 1 + size <= width;
  }

  /// Adds a line, and continues it below if it is too long.
  /// @pre An item has been started.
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
    if (value.is_folded()) return add_value(start, value.unfolded(), before, after);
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

  /// Replaces all but the first `most` lines of the items that start at `from` with their count.
  void shorten(std::size_t from, std::size_t most, const LineStart& start) {
    std::size_t count = 0;
    for (std::size_t at = from; at < items_.size(); ++at)
      count += text::lines_of(items_[at].lines).size();
    if (count <= most + 1) return;
    for (std::size_t left = most; left != 0; ++from) {
      std::string& lines = items_[from].lines;
      std::size_t end = 0;
      for (; left != 0 && end != lines.size(); --left) end = lines.find('\n', end) + 1;
      lines.resize(end);
    }
    items_.resize(from);
    add(start, joined({"... and ", std::to_string(count - most), " more lines"}));
  }

  /// Adds a note to the item at `index`, if there is such an item.
  void add_note(std::size_t index, std::string_view note) {
    if (!note.empty() && index < items_.size()) items_[index].notes.emplace_back(note);
  }

  /// Says which element the items from `index` on are in, unless an inner one has said so.
  void set_element(std::size_t index, std::uint64_t hash) {
    for (; index < items_.size(); ++index)
      if (items_[index].element_hash == 0) items_[index].element_hash = hash;
  }

  /// Puts a note in parentheses at the end of the first line, or else below it.
  static void insert_note(std::string& lines, std::string_view note) {
    if (note.empty()) return;
    const std::size_t indentation = lines.find_first_not_of(' ');
    std::size_t begin = 0;
    std::size_t end = lines.find('\n');
    // Pass the lines that continue this one.
    while (lines.find_first_not_of(' ', end + 1) == end + 1 + indentation + continuation) {
      begin = end + 1;
      end = lines.find('\n', begin);
    }
    const std::string added = joined({" (", text::printable(note), ")"});
    const bool has_room = end - begin + added.size() <= width;
    lines.insert(end, has_room ? added : joined({"\n", std::string(indentation + 3, ' '), added}));
  }

  /// Returns the lines of an item with its notes.
  static std::string with_notes(const ReportItem& item) {
    std::string lines = item.lines;
    for (const std::string& note : item.notes) insert_note(lines, note);
    return lines;
  }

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

  void finish(std::string_view line) { (items_.back().lines += printable_line(line)) += '\n'; }

  /// Returns the start of the line with a closing bracket.
  static LineStart closing_start(const LineStart& start) {
    return {start.indentation + (start.subject.empty() ? 0U : 2U)};
  }

  void add_script(const LineStart& start, const ReportedValue& value, const std::string& before,
                  const std::string& after) {
    add(start, before + "<<EOT");
    for (const std::string_view line : text::lines_of(value.text)) {
      if (line == "\n") {
        items_.back().lines += line;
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

  LeanVector<ReportItem> items_{};
};

}  // namespace tfpp::detail
