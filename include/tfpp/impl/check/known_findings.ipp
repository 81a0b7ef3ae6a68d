// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/known_findings.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/check/held_files.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the name or reference at which a diagnostic points. The snippet may hold a secret, so
/// only a word that the message itself repeats counts. A file of values shows no snippet, and the
/// first name that the message quotes counts instead.
inline std::string_view name_in_finding(const Diagnostic& finding) {
  const std::size_t at = finding.range.start.offset - finding.snippet_offset;
  const bool is_shown = at < finding.snippet.size();
  std::string_view name = is_shown ? finding.snippet : finding.detail;
  name.remove_prefix(is_shown ? at : (std::min)(name.find('"'), name.size()));
  name.remove_prefix(name.starts_with('"') ? 1 : 0);
  name = name.substr(0, name.find_first_of(" \t\r\n\"=:,()[]{}$%"));
  const std::string_view last = name.substr(name.rfind('.') + 1);
  return finding.detail.find(last) == std::string::npos ? std::string_view() : name;
}

TFPP_INLINE std::string line_of_finding(const Diagnostic& finding) {
  return text::printable(joined({finding.range.file, ":", finding.address, ":", finding.path, ":",
                                 finding.rule, ":", name_in_finding(finding)}));
}

TFPP_INLINE std::string line_for_folder(const Diagnostic& finding) {
  return joined({folder_of(finding.range.file), "/:::", finding.rule});
}

}  // namespace detail

TFPP_INLINE Diagnostics without_known_findings(const Diagnostics& found, const PathText& file) {
  using namespace detail;
  int error = 0;
  const std::string listed = read_file(file, error, Content::text);
  if (error != 0) fail({"cannot read the known findings in ", file, ": ", read_error_text(error)});
  std::set<std::string_view> known;
  for (std::size_t at = 0, end = 0; at < listed.size(); at = end + 1) {
    end = (std::min)(listed.find_first_of("\r\n", at), listed.size());
    const std::string_view line = std::string_view(listed).substr(at, end - at);
    known.insert(line.substr(0, line.find_last_not_of(" \t") + 1));
  }
  Diagnostics out;
  for (Diagnostic finding : found.with_notes()) {
    const std::string line = line_of_finding(finding);
    const std::string place =
        joined({finding.range.file, ":", finding.address, ":", finding.path, ":", finding.rule});
    if (known.contains(line) || known.contains(place) || known.contains(line_for_folder(finding)))
      continue;
    if (finding.severity != Severity::note)
      finding.detail +=
          joined({"\nTo accept this, add a line to ",
                  std::string_view(file).substr(system::name_offset(file)), ": ", line});
    out.add(std::move(finding));
  }
  return out;
}

}  // namespace v1
}  // namespace tfpp
