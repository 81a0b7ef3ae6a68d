// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>
#include <tfpp/impl/project/save/history.hpp>
#include <tfpp/project/report.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Applies `ProjectOptions::refuse_losses`.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether `address` is `whole`, one of its instances, or inside that module.
inline bool is_part_of(std::string_view address, std::string_view whole) noexcept {
  return address.starts_with(whole) && whole.find('.') != std::string_view::npos &&
         (address.size() == whole.size() || address[whole.size()] == '[' ||
          address[whole.size()] == '.');
}

/// Returns whether `ProjectOptions::accepted_losses` covers an object of a root.
inline bool accepts_loss(const ProjectOptions& options, const std::string& root,
                         const std::string& address) {
  return std::ranges::any_of(options.accepted_losses, [&](std::string_view entry) {
    if (entry.starts_with(root + ':')) entry.remove_prefix(root.size() + 1);
    return is_part_of(address, entry);
  });
}

/// Returns `SaveReport::unaccepted`.
inline std::vector<std::string> unaccepted_losses(const ByRoot<std::vector<MoveWarning>>& losses,
                                                  const ProjectOptions& options) {
  std::vector<std::string> lines;
  for (const auto& [root, objects] : losses) {
    for (const MoveWarning& object : objects)
      if (!accepts_loss(options, root, object.address))
        lines.push_back(text::printable(
            without_passwords(joined({root, ":", object.address, ": ", object.reason}))));
  }
  return lines;
}

/// Starts the advice that is the same for all objects of a renamed scope.
inline constexpr std::string_view scope_advice = "; if its scope was renamed, add ";

/// Returns the part of a message that lists such lines, with the remedy. The objects of a scope
/// share one line.
inline std::string refusal_of(const std::vector<std::string>& unaccepted) {
  const auto advice_in = [](std::string_view line) {
    return line.substr((std::min)(line.rfind(scope_advice), line.size()));
  };
  std::map<std::string_view, std::size_t> counts;
  for (const std::string& line : unaccepted) ++counts[advice_in(line)];
  std::string out = "Terraform would destroy\n";
  for (const std::string_view line : unaccepted) {
    const std::string_view advice = advice_in(line);
    const std::size_t count = advice.empty() ? 1 : std::exchange(counts[advice], 0);
    if (count == 0) continue;
    out +=
        joined({"  ", line.substr(0, line.size() - advice.size()),
                count == 1 ? "" : joined({" (and ", std::to_string(count - 1), " more objects)"}),
                advice, "\n"});
  }
  return out +
         "Add a move for each object that you want to keep, and put the other addresses into "
         "ProjectOptions::accepted_losses.";
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
