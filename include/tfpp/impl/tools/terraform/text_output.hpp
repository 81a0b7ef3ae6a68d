// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <charconv>
#include <cstddef>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

/// Reads Terraform's human-readable output, which it uses for invalid flags and for commands that
/// have no `-json` option.
namespace tfpp::detail {

/// Returns the file names in the output of `fmt`, without the differences that `-diff` adds.
inline std::vector<std::string> formatted_files(std::string_view out) {
  constexpr std::string_view header = "--- old/";
  std::vector<std::string> lines;
  std::vector<std::string> with_differences;
  out.remove_prefix(text::byte_order_mark_length(out));
  for (std::string_view line : text::lines_of(out)) {
    line = text::without_newline(line);
    if (line.empty()) continue;
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.starts_with(header) && !lines.empty() &&
        line.substr(header.size()).starts_with(lines.back()))
      with_differences.push_back(lines.back());
    lines.emplace_back(line);
  }
  return with_differences.empty() ? lines : with_differences;
}

/// Strips a byte order mark, color codes, the box-drawing frame and the line ending from a line.
inline std::string plain_line(std::string_view line) {
  line.remove_prefix(text::byte_order_mark_length(line));
  std::string out;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line.substr(at, 2) == "\x1b[") {
      at = line.find('m', at);
      if (at == std::string_view::npos) break;
    } else if (line[at] != '\r' && line[at] != '\n') {
      out += line[at];
    }
  }
  // The box-drawing characters around a diagnostic: its side, its top and its bottom.
  for (const std::string_view frame :
       {"\xE2\x94\x82 ", "\xE2\x94\x82", "\xE2\x95\xB7", "\xE2\x95\xB5"}) {
    if (out.starts_with(frame)) {
      out.erase(0, frame.size());
      break;
    }
  }
  return out;
}

/// Parses diagnostics of this form:
///
///     Error: Missing newline after argument
///
///       on x.tf line 1, in resource "a" "b":
///        1: a = b c
///
///     An argument definition must end with a newline.
class TerraformText {
 public:
  /// Returns all diagnostics in `text`. Linear.
  static Diagnostics diagnostics(std::string_view text) {
    TerraformText reader;
    for (const std::string_view line : text::lines_of(text)) reader.take(plain_line(line));
    reader.finish();
    return std::move(reader.found_);
  }

 private:
  void take(const std::string& line) {
    if (line.starts_with("Error: ")) return begin(Severity::error, line.substr(7));
    if (line.starts_with("Warning: ")) return begin(Severity::warning, line.substr(9));
    if (!is_open_) return;
    if (current_.detail.empty() && current_.range.file.empty() && take_location(line)) return;
    // Skip the source excerpt that follows the location.
    if (current_.detail.empty() && (line.empty() || line.starts_with("  "))) return;
    (current_.detail += line) += '\n';
  }

  void begin(Severity severity, std::string summary) {
    finish();
    is_open_ = true;
    current_.severity = severity;
    current_.summary = std::move(summary);
  }

  /// Parses a location line: `  on x.tf line 1, in resource "a" "b":`.
  bool take_location(std::string_view line) {
    constexpr std::string_view before = "  on ";
    constexpr std::string_view between = " line ";
    const std::size_t at = line.find(between);
    if (!line.starts_with(before) || at == std::string_view::npos || at < before.size())
      return false;
    const std::string_view number = line.substr(at + between.size());
    if (std::from_chars(number.data(), number.data() + number.size(), current_.range.start.line)
            .ec != std::errc())
      return false;
    current_.range.file = line.substr(before.size(), at - before.size());
    current_.range.start.column = 0;
    current_.range.end = current_.range.start;
    return true;
  }

  void finish() {
    if (!is_open_) return;
    while (current_.detail.ends_with('\n')) current_.detail.pop_back();
    found_.add(std::move(current_));
    current_ = {};
    is_open_ = false;
  }

  Diagnostics found_{};
  Diagnostic current_{};
  bool is_open_ = false;
};

}  // namespace tfpp::detail
