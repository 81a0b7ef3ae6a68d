// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/tools/projects/report_text.hpp>

#include <string_view>

namespace tfpp {

TFPP_INLINE std::string SaveReport::text() const {
  std::string out = detail::losses_text(*this);
  if (!discarded.empty()) out += "discarded these changes:\n" + discarded;
  const auto add = [&](std::string_view before, std::string_view path, std::string_view after) {
    out += detail::joined({before, detail::text::printable(path), after});
  };
  for (const std::string& path : written) add("write  ", path, "\n");
  for (const std::string& path : removed) add("remove ", path, "\n");
  for (const std::string& path : handed_back) add("keep   ", path, " (now hand-written)\n");
  for (const std::string& path : skipped) add("skip   ", path, " (a state is not copied)\n");
  out += detail::doubts_text(*this);
  return out + detail::joined({std::to_string(written.size()), " written, ",
                               std::to_string(unchanged.size()), " unchanged, ",
                               std::to_string(removed.size()), " removed\n"});
}

}  // namespace tfpp
