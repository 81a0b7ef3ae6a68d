// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/known_findings.hpp>
#include <tfpp/api/features/check/options.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/features/check/held_files.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string_view>
#include <utility>

namespace tfpp {
namespace detail {

/// Returns as much of the start of `text` as a line may have for a name.
inline std::string_view leading_name(std::string_view text) {
  text.remove_prefix(text.starts_with('"') ? 1 : 0);
  return text.substr(0, text.find_first_of(" \t\r\n\"=:,()[]{}$%"));
}

/// Returns the snippet from where `finding` points. It is empty if the source may hold a secret.
inline std::string_view source_at(const Diagnostic& finding) {
  const std::size_t at = finding.range.start.offset - finding.snippet_offset;
  return std::string_view(finding.snippet).substr((std::min)(at, finding.snippet.size()));
}

/// Returns whether `finding` points at a name, a reference or a step of one, and not at a literal.
inline bool points_at_name(const Diagnostic& finding) {
  const std::string_view source = source_at(finding);
  if (source.empty()) return false;
  return source.substr(text::identifier_end(source, 0)).starts_with('.') ||
         finding.violates(rules::duplicate_argument, rules::duplicate_object_attribute,
                          rules::invalid_reference, rules::near_meta_argument,
                          rules::unknown_function, rules::unknown_module_argument,
                          rules::unknown_property, rules::unsupported_argument,
                          rules::unsupported_block, rules::unused_local);
}

/// Returns the name for a new line. It is stored data, so it must not depend on the message.
inline std::string_view name_in_finding(const Diagnostic& finding) {
  // Several ignored attributes may come from one reference.
  const bool is_in_source = points_at_name(finding) && !finding.violates(rules::ignored_attribute);
  return leading_name(is_in_source ? source_at(finding) : finding.subject);
}

/// Returns `FILE:BLOCK:ARGUMENT:RULE`.
inline std::string place_of_finding(const Diagnostic& finding) {
  return joined({finding.range.file, ":", finding.address, ":", finding.path, ":", finding.rule});
}

/// Returns whether one of the `lines` accepts `finding`. Depending on the message, release 0.7
/// wrote the word in the source, no name, or a quoted word if the source was hidden.
inline bool is_known_finding(const Diagnostic& finding, const std::set<std::string_view>& lines) {
  const std::string place = place_of_finding(finding);
  if (lines.contains(place) || lines.contains(line_for_folder(finding))) return true;
  const std::string start = text::printable(place) + ':';
  if (source_at(finding).empty() && finding.subject.empty()) {
    const auto line = lines.lower_bound(start);
    return line != lines.end() && line->starts_with(start);
  }
  const auto has_line_for = [&](std::string_view name) {
    return lines.contains(start + text::printable(leading_name(name)));
  };
  return lines.contains(start) || has_line_for(source_at(finding)) || has_line_for(finding.subject);
}

TFPP_INLINE std::string line_of_finding(const Diagnostic& finding) {
  return text::printable(joined({place_of_finding(finding), ":", name_in_finding(finding)}));
}

TFPP_INLINE std::string line_for_folder(const Diagnostic& finding) {
  return joined({folder_of(finding.range.file), "/:::", finding.rule});
}

}  // namespace detail

TFPP_INLINE Diagnostics without_known_findings(const Diagnostics& found, const PathText& file) {
  using namespace detail;
  int error = 0;
  const std::string listed = read_file(file, error);
  if (error != 0) fail({"cannot read the known findings in ", file, ": ", read_error_text(error)});
  std::set<std::string_view> known;
  for (std::size_t at = 0, end = 0; at < listed.size(); at = end + 1) {
    end = (std::min)(listed.find_first_of("\r\n", at), listed.size());
    const std::string_view line = std::string_view(listed).substr(at, end - at);
    known.insert(line.substr(0, line.find_last_not_of(" \t") + 1));
  }
  Diagnostics out;
  for (Diagnostic finding : found.with_notes()) {
    if (finding.violates(rules::too_many_problems)) {
      finding.detail +=
          "\nNo line accepts this, because a new problem may be among those that are not shown. "
          "If a rule has too many findings to fix, add it to CheckOptions::disabled.";
    } else if (is_known_finding(finding, known)) {
      continue;
    } else if (finding.severity != Severity::note) {
      finding.detail += joined({"\nTo accept this, add a line to ",
                                std::string_view(file).substr(system::name_offset(file)), ": ",
                                line_of_finding(finding)});
    }
    out.add(std::move(finding));
  }
  return out;
}

}  // namespace tfpp
