// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/other_edits.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What edits by hand since the last save may cost the roots that are not the project's.
class HandWrittenEdits {
 public:
  using Record = std::map<std::string, AddressRecord::Digests>;

  /// @param manifest Must outlive this object.
  explicit HandWrittenEdits(const Manifest& manifest)
      : manifest_(manifest), addresses_(manifest.hand_written_addresses) {}

  /// Compares a root with what the manifest has recorded.
  void follow(ProjectChange& change, const std::string& root, std::vector<std::string>& warnings) {
    if (change.after().files().load(root)) follow_states(change, root, warnings);
    follow_addresses(change, root, warnings);
  }

  /// Drops the record of a root, and returns whether there was one.
  bool forget(const std::string& root) { return addresses_.erase(root) != 0; }

  /// Returns the changes that only recording them settles.
  [[nodiscard]] const std::set<std::string>& unrecorded() const noexcept { return unrecorded_; }

  /// Returns the next `Manifest::hand_written_addresses`. Call it after `hand_written` is updated.
  [[nodiscard]] Record record() const {
    Record out = addresses_;
    std::erase_if(out, [&](const auto& entry) {
      return entry.second.empty() || !manifest_.hand_written.contains(entry.first);
    });
    return out;
  }

 private:
  /// Returns whether `root` has a block, or the call that leads to it.
  static bool declares(const Document& root, const std::string& block) {
    const auto address = InstanceAddress::parse(block);
    return address && root.find(address->steps.front().name);
  }

  /// Returns whether the objects of a block can change without an edit to `root`.
  static bool may_change_by_itself(const Document& root, const std::string& block) {
    const auto address = InstanceAddress::parse(block);
    if (!address || address->steps.front().is_module()) return address.has_value();
    const BlockView found = root.find(block);
    return found.get("count") || found.get("for_each") || found.get(grammar::replacement_trigger);
  }

  /// Returns whether a `moved` or `removed` block names a block, or the call that leads to it.
  static bool accounts_for(const AddressRecord::Digests& digests, const std::string& block) {
    const std::string first =
        InstanceAddress::parse(block).value_or(InstanceAddress{{{block}}}).steps.front().name;
    return digests.contains(joined({AddressDigests::move_key, first})) ||
           digests.contains(joined({AddressDigests::forget_key, first}));
  }

  /// A new root takes the record of one that is gone, if it has one of its blocks.
  AddressRecord take_record(ProjectVersion& after, const std::string& root) {
    const auto is_former = [&](const auto& other) {
      const auto stays = [&](const auto& entry) {
        return declares(*after.files().load(root), entry.first);
      };
      return !after.hand_written().contains(other.first) &&
             std::ranges::any_of(other.second, stays);
    };
    auto found = addresses_.find(root);
    if (found == addresses_.end()) found = std::ranges::find_if(addresses_, is_former);
    return AddressRecord(found == addresses_.end() ? AddressRecord::Digests()
                                                   : std::move(addresses_.extract(found).mapped()));
  }

  void follow_states(ProjectChange& change, const std::string& root,
                     std::vector<std::string>& warnings) {
    const auto recorded = manifest_.hand_written.find(root);
    if (recorded == manifest_.hand_written.end()) return;
    const auto now = change.after().state_of(root).digests;
    const auto found = change.before().state_of(root).digests;
    for (const auto& [file, digest] : recorded->second) {
      if (!found.contains(file) || !now.contains(file) || found.at(file) == digest ||
          now.at(file) == digest)
        continue;
      unrecorded_.insert("the states of " + root);
      warnings.push_back(joined({"the hand-written root ", root, " may lose its state",
                                 file.empty() ? "" : " with ", shown_file(file),
                                 ": its backend settings were changed outside a save; move the "
                                 "state, and read the plan"}));
    }
  }

  void follow_addresses(ProjectChange& change, const std::string& root,
                        std::vector<std::string>& warnings) {
    const Document& module = *change.after().files().load(root);
    const OtherEdits edits(change, root, root, take_record(change.after(), root), warnings);
    addresses_[root] = edits.digests();
    for (const auto& [address, text] : edits.additions())
      if (!manifest_.addresses.empty() && may_change_by_itself(module, address))
        unrecorded_.insert(text);
    std::map<std::string, std::vector<std::string>> by_reason;
    for (const auto& [edit, lacks_file] : edits.all()) {
      // Whoever deletes or renames a block of the root itself need not save for that.
      const bool is_own = InstanceAddress::parse(edit.address) && !declares(module, edit.address);
      if (is_own && accounts_for(edits.digests(), edit.address)) continue;
      if (!is_own && !lacks_file) unrecorded_.insert(joined({edit.address, " in ", root}));
      by_reason[edit.reason].push_back(edit.address);
    }
    for (const auto& [reason, blocks] : by_reason)
      warnings.push_back(
          joined({"the hand-written root ", root, " may lose ", listed(blocks), ": ", reason}));
  }

  const Manifest& manifest_;
  Record addresses_;
  std::set<std::string> unrecorded_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
