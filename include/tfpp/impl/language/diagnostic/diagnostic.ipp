// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/language/diagnostic/json_report.hpp>
#include <tfpp/impl/language/diagnostic/printed_text.hpp>
#include <tfpp/impl/language/diagnostic/shown_line.hpp>

#include <algorithm>

namespace tfpp {

TFPP_INLINE std::string_view detail::word_of(Severity severity) noexcept {
  if (severity == Severity::note) return "note";
  return severity == Severity::error ? "error" : "warning";
}

TFPP_INLINE bool Diagnostics::is_error(const Diagnostic& diagnostic) noexcept {
  return diagnostic.severity == Severity::error;
}

TFPP_INLINE Diagnostics::Diagnostics() noexcept = default;
TFPP_INLINE void Diagnostics::add(Diagnostic diagnostic) {
  std::vector<Diagnostic>& list = diagnostic.severity == Severity::note ? notes_ : list_;
  list.push_back(std::move(diagnostic));
}

TFPP_INLINE Diagnostics::Diagnostics(const Diagnostics& other) = default;
TFPP_INLINE Diagnostics::Diagnostics(Diagnostics&& other) noexcept = default;
TFPP_INLINE Diagnostics& Diagnostics::operator=(const Diagnostics& other) = default;
TFPP_INLINE Diagnostics& Diagnostics::operator=(Diagnostics&& other) noexcept = default;
TFPP_INLINE Diagnostics::~Diagnostics() = default;

TFPP_INLINE void Diagnostics::add(Diagnostics others) {
  for (Diagnostic& note : others.notes_) notes_.push_back(std::move(note));
  if (list_.empty()) {
    list_ = std::move(others.list_);
    return;
  }
  for (Diagnostic& diagnostic : others.list_) list_.push_back(std::move(diagnostic));
}

TFPP_INLINE bool Diagnostics::has_errors() const noexcept {
  return std::ranges::any_of(list_, is_error);
}

TFPP_INLINE std::size_t Diagnostics::error_count() const noexcept {
  return static_cast<std::size_t>(std::ranges::count_if(list_, is_error));
}

TFPP_INLINE std::vector<Diagnostic> Diagnostics::with_notes() const {
  std::vector<Diagnostic> all = list_;
  for (const Diagnostic& note : notes_) all.push_back(note);
  return all;
}

TFPP_INLINE void Diagnostics::sort() {
  const auto precedes = [](const Diagnostic& a, const Diagnostic& b) {
    const int order = a.range.file.compare(b.range.file);
    return order != 0 ? order < 0 : a.range.start.offset < b.range.start.offset;
  };
  std::ranges::stable_sort(list_, precedes);
  std::ranges::stable_sort(notes_, precedes);
}

namespace detail {

TFPP_INLINE Diagnostic to_diagnostic(const Finding& finding) {
  return {.severity = finding.severity,
          .rule = std::string(finding.rule->id),
          .summary = finding.summary,
          .detail = finding.detail,
          .cause = finding.cause,
          .subject = finding.subject};
}

TFPP_INLINE Diagnostic diagnostic_for_path(const Finding& finding, std::string path) {
  Diagnostic diagnostic = to_diagnostic(finding);
  diagnostic.range.file = std::move(path);
  return diagnostic;
}

TFPP_INLINE void reject_errors(const Diagnostics& diagnostics) {
  if (!diagnostics.has_errors()) return;
  std::string message = diagnostics.text();
  message.pop_back();
  fail_with(message, diagnostics);
}

TFPP_INLINE void fail_with(const std::string& message, const Diagnostics& diagnostics) {
  throw Error(message, Opaque::of(diagnostics));
}

TFPP_INLINE std::string text_of(const SourcePosition& position) {
  return std::to_string(position.line) + ':' + std::to_string(position.column) + " (byte " +
         std::to_string(position.offset) + ')';
}

/// Returns whether the diagnostic has a location.
inline bool has_location(const Diagnostic& diagnostic) noexcept {
  return !diagnostic.range.file.empty() || !diagnostic.snippet.empty() ||
         diagnostic.range.end.offset != 0;
}

/// Returns a text such as `main.tf.json:12:7`.
inline std::string location_text(const SourceRange& range) {
  std::string out = range.file.empty() ? std::string("<text>") : range.file;
  (out += ':') += std::to_string(range.start.line);
  if (range.start.column != 0) (out += ':') += std::to_string(range.start.column);
  return out;
}

/// Returns the place at which a user can correct a diagnostic, or null.
inline const SourceRange* place_to_edit(const Diagnostic& diagnostic) noexcept {
  if (!diagnostic.built_from.empty()) return diagnostic.built_from.data();
  if (diagnostic.built_at) return &*diagnostic.built_at;
  return has_location(diagnostic) ? &diagnostic.range : nullptr;
}

/// Returns a text that two diagnostics share if they have one cause.
inline std::string cause_of(const Diagnostic& diagnostic) {
  std::string detail = diagnostic.detail;
  const std::string& own = diagnostic.address;
  if (const std::size_t at = detail.find(own); at != std::string::npos)
    detail.erase(at, own.size());
  return joined({word_of(diagnostic.severity), diagnostic.rule, "\n", diagnostic.summary, "\n",
                 diagnostic.built_at ? location_text(*diagnostic.built_at) : "", "\n", detail});
}

/// Returns a name for one of several diagnostics with the same cause.
inline std::string other_place(const Diagnostic& diagnostic, const Diagnostic& first) {
  std::string place;
  if (!diagnostic.built_from.empty()) {
    place = location_text(diagnostic.built_from[0]);
  } else if (diagnostic.built_at) {
    place = diagnostic.range.file;
  } else if (has_location(diagnostic)) {
    place = location_text(diagnostic.range);
  }
  if (place.empty() || diagnostic.address.empty()) return place + diagnostic.address;
  const bool names_file =
      !diagnostic.built_from.empty() && diagnostic.range.file != first.range.file;
  return joined(
      {place, " (", diagnostic.address, names_file ? " in " + diagnostic.range.file : "", ")"});
}

/// Appends the first diagnostic of each cause, and where the others are.
inline void append_by_cause(std::string& out, const std::vector<Diagnostic>& all) {
  constexpr std::size_t most_listed = 3;
  struct Group {
    const Diagnostic* first;
    std::size_t others;
    std::size_t listed[most_listed];
  };
  LeanMap<std::string, std::size_t> numbers;
  LeanVector<Group> causes;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::size_t number = numbers.emplace(cause_of(all[i]), causes.size()).first->second;
    if (number == causes.size()) {
      causes.push_back({&all[i], 0, {}});
    } else if (const std::size_t other = causes[number].others++; other < most_listed) {
      causes[number].listed[other] = i;
    }
  }
  for (const Group& cause : causes) {
    out += cause.first->text();
    if (cause.others == 0) continue;
    std::string line = joined({"  and ", std::to_string(cause.others), " more"});
    for (std::size_t i = 0; i < cause.others && i < most_listed; ++i)
      if (const std::string place = other_place(all[cause.listed[i]], *cause.first); !place.empty())
        line.append(i == 0 ? ": " : ", ").append(place);
    (out += printable_line(line)) += cause.others > most_listed ? ", ...\n" : "\n";
  }
}

TFPP_INLINE void append_lines(std::string& out, std::string_view text) {
  out += printable_lines(text, "  ");
}

/// Appends the first line of the snippet, with carets below the range.
inline void append_snippet(std::string& out, const Diagnostic& diagnostic, bool is_numbered) {
  std::string_view line = diagnostic.snippet;
  line = line.substr(0, line.find('\n'));
  if (line.ends_with('\r')) line.remove_suffix(1);
  const auto in_line = [&](const SourcePosition& position) {
    return position.offset - (std::min)(position.offset, diagnostic.snippet_offset);
  };
  const ShownLine shown(line, in_line(diagnostic.range.start), in_line(diagnostic.range.end));
  const std::string number = is_numbered ? std::to_string(diagnostic.range.start.line) + ' ' : "";
  (((out += "    ") += number) += "| ") += text::printable(shown.text());
  (out += "\n    ").append(number.size(), ' ') += "| ";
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
    return utf8_size(diagnostic.snippet, offset - (std::min)(offset, diagnostic.snippet_offset));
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
  report.member("highlight_end_offset", in_code((std::max)(diagnostic.range.end.offset,
                                                           diagnostic.range.start.offset + 1)));
  report.key("values");
  report.begin_array();
  report.end_array();
  report.end_object();
}

inline void append_json_line(JsonReport& report, const SourceRange& line) {
  report.begin_object();
  report.member("filename", line.file);
  report.member("line", line.start.line);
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
  if (diagnostic.built_at) {
    report.key("built_at");
    append_json_line(report, *diagnostic.built_at);
  }
  if (!diagnostic.built_from.empty()) {
    report.key("built_from");
    report.begin_array();
    for (const SourceRange& line : diagnostic.built_from) append_json_line(report, line);
    report.end_array();
  }
  if (has_location(diagnostic)) append_json_range(report, diagnostic);
  if (!diagnostic.snippet.empty()) append_json_snippet(report, diagnostic);
  report.end_object();
}

}  // namespace detail

TFPP_INLINE std::string Diagnostic::text() const {
  const SourceRange* const first = detail::place_to_edit(*this);
  const bool is_nameless = first != &range && range.file.empty();
  std::string headline = first == nullptr ? "" : detail::location_text(*first) + ": ";
  ((headline += detail::word_of(severity)) += ": ") += summary;
  if (!rule.empty()) ((headline += " [") += rule) += ']';
  std::string out;
  const auto add = [&](const std::string& line) { (out += detail::printable_line(line)) += '\n'; };
  add(headline);
  if (!address.empty())
    add(std::string("  in ").append(address).append(path.empty() ? "" : ", ").append(path));
  if (!snippet.empty()) detail::append_snippet(out, *this, !is_nameless);
  detail::append_lines(out, detail);
  const auto add_note = [&](const SourceRange& where, std::string_view note) {
    if (&where != first) add(detail::joined({"  ", detail::location_text(where), ": ", note}));
  };
  if (related) add_note(*related, related_note);
  for (const SourceRange& layer : built_from) add_note(layer, "this file has the entry too");
  if (built_at) add_note(*built_at, "built here");
  if (!range.file.empty() && range.end.offset != 0) {
    add_note(range, "written here");
  } else if (!range.file.empty() && first != &range) {
    add(detail::joined({"  ", range.file, ": written here"}));
  }
  return out;
}

TFPP_INLINE std::string Diagnostics::text() const {
  std::string out;
  detail::append_by_cause(out, list_);
  detail::append_by_cause(out, notes_);
  return out;
}

TFPP_INLINE std::string Diagnostics::json() const { return detail::json_of(*this, !has_errors()); }

TFPP_INLINE std::string detail::json_of(const Diagnostics& diagnostics, bool is_valid) {
  detail::JsonReport report;
  report.begin_object();
  report.member("format_version", "1.0");
  report.member("valid", is_valid);
  report.member("error_count", diagnostics.error_count());
  report.member("warning_count", diagnostics.warning_count());
  report.key("diagnostics");
  report.begin_array();
  for (const Diagnostic& diagnostic : diagnostics) detail::append_json(report, diagnostic);
  report.end_array();
  if (!diagnostics.notes().empty()) {
    report.key("notes");
    report.begin_array();
    for (const Diagnostic& note : diagnostics.notes()) detail::append_json(report, note);
    report.end_array();
  }
  report.end_object();
  return detail::printable_json(std::move(report).text());
}

}  // namespace tfpp
