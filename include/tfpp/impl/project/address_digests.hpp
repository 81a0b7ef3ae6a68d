// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/impl/project/secret_effects.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A digest for each block that may have objects. It changes with their addresses, and with what
/// decides them or is known to replace them.
///
/// The key is the block's address. If a variable file gives it another digest, that stands under
/// the address followed by the file's key. Moves have entries too.
class AddressDigests {
 public:
  using Digests = std::map<std::string, std::string>;
  /// Starts with a line break, because an instance key may hold any other text.
  static constexpr std::string_view file_key = "\n-var-file=";
  /// What the keys of a `moved` and a `removed` block start with.
  static constexpr std::string_view move_key = "the move from ";
  static constexpr std::string_view forget_key = "the removed block for ";
  /// Stands between the paths of two files that are used together.
  static constexpr std::string_view companion_key = " (with ";
  /// The entry under a file's key alone.
  static constexpr std::string_view no_effect = "present";

  /// @param output If given, the only entry is for this output, under the empty key.
  explicit AddressDigests(RootVersion version, std::optional<std::string> output = {})
      : output_(std::move(output)) {
    if (!*version.directory) return;
    if (version.remote_record)
      version.remote_output = [&](std::string_view state, std::string_view name) {
        OutputRecord record = version.remote_record(state, name);
        const Outputs::key_type which(state, name);
        for (const auto& [file, value] : record.secrets) remote_secrets_[file][which] = value;
        if (record.is_partial) partial_outputs_.insert(which);
        return read(std::move(record.digests));
      };
    SecretEffects secrets(version, output_);
    Inventory inventory(version, &secrets.open());
    const Digests usual = digests_ = digests_of(inventory);
    deciding_ = inventory.variables();
    secrets.start_from(inventory);
    add_effects(secrets.of_defaults());
    note_secret_value("", secrets.secret_output({}));
    add_effects(secrets.of_outputs(Outputs(remote_secrets_[""]), std::set(partial_outputs_)));
    // A checkout may lack any file that version control ignores, so each is recorded by itself.
    // A root also records the files that decide nothing yet; see `with_missing_files_of`.
    if (output_ ? !deciding_.empty() : !secrets.open().tags.empty())
      add_variable_files(version, secrets, usual);
    for (const std::string& path : std::set(remote_files_)) {
      remote_file_ = path;
      Inventory other(version, &secrets.open());
      Digests effects = digests_of(other);
      std::erase_if(effects, [&](const auto& entry) {
        const auto same = usual.find(entry.first);
        return same == usual.end() || same->second == entry.second;
      });
      secrets.start_from(other);
      for (const auto& [block, effect] : secrets.of_outputs(Outputs(remote_secrets_[path]), {}))
        effects[block] += effect;
      add_file(path, effects);
    }
    doubts_ = secrets.doubts();
  }

  [[nodiscard]] const Digests& all() const noexcept { return digests_; }
  /// See `OutputRecord::secrets`.
  [[nodiscard]] const std::map<std::string, EvaluatedValue>& secret_values() const noexcept {
    return secret_values_;
  }
  /// Returns the blocks whose digests may stay the same although a secret changes them.
  [[nodiscard]] const SecretEffects::Doubts& doubts() const noexcept { return doubts_; }

 private:
  using Outputs = SecretEffects::Outputs;
  static constexpr std::size_t most_paired = 16;

  /// Returns what another root gives with `remote_file_`, and notes the files that it has.
  std::string read(Digests by_file) {
    for (const auto& entry : by_file)
      if (!entry.first.empty()) remote_files_.insert(entry.first);
    return by_file[""] + (remote_file_.empty() ? "" : by_file[remote_file_]);
  }

  [[nodiscard]] Digests digests_of(Inventory& inventory) const {
    if (output_) return {{"", fingerprint(inventory.output_text(*output_))}};
    Digests found;
    for (const InventoryItem& item : inventory.items()) {
      if (!item.is_object()) continue;
      std::string& digest = found[item.place.without_keys().text()];
      digest += item.address + item.trigger.value_or("");
      for (const std::string& unknown : item.unknowns) digest += unknown;
      digest = fingerprint(digest);
    }
    for (const MoveStatement& move : inventory.declarations().moves)
      found[joined({move_key, MoveStatement::text_of_end(move.from)})] =
          fingerprint(MoveStatement::text_of_end(move.to));
    for (const InstanceAddress& kept : inventory.declarations().forgets)
      found[joined({forget_key, kept.without_keys().text()})] = "forgets";
    return found;
  }

  void add_effects(const Digests& effects) {
    for (const auto& [block, effect] : effects)
      digests_[block] = fingerprint(digests_[block] + effect);
  }

  void note_secret_value(const std::string& path, const EvaluatedValue& value) {
    if (value.is_wholly_known()) secret_values_[path] = value;
  }

  /// Any other file may replace some values of a file, so each counts with all others open.
  void add_variable_files(const RootVersion& version, SecretEffects& secrets,
                          const Digests& usual) {
    std::map<std::string, VariableSources> files = OfferedValues(version).by_file();
    files.erase("");
    for (const LoadedFile& file : version.directory->files()) {
      const std::string name = file.path.substr(file.path.rfind('/') + 1);
      if (FileName(name).is_automatic()) files[name] = values_in(file.document);
    }
    for (const auto& [path, values] : files) {
      Digests effects;
      const auto is_secret = [&](const auto& entry) { return secrets.is_secret(entry.first); };
      if (std::ranges::any_of(values, is_secret)) {
        effects = secrets.of_file(values);
        add_companions(secrets, path, files);
        note_secret_value(path, secrets.secret_output(values));
      }
      for (const auto& [name, value] : values) {
        if (!deciding_.contains(name)) continue;
        Deployment one = secrets.open();
        if (secrets.is_secret(name)) {
          one.tags[name] = "given " + SecretEffects::shape_of(value);
        } else {
          one.values[name] = value;
        }
        Inventory inventory(version, &one);
        Digests found = digests_of(inventory);
        for (const auto& [block, digest] : usual)
          if (found[block] != digest) effects[block] += joined({name, "=", found[block]});
      }
      add_file(path, effects);
    }
  }

  /// Other values may select from a secret, so its file also counts with each other one. Of many
  /// files, only an automatic one and one with the same first name are likely to be used with it.
  void add_companions(const SecretEffects& secrets, const std::string& path,
                      const std::map<std::string, VariableSources>& files) {
    const VariableSources& own = files.at(path);
    const std::string start = path.substr(0, path.find_first_of(".-_", path.rfind('/') + 1));
    for (const auto& [other, values] : files) {
      if (files.size() > most_paired && !FileName(path).is_automatic() &&
          !FileName(other).is_automatic() && !other.starts_with(start))
        continue;
      const auto adds_value = [&](const auto& entry) {
        return deciding_.contains(entry.first) &&
               (!secrets.is_secret(entry.first) || !own.contains(entry.first));
      };
      if (other == path || std::ranges::none_of(values, adds_value)) continue;
      VariableSources both = values;
      both.insert(own.begin(), own.end());
      add_file(joined({path, companion_key, other, ")"}), secrets.likely(both));
    }
  }

  void add_file(const std::string& path, const Digests& effects) {
    digests_[joined({file_key, path})] = no_effect;
    for (const auto& [block, effect] : effects)
      digests_[joined({block, file_key, path})] = fingerprint(effect);
  }

  std::optional<std::string> output_;
  /// The variable files of the roots that it reads, and the one that counts at the moment.
  std::set<std::string> remote_files_{};
  std::string remote_file_{};
  std::map<std::string, Outputs> remote_secrets_{};
  std::set<Outputs::key_type> partial_outputs_{};
  std::map<std::string, EvaluatedValue> secret_values_{};
  Digests digests_{};
  SecretEffects::Doubts doubts_{};
  std::set<std::string> deciding_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
