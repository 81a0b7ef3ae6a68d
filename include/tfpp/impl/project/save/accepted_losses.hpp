// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/project/report.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/project/save/history.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Applies `ProjectOptions::refuse_losses`.
namespace tfpp::detail {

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

/// Continues the reason for a loss that a merge has brought.
inline constexpr std::string_view accept_again =
    "; a loss that the other branch accepted must be accepted for this save too";

/// The losses that stop a save.
class Refusal {
 public:
  Refusal(const ByRoot<std::vector<Loss>>& losses, const ProjectOptions& options) {
    for (const auto& [root, objects] : losses) {
      for (const Loss& object : objects)
        if (options.refuse_losses && !accepts_loss(options, root, object.address))
          losses_.push_back(
              {joined({root, ":", object.address}), object.reason, object.scope_advice});
    }
  }

  /// Returns `SaveReport::unaccepted`.
  [[nodiscard]] std::vector<std::string> lines() const {
    std::vector<std::string> out;
    out.reserve(losses_.size());
    for (const Loss& object : losses_) out.push_back(line_of(object, ""));
    return out;
  }

  /// Returns the part of a message that lists them, with the remedy. The objects of a scope share
  /// one line.
  [[nodiscard]] std::string text() const {
    std::map<std::string_view, std::size_t> counts;
    for (const Loss& object : losses_) ++counts[object.scope_advice];
    std::string out = "Terraform would destroy\n";
    for (const Loss& object : losses_) {
      const std::size_t count =
          object.scope_advice.empty() ? 1 : std::exchange(counts[object.scope_advice], 0);
      if (count == 0) continue;
      const std::string more = joined({" (and ", std::to_string(count - 1), " more objects)"});
      out += joined({"  ", line_of(object, count == 1 ? "" : more), "\n"});
    }
    return out +
           "Add a move for each object that you want to keep, and put the other addresses into "
           "ProjectOptions::accepted_losses.";
  }

 private:
  static std::string line_of(const Loss& object, std::string_view more) {
    return text::printable(without_passwords(
        joined({object.address, ": ", object.reason, more, object.scope_advice})));
  }

  std::vector<Loss> losses_{};
};

}  // namespace tfpp::detail
