// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native.hpp>
#include <tfpp/impl/project/refactor/possible_losses.hpp>
#include <tfpp/impl/project/refactor/surroundings.hpp>
#include <tfpp/impl/project/state_location.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where one version of a root keeps its state, in a form that can be compared with another.
class RootState {
 public:
  /// @param path The root's path in `context`, which locates a local state.
  RootState(const Document& module, const std::optional<Target>& target,
            const std::string& path = ".", const StateContext& context = {}) {
    FolderContent folder{path};
    folder.documents.emplace("main.tf.json", module);
    const RootBackend backend(folder, target);
    const BackendSettings settings(backend);
    const StateLocation location(settings, context);
    location_ = location.key();
    workspaces_ = location.workspaces();
    is_exact_ = location.is_comparable();
    has_backend_ = backend.block().exists();
    has_workspaces_elsewhere_ =
        backend.type() != "local" || backend.block().get(grammar::local_workspaces.names);
    if (is_exact_) return;
    for (const ValueReader& value : settings.expressions()) {
      const bool is_template = value.is_string() && parse_template(value.as_string()).ok();
      expressions_.push_back(is_template ? Value(template_expr(value.as_string()))
                                         : value.to_value());
    }
  }

  /// Returns text that is equal for equal settings. `values` describes those that are expressions.
  [[nodiscard]] std::string key(Inventory& values) const {
    std::string out = location_;
    for (const Value& value : expressions_) out += values.root_text(ValueReader(value.node(), {}));
    return out;
  }
  /// Likewise, for any deployment of `version`.
  [[nodiscard]] std::string key(const RootVersion& version) const {
    if (expressions_.empty() || !*version.directory) return location_;
    const Deployment any = any_deployment(version);
    Inventory values(version, &any);
    return key(values);
  }

  /// Returns whether an equal key means the same state.
  [[nodiscard]] bool is_exact() const noexcept { return is_exact_; }
  [[nodiscard]] bool has_backend() const noexcept { return has_backend_; }
  /// Returns what locates the workspaces other than the default one, apart from the key.
  [[nodiscard]] const std::string& workspaces() const noexcept { return workspaces_; }
  /// Returns whether those are not in the usual directory of the local backend.
  [[nodiscard]] bool has_workspaces_elsewhere() const noexcept { return has_workspaces_elsewhere_; }

 private:
  std::string location_{};
  std::string workspaces_{};
  std::vector<Value> expressions_{};
  bool is_exact_ = false;
  bool has_backend_ = false;
  bool has_workspaces_elsewhere_ = false;
};

/// Returns whether the backend of a root stands in a file that declares no objects.
inline bool has_separate_backend(const LoadedDirectory& root) {
  return std::ranges::any_of(root.files(), [](const LoadedFile& file) {
    return file.document.resources().empty() && file.document.modules().empty() &&
           RootState(file.document, {}).has_backend();
  });
}

/// Returns whether two versions of a root may use different states. One that is not a directory
/// lacks the files that are kept by hand, so it may lack the other's separate backend.
inline bool has_other_state(const ComparedVersion& before, const ComparedVersion& after,
                            const std::optional<Target>& target) {
  const RootState old_state(*before.root, target);
  const RootState new_state(*after.root, target);
  const auto borrows = [](const ComparedVersion& own, const RootState& state,
                          const ComparedVersion& other) {
    return !own.is_saved() && !state.has_backend() && has_separate_backend(other.root);
  };
  if (borrows(before, old_state, after) || borrows(after, new_state, before)) return false;
  return old_state.workspaces() != new_state.workspaces() ||
         old_state.key(root_of(before, after, target)) !=
             new_state.key(root_of(after, before, target));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
