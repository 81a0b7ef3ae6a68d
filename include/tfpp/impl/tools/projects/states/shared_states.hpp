// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/states/state_location.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Two roots that have one state, or may have. Applying one destroys the other's resources.
struct SharedState {
  const StateLocation* first = nullptr;
  const StateLocation* second = nullptr;
  bool is_certain = false;
  /// What the sharing depends on and what to do, unless that is an unknown setting.
  std::string_view condition{};

  static std::string name_of(const StateLocation& location) {
    const RootBackend& backend = location.backend();
    const std::string& file = location.settings_file();
    const bool is_built = is_known(backend.where());
    return joined({backend.root().path, file.empty() ? "" : " with ", file, " (",
                   is_built ? to_text(backend.where()) : "hand-written", ")"});
  }

  /// Returns whether the settings differ, so that only the environment could make the states one.
  /// Two Kubernetes contexts may name one cluster, for example.
  [[nodiscard]] bool is_unlikely() const {
    const auto may_agree = [](const StateLocation::Part& a, const StateLocation::Part& b) {
      return !a.is_probable || !b.is_probable || a.text == b.text;
    };
    return condition.empty() && !std::ranges::equal(first->parts(), second->parts(), may_agree);
  }

  /// Names the roots and the settings. The values may hold secrets, so they are left out.
  [[nodiscard]] std::string text() const {
    std::set<std::string_view> names;
    for (std::size_t i = 0; i < first->parts().size(); ++i) {
      const bool differs = first->parts()[i].text != second->parts()[i].text;
      for (const StateLocation::Part* part : {&first->parts()[i], &second->parts()[i]})
        if (is_certain || differs || !part->is_comparable) names.insert(part->name);
    }
    const std::string settings = listed(names);
    const RootBackend& a = first->backend();
    const std::string roots = joined({"roots ", name_of(*first), " and ", name_of(*second)});
    if (is_certain) {
      return joined({roots, " have the same state, so applying one destroys the resources of the ",
                     "other; give each its own location (", a.type(), " backend: ", settings, ")"});
    }
    if (!condition.empty()) return joined({roots, " have the same state ", condition});
    return joined({roots, " may have the same state, because not all of its location is known (",
                   a.type(), " backend: ", settings,
                   "); set that to literal values in both roots, or give each state its own name"});
  }
};

/// Finds the roots whose state is not certainly their own, in O(n log n).
class SharedStates {
 public:
  using Filter = std::function<bool(const StateLocation& earlier, const StateLocation& later)>;

  /// @param matters Selects the pairs to report. Of equal rivals, it sees only the earliest.
  explicit SharedStates(std::vector<StateLocation> locations, Filter matters = {})
      : locations_(std::move(locations)), matters_(std::move(matters)) {
    std::map<std::string, const StateLocation*> seen;
    // For each backend, the locations by the set of their unknown parts.
    std::map<std::string_view, std::map<unsigned, Group>> groups;
    for (const StateLocation& location : locations_) {
      unsigned unknown = 0;
      for (std::size_t i = 0; i < location.parts().size(); ++i)
        unknown |= location.parts()[i].is_known ? 0U : 1U << i;
      groups[location.backend().type()][unknown].push_back(&location);
      if (!location.is_comparable()) continue;
      // Teams give their roots one key and different prefixes, and never use the default workspace.
      const std::string prefix =
          location.backend().type() == s3_workspaces.backend ? location.workspaces() : "";
      const auto [other, is_new] = seen.try_emplace(location.key() + prefix, &location);
      if (!is_new) add(other->second, &location, true);
    }
    for (const StateLocation& location : locations_) {
      if (!location.is_comparable()) continue;
      if (const StateLocation* first = seen.try_emplace(location.key(), &location).first->second;
          first != &location)
        add(first, &location, false,
            "in the workspace default; select another workspace before each plan or apply");
    }
    for (const auto& [type, by_unknown] : groups)
      for (const auto& [mine, group] : by_unknown)
        for (const auto& [theirs, others] : by_unknown)
          if ((mine | theirs) != 0) compare(group, others, mine | theirs);
    for (const StateLocation& location : locations_) {
      if (location.backend().type() != "local" || !location.workspace_part()) continue;
      const auto [other, is_new] = seen.try_emplace(location.workspaces(), &location);
      if (!is_new)
        add(other->second, &location, false,
            "in any workspace but the default one; give each its own workspace_dir");
    }
    compare_workspaces();
    compare_outside_paths(seen);
    compare_backups(seen);
  }
  SharedStates(const SharedStates&) = delete;
  SharedStates& operator=(const SharedStates&) = delete;

  /// Returns at most one earlier rival for each root. The certain ones come first.
  [[nodiscard]] const std::vector<SharedState>& found() const noexcept { return found_; }

 private:
  using Group = std::vector<const StateLocation*>;

  void compare(const Group& group, const Group& others, unsigned ignored) {
    std::map<std::string, const StateLocation*> earliest;
    for (const StateLocation* other : others) earliest.try_emplace(other->key(ignored), other);
    for (const StateLocation* location : group) {
      const auto other = earliest.find(location->key(ignored));
      if (other != earliest.end() && other->second < location) add(other->second, location, false);
    }
  }

  /// One root may name the place where another keeps the state of a workspace.
  void compare_workspaces() {
    WorkspaceIndex<const StateLocation*> index;
    for (const StateLocation& location : locations_)
      if (const auto part = location.workspace_part())
        index.add(location.workspace_parts()[*part].text, &location);
    for (const StateLocation& location : locations_) {
      for (std::size_t i = 0; i < location.parts().size(); ++i) {
        for (const StateLocation* owner : index.owners_of(location.parts()[i].text)) {
          if (owner != &location && owner->workspace_part() == i && may_agree(location, *owner, i))
            add((std::min)(&location, owner), (std::max)(&location, owner), false,
                "if one of them selects a certain workspace; choose names that cannot overlap");
        }
      }
    }
  }

  static bool may_agree(const StateLocation& a, const StateLocation& b, std::size_t ignored) {
    if (a.backend().type() != b.backend().type()) return false;
    for (std::size_t i = 0; i < a.parts().size(); ++i) {
      if (i != ignored && a.parts()[i].is_known && b.parts()[i].is_known &&
          a.parts()[i].text != b.parts()[i].text)
        return false;
    }
    return true;
  }

  /// Without the project's folder, a path that leaves it may lead back in.
  void compare_outside_paths(const std::map<std::string, const StateLocation*>& by_key) {
    for (const StateLocation& location : locations_) {
      if (location.backend().type() != "local") continue;
      std::string_view path = location.parts()[0].text;
      const bool is_absolute = path.starts_with('/');
      std::size_t levels = 0;
      for (; path.starts_with("../"); ++levels) path.remove_prefix(3);
      for (std::size_t slash = 0;
           (is_absolute || levels != 0) && (slash = path.find('/')) != std::string_view::npos;) {
        path.remove_prefix(slash + 1);
        if (!is_absolute && --levels != 0) continue;
        if (const auto other = by_key.find(std::string("local").append(1, '\0').append(path));
            other != by_key.end())
          add((std::min)(&location, other->second), (std::max)(&location, other->second), false,
              "if the project is saved in a certain directory; write both paths alike");
      }
    }
  }

  /// The local backend keeps the previous version of a state beside it.
  void compare_backups(const std::map<std::string, const StateLocation*>& by_key) {
    for (const StateLocation& location : locations_) {
      const auto other = by_key.find(joined({location.key(), state_backup_suffix}));
      if (location.backend().type() == "local" && other != by_key.end())
        add((std::min)(&location, other->second), (std::max)(&location, other->second), false,
            "once Terraform writes the backup of one over the other; give that file another name");
    }
  }

  void add(const StateLocation* first, const StateLocation* second, bool is_certain,
           std::string_view condition = {}) {
    if (matters_ && !matters_(*first, *second)) return;
    if (is_certain && (first->backend().root().has_partial_backend ||
                       second->backend().root().has_partial_backend)) {
      is_certain = false;
      condition = "unless -backend-config or a workspace gives each its own";
    }
    if (reported_.insert(second).second) found_.push_back({first, second, is_certain, condition});
  }

  std::vector<StateLocation> locations_;
  Filter matters_;
  std::set<const StateLocation*> reported_{};
  std::vector<SharedState> found_{};
};

/// Returns the locations that the backends have by their own settings.
/// @param folder The project's folder, or empty.
inline std::vector<StateLocation> locations_of(const std::vector<RootBackend>& backends,
                                               const std::string& folder) {
  std::vector<StateLocation> locations;
  locations.reserve(backends.size());
  for (const RootBackend& backend : backends)
    locations.emplace_back(BackendSettings(backend), StateContext{folder});
  return locations;
}

/// Returns a warning for each root that may have the state of another.
/// @throws Error if one certainly has.
inline std::vector<std::string> require_own_states(const std::vector<RootBackend>& backends,
                                                   const std::string& folder) {
  const SharedStates shared(locations_of(backends, folder));
  std::vector<std::string> warnings;
  for (const SharedState& state : shared.found()) {
    if (state.is_certain) fail({"cannot save the project in ", folder, ": the ", state.text()});
    warnings.push_back("the " + state.text());
  }
  return warnings;
}

}  // namespace tfpp::detail
