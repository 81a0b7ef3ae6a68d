// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Stands for the name of any workspace other than the default one.
inline constexpr std::string_view any_workspace = "tfpp_any_workspace";

/// Finds the roots that would keep the state of one of their workspaces at a given place.
template <class Owner>
class WorkspaceIndex {
 public:
  /// @param pattern A place with `any_workspace` in it. The text must outlive this object.
  void add(std::string_view pattern, Owner owner) {
    const std::size_t name = pattern.rfind(any_workspace);
    if (name == std::string_view::npos) return;
    owners_[{pattern.substr(0, name), pattern.substr(name + any_workspace.size())}].push_back(
        std::move(owner));
  }

  [[nodiscard]] std::vector<Owner> owners_of(std::string_view place) const {
    std::vector<Owner> out;
    // A name reaches to the end of a segment, and has no slash.
    std::size_t end = place.size();
    for (std::size_t start = place.size(); start-- > 0;) {
      if (place[start] == '/' || place[start] == '\0') {
        end = start;
      } else if (const auto found = owners_.find({place.substr(0, start), place.substr(end)});
                 found != owners_.end()) {
        out.insert(out.end(), found->second.begin(), found->second.end());
      }
    }
    return out;
  }

 private:
  /// The owners, by the parts of a place before and after the workspace's name.
  std::map<std::pair<std::string_view, std::string_view>, std::vector<Owner>> owners_{};
};

}  // namespace tfpp::detail
