// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/address_record.hpp>
#include <tfpp/impl/project/project_change.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The blocks of a root that have changed since its addresses were recorded, but not by this save.
///
/// The earlier version of a save is what the folder holds today. Only the recorded digests can show
/// that someone has edited, added or deleted a file since.
class OtherEdits {
 public:
  struct Edit {
    MoveWarning warning{};
    /// Whether its cause is a missing file, which may be missing only from this checkout.
    bool lacks_file = false;
  };

  /// @param former The path of `root` before the save.
  /// @param warnings Gets the edits that no later save would notice.
  OtherEdits(ProjectChange& change, const std::string& former, const std::string& root,
             const AddressRecord& recorded, std::vector<std::string>& warnings) {
    const RootVersion next = change.after().root(root);
    const AddressRecord now = *next.directory ? AddressRecord(next) : recorded;
    digests_ = now.with_missing_files_of(recorded);
    now.warn_of_doubts(recorded, root, warnings);
    for (const auto& [block, file] : recorded.added_in(now))
      additions_[block] =
          joined({block, " in ", root, file.empty() ? "" : " with ", shown_file(file)});
    std::set<std::string> changed;
    for (const auto& entry : recorded.changed_in(now)) changed.insert(entry.first);
    if (changed.empty()) return;
    std::set<std::string> roots;
    for (const auto& entry : change.after().roots()) roots.insert(entry.first);
    const RootVersion last = change.before().root(former);
    std::map<std::string, std::set<std::string>> causes;
    for (const auto& [block, file] : recorded.changed_in(AddressRecord(last))) {
      // A file that the roots shared may now belong to a new one.
      if (changed.contains(block) && !(file.starts_with('/') && is_in_any(shown_file(file), roots)))
        causes[block].insert(file);
    }
    for (const auto& [block, files] : causes) {
      const bool has_single = !std::ranges::all_of(files, is_pair);
      for (const std::string& file : files) {
        // The files of a root at the top are also beside it.
        if ((has_single && is_pair(file)) ||
            (file.starts_with('/') && files.contains(shown_file(file))))
          continue;
        edits_.push_back(
            {{block, reason_for(file, recorded, now, *last.directory)}, now.lacks_file(file)});
      }
    }
  }

  [[nodiscard]] const std::vector<Edit>& all() const noexcept { return edits_; }
  /// Returns the record for after the save.
  [[nodiscard]] const AddressRecord::Digests& digests() const noexcept { return digests_; }
  /// Returns a description of each block that is new, or has a new variable file. It could be
  /// changed by hand without notice until it is recorded.
  [[nodiscard]] const std::map<std::string, std::string>& additions() const noexcept {
    return additions_;
  }

 private:
  static bool is_pair(const std::string& file) {
    return file.find(AddressDigests::companion_key) != std::string::npos;
  }

  /// @param file From `AddressRecord::changed_in`.
  static std::string reason_for(const std::string& file, const AddressRecord& recorded,
                                const AddressRecord& now, const LoadedDirectory& last) {
    if (now.lacks_file(file)) {
      return joined({"it depends on ", shown_file(file),
                     ", which is missing here; if it was removed, read the plan"});
    }
    if (!last && !last.files().empty())
      return "it has changed, and the saved files do not load beside those that are kept by hand; "
             "add a moved block if it has moved, and read the plan";
    if (recorded.lacks_file(file)) {
      return joined({"it depends on ", shown_file(file),
                     ", which the last save with moves did not have; unless it was only missing "
                     "from that checkout, read the plan"});
    }
    if (!file.empty()) {
      return joined(
          {"it depends on ", shown_file(file),
           ", and that file or its use was changed outside a save with moves; read the plan"});
    }
    return "the block, or a file or another root's output that it depends on, was changed outside "
           "a save with moves or while the root had errors; read the plan, and add a moved block "
           "only if it has moved";
  }

  std::vector<Edit> edits_{};
  AddressRecord::Digests digests_{};
  std::map<std::string, std::string> additions_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
