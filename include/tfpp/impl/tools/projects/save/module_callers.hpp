// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/project_change.hpp>
#include <tfpp/impl/tools/projects/save/proposed_moves.hpp>
#include <tfpp/impl/tools/projects/save/root_comparison.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What the roots of a project would do with the objects in one module, if each recorded its own
/// moves. Addresses inside the module start at the module.
class ModuleCallers {
 public:
  /// An object that a root has in an instance of the module.
  struct Object {
    std::string root{};
    InstanceAddress instance{};
    InstanceAddress place{};
    /// Its `movable_address` in the root.
    std::string address{};
    /// Where the root would move it. That is `place` if it must not move, or leaves the module.
    MoveFinder::Destination to{};
    std::set<std::string> changes{};

    /// Returns what goes before an address in the module to name it in every instance of the call.
    [[nodiscard]] std::string call() const {
      return instance.steps.empty() ? "" : instance.without_keys().text() + '.';
    }
  };

  /// @param former The folder of the module before this save.
  ModuleCallers(ProjectChange& change, std::string module, std::string former)
      : change_(change), module_(std::move(module)), former_(std::move(former)) {}

  /// @param former The path of `root` before this save.
  void add_root(const std::string& root, const std::string& former, Answers& answers) {
    const RootVersion last = change_.before().root(former);
    const RootVersion next = change_.after().root(root);
    if (!*last.directory || !*next.directory) return;
    const RootComparison found(last, next, root, answers);
    std::set<std::string> seen;
    for (std::size_t i = 0; i < found.before.items().size(); ++i) {
      const InventoryItem& item = found.before.items()[i];
      std::optional<Object> object = object_at(root, former, item.place);
      if (!object || !item.has_state) continue;
      object->address = *seen.insert(movable_address(item)).first;
      const MoveFinder::Destination to = found.finder().destination_of(i);
      const bool has_instance = found.after.declarations().may_declare(object->instance);
      // An object whose instance of the module is deleted has no say.
      if (!to.address && !has_instance) continue;
      std::optional<std::size_t> depth =
          to.address ? depth_in(change_.after(), root, *to.address, module_) : std::nullopt;
      // Only a root can take an object from one instance to another.
      if (depth && has_instance && prefix_of(*to.address, *depth) != object->instance)
        depth.reset();
      if (to.address || found.given_up.contains(object->address)) object->to = {object->place};
      if (depth && !found.given_up.contains(object->address))
        object->to = {suffix_of(*to.address, *depth), to.reason};
      object->changes = changes_with_move(found.finder().outcome(), i);
      add(*std::move(object));
    }
    add_other_instances(root, former, last, seen, found.given_up);
    for (const MoveStatement& move : found.after.declarations().moves) {
      for (const auto& [end, taken] : {std::pair(&move.from, &sources_), {&move.to, &targets_}})
        if (const auto depth = depth_in(change_.after(), root, *end, module_); depth > move.depth)
          taken->add(suffix_of(*end, *depth));
    }
  }

  /// Adds the blocks that only the manifest has, because the root's files lack their call.
  void add_recorded(const std::string& root, const std::string& former, const BlockDigests& blocks,
                    Answers& answers) {
    for (const auto& [block, digest] : blocks) {
      const std::optional<InstanceAddress> address = InstanceAddress::parse(block);
      if (!address || object_at(root, former, *address)) continue;
      const std::optional<std::size_t> depth = depth_in(change_.after(), root, *address, module_);
      if (!depth) continue;
      Object object{root, prefix_of(*address, *depth), suffix_of(*address, *depth), block};
      if (answers.losses.exact_in(root).contains(block)) object.to = {object.place};
      add(std::move(object));
    }
  }

  /// Returns the objects at or inside an address in the module.
  [[nodiscard]] std::vector<const Object*> objects_within(const InstanceAddress& pattern) const {
    std::vector<const Object*> out;
    places_.for_each_within(pattern, [&](std::size_t index) { out.push_back(&objects_[index]); });
    return out;
  }

  /// Returns whether Terraform may reject a move, because a caller has written another one.
  [[nodiscard]] bool conflicts(const InstanceAddress& from, const InstanceAddress& to) const {
    return sources_.has_around(from) || targets_.has_around(to);
  }

 private:
  void add(Object object) {
    places_.add(object.place, objects_.size());
    objects_.push_back(std::move(object));
  }

  /// Returns the number of steps of `address` that lead to the module in `folder`.
  static std::optional<std::size_t> depth_in(ProjectVersion& version, const std::string& root,
                                             const InstanceAddress& address,
                                             const std::string& folder) {
    const std::vector<std::string> folders = version.folders_along(root, address);
    const auto found = std::ranges::find(folders, folder);
    if (found == folders.end()) return std::nullopt;
    return static_cast<std::size_t>(found - folders.begin());
  }

  std::optional<Object> object_at(const std::string& root, const std::string& former,
                                  const InstanceAddress& address) {
    const std::optional<std::size_t> depth = depth_in(change_.before(), former, address, former_);
    if (!depth) return std::nullopt;
    return Object{root, prefix_of(address, *depth), suffix_of(address, *depth)};
  }

  /// Adds the objects that only other values of the variables give the root.
  void add_other_instances(const std::string& root, const std::string& former,
                           const RootVersion& last, std::set<std::string>& seen,
                           const std::set<std::string>& given_up) {
    const auto add_at = [&](const InstanceAddress& place, const std::string& address) {
      std::optional<Object> object = object_at(root, former, place);
      if (!object || !seen.insert(address).second) return;
      object->address = address;
      if (given_up.contains(address)) object->to = {object->place};
      add(*std::move(object));
    };
    const Deployment any;
    const Inventory open(last, &any);
    for (const InventoryItem& item : open.items())
      if (item.is_object()) add_at(item.place, movable_address(item));
    for (const std::string& entry : given_up)
      if (const auto address = InstanceAddress::parse(entry); address && !address->is_module())
        add_at(*address, entry);
  }

  ProjectChange& change_;
  std::string module_;
  std::string former_;
  std::vector<Object> objects_{};
  AddressTree places_{};
  /// The ends of the callers' own `moved` blocks that are inside the module.
  AddressTree sources_{};
  AddressTree targets_{};
};

}  // namespace tfpp::detail
