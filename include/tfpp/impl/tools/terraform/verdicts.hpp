// SPDX-License-Identifier: BSL-1.0
#pragma once

// Draws conclusions from what a command printed.

#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/tools/terraform/events.hpp>

#include <algorithm>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Returns the diagnostics of a command that prints events. Unless it `has_succeeded`, there is an
/// error among them. Terraform reports invalid flags and crashes as text on standard error.
/// @throws TerraformError (`unreadable`) if the command printed neither events nor errors.
inline Diagnostics explained(const std::string& command, bool has_succeeded, CommandOutput output,
                             EventLog log) {
  Diagnostics found = std::move(log.diagnostics);
  if (!has_succeeded && !found.has_errors()) found.add(reasons_in(output));
  if (log.count == 0 && !found.has_errors()) fail_unreadable(command, std::move(output));
  if (!has_succeeded && !found.has_errors()) {
    found.add(Diagnostic{.summary = joined({command, " failed without an error message"}),
                         .detail = joined({"It exited with status ", std::to_string(output.status),
                                           ". Standard error: ", beginning_of(output.err)})});
  }
  return found;
}

/// Returns whether a failed `init` rejected `-json`. Older versions do not have the flag, and
/// Terraform does not combine it with `-migrate-state`.
inline bool rejects_json(const EventLog& log) {
  for (const Diagnostic& each : log.diagnostics) {
    if (each.summary.contains("-json options are mutually")) return true;
  }
  return log.count == 0 && log.diagnostics.empty();
}

/// Returns whether a plan was limited to some resources. OpenTofu's saved plan does not say so.
inline bool is_targeted(const PlanOptions& options, const Diagnostics& diagnostics) {
  return std::ranges::contains(diagnostics, std::string_view("Resource targeting is in effect"),
                               &Diagnostic::summary) ||
         !options.targets.empty() || !options.exclude.empty();
}

/// Escapes control characters, and removes the excerpts of files that hold values. Terraform quotes
/// the whole line of an error there, with any secret on it.
inline Diagnostics safe_to_print(const Diagnostics& diagnostics) {
  Diagnostics out;
  for (Diagnostic each : diagnostics) {
    screen_excerpt(each, /*is_secret=*/FileName(each.range.file).suffixes == nullptr);
    each.summary = text::printable(each.summary);
    each.detail = printable_output(each.detail);
    each.address = text::printable(each.address);
    each.range.file = text::printable(each.range.file);
    out.add(std::move(each));
  }
  return out;
}

}  // namespace tfpp::detail
