// SPDX-License-Identifier: BSL-1.0
#pragma once

// Errors and warnings as users see them.
//
// A `Diagnostic` is a violated `Rule` with a message and a location. It prints like a compiler's
// message, or in the JSON format of `terraform validate -json`.
//
// See docs/architecture/language.md and
// https://developer.hashicorp.com/terraform/cli/commands/validate

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <concepts>
#include <cstddef>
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

/// An error, warning or note, with its location and advice on how to fix it.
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
  /// The path within the block, such as `tags.Name`; empty for the whole block or if unknown. In an
  /// `Error` about settings or the values of a template, it is the path of the wrong value.
  std::string path{};
  SourceRange range{};
  /// The C++ line of the `set` call for the argument, or else the line that built the innermost
  /// enclosing block, if this program built it. The column is 0.
  std::optional<SourceRange> built_at{};
  /// A second location, such as the first of two conflicting declarations.
  std::optional<SourceRange> related{};
  /// The caption for `related`.
  std::string related_note = "first declared here";
  /// The source line or lines at `range.start`, shortened if very long; empty if unavailable.
  std::string snippet{};
  /// The byte offset of `snippet` in the source text.
  std::size_t snippet_offset = 0;
  /// @private See `detail::Cause`.
  tfpp::detail::Cause cause{};
  /// The name that this is about, such as that of a missing variable. Only some rules set it.
  /// Unlike the wording, it is stable across releases, because files of known findings store it.
  std::string subject{};
  /// The lines of the settings that the block was built from, the latest layer first; see
  /// `build_from`. The column is 0.
  std::vector<SourceRange> built_from{};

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
  /// It starts with the place to edit: `built_from`, or else `built_at`, or else `range`. The
  /// others come last. The snippet of a text without a file name has no line number.
  ///
  /// In the snippet, tabs become two spaces, control characters and invalid UTF-8 become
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
///
/// Notes say what could not be checked, and not that something is wrong. They are printed with the
/// errors and warnings, but are not elements of the list: `empty()` and `size()` ignore them.
class Diagnostics {
 public:
  using value_type = Diagnostic;
  using const_iterator = std::vector<Diagnostic>::const_iterator;

  Diagnostics() noexcept;
  Diagnostics(const Diagnostics& other);
  Diagnostics(Diagnostics&& other) noexcept;
  Diagnostics& operator=(const Diagnostics& other);
  Diagnostics& operator=(Diagnostics&& other) noexcept;
  ~Diagnostics();

  /// Appends a diagnostic, to `notes()` if it is a note. Amortized constant time.
  void add(Diagnostic diagnostic);
  /// Appends all diagnostics and notes from another list.
  void add(Diagnostics others);

  [[nodiscard]] const_iterator begin() const noexcept TFPP_LIFETIMEBOUND { return list_.begin(); }
  [[nodiscard]] const_iterator end() const noexcept TFPP_LIFETIMEBOUND { return list_.end(); }
  /// Returns the number of errors and warnings together.
  [[nodiscard]] std::size_t size() const noexcept { return list_.size(); }
  /// Returns true if there are neither errors nor warnings.
  [[nodiscard]] bool empty() const noexcept { return list_.empty(); }
  /// Returns a diagnostic by its position in the list.
  /// @pre `index < size()`
  [[nodiscard]] const Diagnostic& operator[](std::size_t index) const noexcept TFPP_LIFETIMEBOUND {
    return list_[index];
  }

  /// Returns whether any diagnostic is an error. Linear.
  [[nodiscard]] bool has_errors() const noexcept;
  /// Returns `has_errors()`, for the result of a call. It discards the diagnostics, so keep the
  /// result in a variable if you want to print them.
  ///
  ///     if (!check(doc)) return 1;
  [[nodiscard]] bool operator!() const&& noexcept { return has_errors(); }
  /// Does not compile, because `if (found)` could mean "is valid" or "has diagnostics".
  template <std::same_as<bool> Bool>
  explicit operator Bool() const noexcept {
    static_assert(!std::same_as<Bool, bool>,
                  "Diagnostics is not a condition; write has_errors(), or empty() to count "
                  "warnings too");
    return false;
  }
  /// Returns the number of errors. Linear.
  [[nodiscard]] std::size_t error_count() const noexcept;
  /// Returns the number of warnings. Linear.
  [[nodiscard]] std::size_t warning_count() const noexcept { return size() - error_count(); }

  /// Returns the notes, such as that a module call was not checked.
  ///
  ///     for (const Diagnostic& note : found.notes()) std::cerr << note;
  [[nodiscard]] const std::vector<Diagnostic>& notes() const noexcept TFPP_LIFETIMEBOUND {
    return notes_;
  }
  /// Returns the errors and warnings, followed by the notes. Linear.
  [[nodiscard]] std::vector<Diagnostic> with_notes() const;

  /// Sorts stably by file and position. O(n log n).
  void sort();

  /// Returns the `text()` of the diagnostics, with the notes last. Those that have the same message
  /// and C++ line are printed once, with their number and a few places. O(n log n).
  [[nodiscard]] std::string text() const;

  /// Returns the diagnostics in format 1.0 of `terraform validate -json`. Diagnostics have the
  /// additional properties `rule` and, if known, `built_at` and `built_from`. Any notes are in an
  /// additional array `notes`. Linear.
  ///
  ///     Diagnostics().json()   // {"format_version": "1.0", "valid": true, "error_count": 0, ...}
  [[nodiscard]] std::string json() const;

  friend bool operator==(const Diagnostics&, const Diagnostics&) = default;

 private:
  static bool is_error(const Diagnostic& diagnostic) noexcept;

  std::vector<Diagnostic> list_;
  std::vector<Diagnostic> notes_;
};

template <detail::Included>
const Diagnostics& Error::diagnostics() const noexcept {
  static const Diagnostics none;
  return diagnostics_.empty() ? none : *diagnostics_.get<Diagnostics>();
}

namespace detail {

struct DiagnosticHeader {};

/// Throws an `Error` that carries `diagnostics`.
[[noreturn]] void fail_with(const std::string& message, const Diagnostics& diagnostics);

/// Converts a finding to a diagnostic. The caller fills in the location.
Diagnostic to_diagnostic(const Finding& finding);

/// Returns a diagnostic about a file or directory as a whole.
Diagnostic diagnostic_for_path(const Finding& finding, std::string path);

/// Throws `Error` with the text of `diagnostics` if they have an error.
void reject_errors(const Diagnostics& diagnostics);

/// Returns `Diagnostics::json`, with this value for its member `valid`.
std::string json_of(const Diagnostics& diagnostics, bool is_valid);

std::string_view word_of(Severity severity) noexcept;
std::string text_of(const SourcePosition& position);

/// Appends each line of `text`, indented and escaped.
void append_lines(std::string& out, std::string_view text);

}  // namespace detail

/// Prints `error`, `warning` or `note`.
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

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/diagnostic/diagnostic.ipp>
#endif
