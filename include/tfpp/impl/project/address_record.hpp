// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/address_digests.hpp>
#include <tfpp/impl/project/paths.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What a save remembers of a root, so that the next one notices edits by hand.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Compares the digests of a root from two points in time.
class AddressRecord {
 public:
  using Digests = AddressDigests::Digests;

  explicit AddressRecord(Digests digests) : digests_(std::move(digests)) {}
  explicit AddressRecord(const RootVersion& version) : AddressRecord(AddressDigests(version)) {}

  [[nodiscard]] const Digests& digests() const noexcept { return digests_; }

  /// Returns whether a name from `changed_in` is that of a variable file which is missing here.
  [[nodiscard]] bool lacks_file(const std::string& file) const {
    return !file.empty() && !digests_.contains(joined({file_key, file}));
  }

  /// Returns the blocks that `later` lacks or describes differently. Each comes with the variable
  /// files that cause this, or with an empty name. A new file for `-var-file` is a new deployment.
  [[nodiscard]] std::set<std::pair<std::string, std::string>> changed_in(
      const AddressRecord& later) const {
    std::set<std::string> files{""};
    for (const auto& [key, digest] : later.digests_)
      if (key.starts_with(file_key) && is_automatic(std::string_view(key).substr(file_key.size())))
        files.insert(key);
    for (const auto& entry : digests_)
      if (entry.first.starts_with(file_key) &&
          (entry.second != missing || later.digests_.contains(entry.first)))
        files.insert(entry.first);
    std::set<std::pair<std::string, std::string>> out;
    for (const auto& entry : digests_) {
      const std::string& block = entry.first;
      if (block.find(file_key) != std::string::npos) continue;
      for (const std::string& file : files) {
        if (digest_of(block, file) == later.digest_of(block, file)) continue;
        out.emplace(block, file.empty() ? file : file.substr(file_key.size()));
        if (file.empty()) break;
      }
    }
    return out;
  }

  /// Returns the blocks of `later` that this lacks, or that a variable file which this lacks
  /// matters to. Each comes with that file, or with an empty name.
  [[nodiscard]] std::map<std::string, std::string> added_in(const AddressRecord& later) const {
    std::map<std::string, std::string> out;
    for (const auto& [key, digest] : later.digests_) {
      const std::size_t at = key.find(file_key);
      if (at == 0 || digests_.contains(key)) continue;
      out.emplace(key.substr(0, at),
                  at == std::string::npos ? "" : key.substr(at + file_key.size()));
    }
    return out;
  }

  /// Warns of the blocks that a secret may change unnoticed, if `earlier` does not have them as
  /// they are. Nothing shows when the secret changes, so this is the only time to say it.
  void warn_of_doubts(const AddressRecord& earlier, const std::string& root,
                      std::vector<std::string>& warnings) const {
    if (doubts_.empty()) return;
    std::set<std::string> news;
    for (const auto& [key, digest] : digests_) {
      const auto same = earlier.digests_.find(key);
      if (same == earlier.digests_.end() || same->second != digest)
        news.insert(key.substr(0, key.find(file_key)));
    }
    for (const auto& [secret, all] : doubts_) {
      std::vector<std::string> blocks;
      std::ranges::set_intersection(all, news, std::back_inserter(blocks));
      if (blocks.empty()) continue;
      warnings.push_back(
          joined({"no later save can tell what an edit by hand does to ", listed(blocks),
                  " in the root ", root, " through ", secret,
                  ", because sensitive values are not recorded; read the plan after such an edit, "
                  "or let values that are not sensitive decide the instances"}));
    }
  }

  /// Returns the digests, and those of `earlier` for each file for `-var-file` that is missing
  /// here. It may be missing only from this checkout.
  [[nodiscard]] Digests with_missing_files_of(const AddressRecord& earlier) const {
    Digests out = digests_;
    for (const auto& [key, digest] : earlier.digests_) {
      const std::size_t at = key.find(file_key);
      if (at == std::string::npos) continue;
      const std::string file = key.substr(at + file_key.size());
      if (!lacks_file(file) || is_automatic(file)) continue;
      // A block that is new or renamed may depend on it, so even a file without effect is kept.
      if (at == 0) out.emplace(key, digest);
      if (at == 0 || !digests_.contains(key.substr(0, at))) continue;
      out[key] = digest;
      out[key.substr(at)] = missing;
    }
    return out;
  }

  /// Returns the digests after a save without moves. It adds the new blocks, and marks those that
  /// change, because a state may keep that version even if a later save undoes it.
  [[nodiscard]] Digests passed_through(const AddressRecord& later) const {
    Digests out = digests_;
    for (const auto& [key, digest] : later.digests_) {
      const std::string block = key.substr(0, key.find(file_key));
      if (block.empty() ? digests_.empty() : !digests_.contains(block)) out.emplace(key, digest);
      if (block == key && out[key] != digest) out[key] = "changed";
    }
    return out;
  }

 private:
  static constexpr std::string_view file_key = AddressDigests::file_key;
  static constexpr std::string_view missing = "missing";

  explicit AddressRecord(const AddressDigests& made)
      : digests_(made.all()), doubts_(made.doubts()) {}

  /// Only the path of another root's file starts like the source of a local module.
  static bool is_automatic(std::string_view path) {
    return FileName(path.substr(ModuleFolders::is_local(path) ? path.rfind('/') + 1 : 0))
        .is_automatic();
  }

  [[nodiscard]] std::string digest_of(const std::string& block, const std::string& file) const {
    auto found = digests_.find(block + file);
    if (found == digests_.end()) found = digests_.find(block);
    return found == digests_.end() ? std::string() : found->second;
  }

  Digests digests_{};
  SecretEffects::Doubts doubts_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
