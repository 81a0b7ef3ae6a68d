// SPDX-License-Identifier: BSL-1.0
#pragma once

// Errors and warnings as users see them.
//
// In: a `Finding` (a violated `Rule` and its message) and the location that a higher layer
// computed for it.
// Out: compiler-style text, or the JSON format of `terraform validate -json`.
//
// This layer knows nothing about documents, expressions or how rules are checked.
//
// See docs/architecture/diagnostic.md and
// https://developer.hashicorp.com/terraform/cli/commands/validate

#include <tfpp/base/output.hpp>
#include <tfpp/base/stable_sort.hpp>
#include <tfpp/compat/macros.hpp>
#include <tfpp/diagnostic/finding.hpp>
#include <tfpp/diagnostic/json_report.hpp>
#include <tfpp/diagnostic/printed_text.hpp>
#include <tfpp/diagnostic/shown_line.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Errors and warnings with their locations, as loading, checking and running Terraform report
/// them.
///
///     for (const Diagnostic& each : check(doc)) std::cerr << each.summary << '\n';
namespace tfpp {
inline namespace v1 {

/// A position in source text.
struct SourcePosition {
  /// The zero-based byte offset.
  std::size_t offset = 0;
  /// The one-based line number.
  std::size_t line = 1;
  /// The one-based column, or 0 if only the line is known. As in Terraform's JSON parser, a
  /// grapheme cluster counts as one column, a tab as two and a carriage return as zero.
  std::size_t column = 1;

  friend bool operator==(const SourcePosition&, const SourcePosition&) = default;
};

/// The half-open range [`start`, `end`) in a source file.
struct SourceRange {
  /// Empty if the text has no file name or the location is unknown.
  std::string file{};
  SourcePosition start{};
  SourcePosition end{};

  friend bool operator==(const SourceRange&, const SourceRange&) = default;
};

/// An error or warning, with its location and advice on how to fix it.
struct Diagnostic {
  Severity severity = Severity::error;
  /// The id of the violated rule, such as `undeclared-variable`. Ids are stable across releases.
  std::string rule{};
  /// One line, in Terraform's words if Terraform reports the same problem.
  std::string summary{};
  /// Says what is wrong and how to fix it. May span several lines.
  std::string detail{};
  /// The address of the affected block, such as `aws_instance.web`; empty if there is no block.
  std::string address{};
  /// The path within the block, such as `tags.Name`; empty for the whole block or if unknown.
  std::string path{};
  SourceRange range = SourceRange();  // With braces, g++ 12 gives false warnings at -O3.
  /// The C++ line of the `set` call for the argument, or else the line that built the innermost
  /// enclosing block, if this program built it. The column is 0.
  std::optional<SourceRange> TFPP_RENAMED(built_at, made_at){};
  /// A second location, such as the first of two conflicting declarations.
  std::optional<SourceRange> related{};
  /// The caption for `related`.
  std::string related_note = "first declared here";
  /// The source line or lines at `range.start`, shortened if very long; empty if unavailable.
  std::string snippet{};
  /// The byte offset of `snippet` in the source text.
  std::size_t snippet_offset = 0;

  /// Returns whether this reports a violation of any of the given rules.
  ///
  ///     diagnostic.violates(rules::unused_local, rules::unused_variable)
  template <class... Rules>
  [[nodiscard]] bool violates(const Rules&... candidates) const noexcept {
    return ((rule == candidates.id) || ...);
  }

  /// Formats the diagnostic like a compiler message, ending with a newline. Linear.
  ///
  ///     main.tf.json:12:19: error: Invalid count argument [invalid-count-argument]
  ///       in aws_instance.web, count
  ///         12 |          "count": -1,
  ///            |                   ^^
  ///       count is negative; it must be 0 or more.
  ///
  /// If `built_at` is set, it is printed last, or as the main location if the text has no file
  /// name. In the snippet, tabs become two spaces, control characters and invalid UTF-8 become
  /// U+FFFD, and long lines are trimmed around the range. Only the range's first line is
  /// underlined. Elsewhere, control characters and invalid UTF-8 are escaped, as in `\u001b`.
  [[nodiscard]] std::string text() const;

  friend bool operator==(const Diagnostic&, const Diagnostic&) = default;
};

/// A list of diagnostics, in insertion order until `sort` is called. Its members throw only if
/// memory runs out.
///
///     const Diagnostics found = check(doc);
///     for (const Diagnostic& diagnostic : found) std::cout << diagnostic.rule << '\n';
///     return found.has_errors() ? 1 : 0;
class Diagnostics {
 public:
  using value_type = Diagnostic;
  using const_iterator = std::vector<Diagnostic>::const_iterator;

  Diagnostics() = default;

  /// Appends a diagnostic. Amortized constant time.
  void add(Diagnostic diagnostic) { list_.push_back(std::move(diagnostic)); }
  /// Appends all diagnostics from another list.
  void add(Diagnostics others) {
    if (list_.empty()) {
      list_ = std::move(others.list_);
      return;
    }
    for (Diagnostic& diagnostic : others.list_) list_.push_back(std::move(diagnostic));
  }

  [[nodiscard]] const_iterator begin() const noexcept { return list_.begin(); }
  [[nodiscard]] const_iterator end() const noexcept { return list_.end(); }
  /// Returns the number of errors and warnings together.
  [[nodiscard]] std::size_t size() const noexcept { return list_.size(); }
  /// Returns true if there are neither errors nor warnings.
  [[nodiscard]] bool empty() const noexcept { return list_.empty(); }
  /// Returns a diagnostic by its position in the list.
  /// @pre `index < size()`
  [[nodiscard]] const Diagnostic& operator[](std::size_t index) const noexcept {
    return list_[index];
  }

  /// Returns whether any diagnostic is an error. Linear.
  [[nodiscard]] bool has_errors() const noexcept { return std::any_of(begin(), end(), is_error); }
  /// Returns the number of errors. Linear.
  [[nodiscard]] std::size_t error_count() const noexcept {
    return static_cast<std::size_t>(std::count_if(begin(), end(), is_error));
  }
  /// Returns the number of warnings. Linear.
  [[nodiscard]] std::size_t warning_count() const noexcept { return size() - error_count(); }

  /// Internal: the name in release 0.1.
  TFPP_DEPRECATED("sort") void settle() { sort(); }
  /// Sorts stably by file and position. O(n log n).
  void sort() {
    detail::sort_stably(list_.begin(), list_.end(), [](const Diagnostic& a, const Diagnostic& b) {
      const int order = a.range.file.compare(b.range.file);
      return order != 0 ? order < 0 : a.range.start.offset < b.range.start.offset;
    });
  }

  /// Returns the concatenated `text()` of all diagnostics. Linear.
  [[nodiscard]] std::string text() const;

  /// Returns the diagnostics in format 1.0 of `terraform validate -json`. Diagnostics have two
  /// additional properties: `rule` and, if known, `built_at`. Linear.
  ///
  ///     Diagnostics().json()   // {"format_version": "1.0", "valid": true, "error_count": 0, ...}
  [[nodiscard]] std::string json() const;

  friend bool operator==(const Diagnostics&, const Diagnostics&) = default;

 private:
  static bool is_error(const Diagnostic& diagnostic) noexcept {
    return diagnostic.severity == Severity::error;
  }

  std::vector<Diagnostic> list_{};
};

namespace detail {

/// Converts a finding to a diagnostic. The caller fills in the location.
inline Diagnostic to_diagnostic(const Finding& finding) {
  return {.severity = finding.severity,
          .rule = std::string(finding.rule->id),
          .summary = finding.summary,
          .detail = finding.detail};
}

/// Returns a diagnostic about a file or directory as a whole.
inline Diagnostic diagnostic_for_path(const Finding& finding, std::string path) {
  Diagnostic diagnostic = to_diagnostic(finding);
  diagnostic.range.file = std::move(path);
  return diagnostic;
}

constexpr std::string_view word_of(Severity severity) noexcept {
  return severity == Severity::error ? "error" : "warning";
}
inline std::string text_of(const SourcePosition& position) {
  return std::to_string(position.line) + ':' + std::to_string(position.column) + " (byte " +
         std::to_string(position.offset) + ')';
}

}  // namespace detail

/// Prints `error` or `warning`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, Severity severity) {
  return detail::write_text(stream, detail::word_of(severity));
}
/// Prints a position as `12:7 (byte 120)`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const SourcePosition& position) {
  return detail::write_text(stream, detail::text_of(position));
}
/// Prints a range as `main.tf.json:12:7 (byte 120) to 12:9 (byte 122)`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const SourceRange& range) {
  if (!range.file.empty()) detail::write_text(stream, detail::printable_line(range.file) + ':');
  return detail::write_text(stream,
                            detail::text_of(range.start) + " to " + detail::text_of(range.end));
}
/// Prints `text()`, as in `std::cerr << check(doc)`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Diagnostic& diagnostic) {
  return detail::write_text(stream, diagnostic.text());
}
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const Diagnostics& diagnostics) {
  return detail::write_text(stream, diagnostics.text());
}

namespace detail {

/// Returns whether the diagnostic has a location.
inline bool has_location(const Diagnostic& diagnostic) noexcept {
  return !diagnostic.range.file.empty() || !diagnostic.snippet.empty() ||
         diagnostic.range.end.offset != 0;
}

/// Returns a prefix such as `main.tf.json:12:7: `.
inline std::string location_prefix(const SourceRange& range) {
  std::string out = range.file.empty() ? std::string("<text>") : range.file;
  (out += ':') += std::to_string(range.start.line);
  if (range.start.column != 0) (out += ':') += std::to_string(range.start.column);
  return out += ": ";
}

/// Appends each line of `text`, indented and escaped.
inline void append_lines(std::string& out, std::string_view text) {
  out += printable_lines(text, "  ");
}

/// Appends the first line of the snippet, with carets below the range.
inline void append_snippet(std::string& out, const Diagnostic& diagnostic) {
  std::string_view line = diagnostic.snippet;
  line = line.substr(0, line.find('\n'));
  if (line.ends_with('\r')) line.remove_suffix(1);
  const auto in_line = [&](const SourcePosition& position) {
    return position.offset - std::min(position.offset, diagnostic.snippet_offset);
  };
  const ShownLine shown(line, in_line(diagnostic.range.start), in_line(diagnostic.range.end));
  const std::string number = std::to_string(diagnostic.range.start.line);
  (((out += "    ") += number) += " | ") += text::printable(shown.text());
  (out += "\n    ").append(number.size(), ' ') += " | ";
  (out += shown.marks()) += '\n';
}

inline void append_json_range(JsonReport& report, const Diagnostic& diagnostic) {
  const auto append_position = [&](std::string_view name, const SourcePosition& position,
                                   std::size_t shift) {
    report.key(name);
    report.begin_object();
    report.member("line", position.line);
    report.member("column", position.column + shift);
    report.member("byte", position.offset + shift);
    report.end_object();
  };
  const SourceRange& range = diagnostic.range;
  report.key("range");
  report.begin_object();
  report.member("filename", range.file);
  append_position("start", range.start, 0);
  // Like Terraform, widen an empty range to one byte.
  if (range.end.offset > range.start.offset)
    append_position("end", range.end, 0);
  else
    append_position("end", range.start, 1);
  report.end_object();
}

inline void append_json_snippet(JsonReport& report, const Diagnostic& diagnostic) {
  const auto in_code = [&](std::size_t offset) {
    return utf8_size(diagnostic.snippet, offset - std::min(offset, diagnostic.snippet_offset));
  };
  report.key("snippet");
  report.begin_object();
  report.key("context");
  if (diagnostic.address.empty())
    report.null();
  else
    report.value(diagnostic.address);
  report.member("code", diagnostic.snippet);
  report.member("start_line", diagnostic.range.start.line);
  report.member("highlight_start_offset", in_code(diagnostic.range.start.offset));
  report.member("highlight_end_offset",
                in_code(std::max(diagnostic.range.end.offset, diagnostic.range.start.offset + 1)));
  report.key("values");
  report.begin_array();
  report.end_array();
  report.end_object();
}

/// Appends one element of the `diagnostics` array.
inline void append_json(JsonReport& report, const Diagnostic& diagnostic) {
  report.begin_object();
  report.member("severity", word_of(diagnostic.severity));
  report.member("summary", diagnostic.summary);
  report.member("detail", diagnostic.detail);
  if (!diagnostic.address.empty()) report.member("address", diagnostic.address);
  if (!diagnostic.rule.empty()) report.member("rule", diagnostic.rule);
  if (diagnostic.TFPP_RENAMED(built_at, made_at)) {
    report.key("built_at");
    report.begin_object();
    report.member("filename", diagnostic.TFPP_RENAMED(built_at, made_at)->file);
    report.member("line", diagnostic.TFPP_RENAMED(built_at, made_at)->start.line);
    report.end_object();
  }
  if (has_location(diagnostic)) append_json_range(report, diagnostic);
  if (!diagnostic.snippet.empty()) append_json_snippet(report, diagnostic);
  report.end_object();
}

}  // namespace detail

inline std::string Diagnostic::text() const {
  const std::optional<SourceRange>& built = TFPP_RENAMED(built_at, made_at);
  const bool is_nameless = built && range.file.empty();
  std::string headline;
  if (is_nameless || detail::has_location(*this))
    headline = detail::location_prefix(is_nameless ? *built : range);
  ((headline += detail::word_of(severity)) += ": ") += summary;
  if (!rule.empty()) ((headline += " [") += rule) += ']';
  std::string out;
  const auto add = [&](const std::string& line) { (out += detail::printable_line(line)) += '\n'; };
  add(headline);
  if (!address.empty())
    add(std::string("  in ").append(address).append(path.empty() ? "" : ", ").append(path));
  if (!snippet.empty()) detail::append_snippet(out, *this);
  detail::append_lines(out, detail);
  const auto add_note = [&](const SourceRange& where, std::string_view note) {
    add(std::string("  ").append(detail::location_prefix(where)).append(note));
  };
  if (related) add_note(*related, related_note);
  if (built && !is_nameless) add_note(*built, "built here");
  return out;
}

inline std::string Diagnostics::text() const {
  std::string out;
  for (const Diagnostic& diagnostic : list_) out += diagnostic.text();
  return out;
}

inline std::string Diagnostics::json() const {
  detail::JsonReport report;
  report.begin_object();
  report.member("format_version", "1.0");
  report.member("valid", !has_errors());
  report.member("error_count", error_count());
  report.member("warning_count", warning_count());
  report.key("diagnostics");
  report.begin_array();
  for (const Diagnostic& diagnostic : list_) detail::append_json(report, diagnostic);
  report.end_array();
  report.end_object();
  return detail::printable_json(std::move(report).text());
}

}  // namespace v1
}  // namespace tfpp
