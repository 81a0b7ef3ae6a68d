// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/projects.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/report_text.hpp>
#include <tfpp/impl/tools/projects/save/save_outcome.hpp>

#include <string>
#include <utility>

namespace tfpp {

TFPP_INLINE testing::Verdict Project::is_current(const PathText& folder,
                                                 ProjectOptions options) const {
  alive_.check();
  options.dry_run = true;
  const auto [report, refusal] = detail::save_project(*this, folder, options);
  if (!report.unaccepted.empty()) {
    // The losses may be just what the other person has added.
    const std::string cause =
        report.edited.empty()
            ? refusal
            : detail::joined({"someone else wrote or changed ", detail::listed(report.edited),
                              "; move any changes into the program first"});
    return {false, detail::joined({folder, " cannot be saved: ", cause})};
  }
  std::string doubts = detail::losses_text(report) + detail::doubts_text(report);
  if (!report.has_changes()) {
    if (doubts.empty()) return {true, detail::joined({folder, " is current"})};
    doubts.pop_back();
    return {true, detail::joined({folder, " is current, but saving would report\n", doubts})};
  }
  std::string message =
      detail::joined({folder, " is out of date; saving the project would\n", report.diff});
  if (!report.edited.empty())
    message +=
        detail::joined({"Someone else wrote or changed ", detail::listed(report.edited), ".\n"});
  if (!doubts.empty()) message += "It would report\n" + doubts;
  message.pop_back();
  return {false, std::move(message)};
}

}  // namespace tfpp
