// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>

#include <map>
#include <optional>
#include <string>

/// Words what a save has found.
namespace tfpp::detail {

/// Returns the lines about the objects that Terraform would destroy.
inline std::string losses_text(const SaveReport& report) {
  std::string out;
  for (const auto& [root, found] : report.moves)
    if (!found.lost.empty())
      out += joined(
          {"losses in ", text::printable(root), ":\n", MoveSuggestions{.lost = found.lost}.text()});
  return out;
}

/// Returns the warnings, and what else the report says about moves. The calls of modules that
/// cannot be compared for one reason share a line, because a single input often reaches them all.
inline std::string doubts_text(const SaveReport& report) {
  const auto is_call = [](const MoveWarning& part) {
    const std::optional<InstanceAddress> address =
        InstanceAddress::parse(block_address_of(part.address));
    return address && address->is_module();
  };
  std::string out;
  for (const std::string& warning : report.warnings)
    out += joined({"warning: ", text::printable(warning), "\n"});
  std::map<std::string, std::string> calls_by_reason;
  for (auto [root, found] : report.moves) {
    for (const MoveWarning& part : found.unknown) {
      if (!is_call(part)) continue;
      std::string& calls = calls_by_reason[part.reason];
      calls += joined({calls.empty() ? "" : ", ", root, ":", part.address});
    }
    std::erase_if(found.unknown, is_call);
    found.lost.clear();
    if (const std::string lines = found.text(); !lines.empty())
      out += joined({"moves in ", text::printable(root), ":\n", lines});
  }
  for (const auto& [reason, calls] : calls_by_reason)
    out += MoveSuggestions{.unknown = {{calls, reason}}}.text();
  return out;
}

}  // namespace tfpp::detail
