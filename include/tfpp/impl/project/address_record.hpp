// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/refactor/inventory.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/impl/project/root_state.hpp>

#include <algorithm>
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

/// A digest for each block that may have objects. It changes with their addresses, and with what
/// decides them or is known to replace them.
///
/// The key is the block's address. If a variable file gives it another digest, that stands under
/// the address followed by the file's key. Moves and the backend have entries too.
class AddressRecord {
 public:
  using Digests = std::map<std::string, std::string>;
  static constexpr const char* backend_key = "the backend";

  explicit AddressRecord(Digests digests) : digests_(std::move(digests)) {}
  explicit AddressRecord(const RootVersion& version) {
    if (!*version.directory) return;
    // A checkout may lack any file that version control ignores, so each is recorded by itself.
    const std::set<std::string> deciding = add_deployment(version, {}, {});
    if (deciding.empty()) return;
    const auto is_deciding = [&](const auto& value) { return deciding.contains(value.first); };
    const OfferedValues offered(version);
    for (const auto& [path, all] : offered.by_file()) {
      const VariableSources& values = path.empty() ? version.values : all;
      if (path.empty() && values.empty()) continue;
      const std::string key = joined({file_key, path.empty() ? automatic : path});
      digests_[key] = "present";
      if (std::ranges::any_of(values, is_deciding)) add_deployment(version, values, key);
    }
  }

  [[nodiscard]] const Digests& digests() const noexcept { return digests_; }

  /// Returns the digest of the backend's settings.
  [[nodiscard]] std::string backend() const { return digest_of(backend_key, {}); }

  /// Returns whether a name from `changed_in` is that of a variable file which is missing here.
  [[nodiscard]] bool lacks_file(const std::string& file) const {
    return !file.empty() && !digests_.contains(joined({file_key, file}));
  }

  /// Returns the blocks that `later` lacks or describes differently. Each comes with the variable
  /// files that cause this, or with an empty name. A new file for `-var-file` is a new deployment.
  [[nodiscard]] std::set<std::pair<std::string, std::string>> changed_in(
      const AddressRecord& later) const {
    std::set<std::string> files{"", joined({file_key, automatic})};
    for (const auto& entry : digests_)
      if (entry.first.starts_with(file_key)) files.insert(entry.first);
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

  /// Returns whether `later` has a block, or a variable file that matters to one, which this lacks.
  [[nodiscard]] bool lacks_part_of(const AddressRecord& later) const {
    return std::ranges::any_of(later.digests_, [&](const auto& entry) {
      return !entry.first.starts_with(file_key) && !digests_.contains(entry.first);
    });
  }

 private:
  /// Starts with a line break, because an instance key may hold any other text.
  static constexpr std::string_view file_key = "\n-var-file=";
  /// Stands for all the files that Terraform reads by itself.
  static constexpr std::string_view automatic = "terraform.tfvars or *.auto.tfvars";

  [[nodiscard]] std::string digest_of(const std::string& block, const std::string& file) const {
    auto found = digests_.find(block + file);
    if (found == digests_.end()) found = digests_.find(block);
    return found == digests_.end() ? std::string() : found->second;
  }

  /// @param is_secret Whether the text may show no more than that the value is null or empty.
  static std::string tag_for(const ValueReader& value, bool is_secret) {
    const std::string text = value ? value.json() : "";
    return is_secret && text.size() > 2 && !value.is_null() ? "some" : fingerprint(text);
  }

  /// Returns the addresses of the objects of each block.
  static Digests addresses_in(const RootVersion& version, const Deployment& deployment) {
    const Inventory inventory(version, &deployment);
    Digests out;
    for (const InventoryItem& item : inventory.items())
      if (item.is_object()) out[item.place.without_keys().text()] += item.address;
    return out;
  }

  /// A secret gets no digest, because it could be guessed from that. The addresses that it leads to
  /// do, since every plan shows them.
  static void add_effect_of(const std::set<std::string>& secrets, const RootVersion& version,
                            Deployment known, Digests& found) {
    Digests with = addresses_in(version, known);
    for (const std::string& name : secrets) known.values.erase(name);
    Digests without = addresses_in(version, known);
    for (auto& [block, digest] : found)
      if (with[block] != without[block]) digest = fingerprint(digest + with[block]);
  }

  /// Records the root with the values of one file. Returns the variables that matter.
  std::set<std::string> add_deployment(const RootVersion& version, VariableSources values,
                                       const std::string& file) {
    Deployment any;
    std::set<std::string> secrets;
    for (const BlockView& variable : (*version.directory)->variables()) {
      const auto& [name, value] = *values.emplace(variable.label(0), variable.get("default")).first;
      any.tags.emplace(name, tag_for(value, is_secret_variable(variable)));
      if (is_secret_variable(variable)) secrets.insert(name);
    }
    Inventory inventory(version, &any);
    Digests found;
    for (const InventoryItem& item : inventory.items()) {
      if (!item.is_object()) continue;
      std::string& digest = found[item.place.without_keys().text()];
      digest += item.address + item.trigger.value_or("");
      for (const std::string& unknown : item.unknowns) digest += unknown;
      digest = fingerprint(digest);
    }
    std::erase_if(secrets, [&](const auto& name) { return !inventory.variables().contains(name); });
    if (!secrets.empty()) add_effect_of(secrets, version, {std::move(values)}, found);
    const RootState state(**version.directory, version.target);
    found[backend_key] = fingerprint(joined({state.key(inventory), "\n", state.workspaces()}));
    for (const MoveStatement& move : inventory.declarations().moves)
      found["the move from " + MoveStatement::text_of_end(move.from)] =
          fingerprint(MoveStatement::text_of_end(move.to));
    for (const InstanceAddress& kept : inventory.declarations().forgets)
      found["the removed block for " + kept.without_keys().text()] = "forgets";
    for (const auto& [block, digest] : found)
      if (digest != digest_of(block, {})) digests_[block + file] = digest;
    return inventory.variables();
  }

  Digests digests_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
