// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/refactor/inventory.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/load/json_value.hpp>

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
        for (const auto& [file, value] : record.secrets)
          remote_secrets_[file][{std::string(state), std::string(name)}] = value;
        return read(std::move(record.digests));
      };
    for (const BlockView& variable : (*version.directory)->variables()) {
      const std::string name(variable.label(0));
      const ValueReader usual = defaults_[name] = variable.get("default");
      if (is_secret_variable(variable)) {
        secrets_.insert(name);
      } else if (!usual) {
        const std::string_view type = text_in(variable.get("type"));
        defaults_[name] = stand_ins_[type.empty() ? "string" : type];
      }
      open_.tags[name] = secrets_.contains(name) ? shape_of(usual) : usual ? usual.json() : "";
    }
    Inventory inventory(version, &open_);
    const Digests usual = digests_of(inventory);
    deciding_ = inventory.variables();
    std::erase_if(secrets_, [&](const std::string& name) { return !deciding_.contains(name); });
    digests_ = usual;
    for (const auto& [block, effect] : effect_of(version, {}))
      digests_[block] = fingerprint(digests_[block] + effect);
    note_secret_value(version, "", {});
    for (const auto& [block, effect] : effect_of_remote_secrets(version))
      digests_[block] = fingerprint(digests_[block] + effect);
    // A checkout may lack any file that version control ignores, so each is recorded by itself.
    if (!deciding_.empty()) add_variable_files(version, usual);
    for (const std::string& path : std::set(remote_files_)) {
      remote_file_ = path;
      Inventory other(version, &open_);
      Digests effects = digests_of(other);
      std::erase_if(effects, [&](const auto& entry) {
        const auto same = usual.find(entry.first);
        return same == usual.end() || same->second == entry.second;
      });
      for (const auto& [block, effect] : effect_of_remote_secrets(version))
        effects[block] += effect;
      add_file(path, effects);
    }
  }

  [[nodiscard]] const Digests& all() const noexcept { return digests_; }
  /// See `OutputRecord::secrets`.
  [[nodiscard]] const std::map<std::string, EvaluatedValue>& secret_values() const noexcept {
    return secret_values_;
  }

 private:
  using Outputs = decltype(Deployment::outputs);
  static constexpr std::size_t most_paired = 16;

  /// Returns a value of each type, for the variables that need one. Keys that a secret gives may
  /// contain those too.
  static JsonValue stand_ins() {
    return JsonValue(Object{{"string", "any"}, {"any", "any"}, {"bool", true}, {"number", 1}});
  }

  /// Describes a secret without its strings and numbers, which could be guessed from a digest.
  static std::string shape_of(const ValueReader& value) {
    if (!value || value.is_null() || value.kind() == ValueKind::boolean)
      return value ? value.json() : "";
    if (!value.is_list() && !value.is_object()) return value.json() == "\"\"" ? "empty" : "some";
    std::multiset<std::string> parts;
    for (const ValueReader element : value) parts.insert(shape_of(element));
    for (const ObjectMember& member : value.members())
      parts.insert(joined({member.name, "=", shape_of(member.value)}));
    std::string out;
    for (const std::string& part : parts) out += joined({"(", part, ")"});
    return fingerprint(out);
  }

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

  /// Returns the addresses of the objects of each block.
  [[nodiscard]] Digests addresses_in(const RootVersion& version,
                                     const Deployment& deployment) const {
    Inventory inventory(version, &deployment);
    if (output_) return inventory.has_secret_output(*output_) ? Digests() : digests_of(inventory);
    Digests out;
    for (const InventoryItem& item : inventory.items())
      out[item.place.without_keys().text()] += item.address;
    return out;
  }

  /// Returns the addresses that only the secrets lead to with `values`. Every plan shows those.
  /// @param outputs Secrets of other roots.
  [[nodiscard]] Digests effect_of(const RootVersion& version, const VariableSources& values,
                                  const Outputs& outputs = {}) const {
    if (secrets_.empty() && outputs.empty()) return {};
    Digests out;
    for (const std::string_view workspace :
         {grammar::default_workspace, std::string_view("other")}) {
      Deployment known{.values = values, .workspace = workspace, .outputs = outputs};
      for (const auto& [name, value] : defaults_) known.values.emplace(name, value);
      const Digests with = addresses_in(version, known);
      for (const std::string& name : secrets_) known.values.erase(name);
      known.outputs.clear();
      Digests without = addresses_in(version, known);
      for (const auto& [block, addresses] : with)
        if (digests_.contains(block) && without[block] != addresses)
          out[block] += joined({workspace, addresses});
    }
    return out;
  }

  [[nodiscard]] Digests effect_of_remote_secrets(const RootVersion& version) const {
    const auto found = remote_secrets_.find(remote_file_);
    return found == remote_secrets_.end() ? Digests()
                                          : effect_of(version, {}, Outputs(found->second));
  }

  /// A reader sees no marks, so it may make keys of a sensitive output.
  void note_secret_value(const RootVersion& version, const std::string& path,
                         const VariableSources& values) {
    if (!output_ || secrets_.empty()) return;
    Deployment known{.values = values, .workspace = grammar::default_workspace};
    for (const auto& [name, value] : defaults_) known.values.emplace(name, value);
    Inventory inventory(version, &known);
    if (!inventory.has_secret_output(*output_)) return;
    const EvaluatedValue value = inventory.output_value(*output_);
    if (value.is_wholly_known()) secret_values_[path] = value;
  }

  /// Any other file may replace some values of a file, so each counts with all others open.
  void add_variable_files(const RootVersion& version, const Digests& usual) {
    std::map<std::string, VariableSources> files = OfferedValues(version).by_file();
    files.erase("");
    for (const LoadedFile& file : version.directory->files()) {
      const std::string name = file.path.substr(file.path.rfind('/') + 1);
      if (FileName(name).is_automatic()) files[name] = values_in(file.document);
    }
    for (const auto& [path, values] : files) {
      Digests effects;
      const auto is_secret = [&](const auto& entry) { return secrets_.contains(entry.first); };
      if (std::ranges::any_of(values, is_secret)) {
        effects = effect_of(version, values);
        add_companions(version, path, files);
        note_secret_value(version, path, values);
      }
      for (const auto& [name, value] : values) {
        if (!deciding_.contains(name)) continue;
        Deployment one = open_;
        if (secrets_.contains(name)) {
          one.tags[name] = "given " + shape_of(value);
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
  void add_companions(const RootVersion& version, const std::string& path,
                      const std::map<std::string, VariableSources>& files) {
    const VariableSources& own = files.at(path);
    const std::string start = path.substr(0, path.find_first_of(".-_", path.rfind('/') + 1));
    for (const auto& [other, values] : files) {
      if (files.size() > most_paired && !FileName(path).is_automatic() &&
          !FileName(other).is_automatic() && !other.starts_with(start))
        continue;
      const auto adds_value = [&](const auto& entry) {
        return deciding_.contains(entry.first) &&
               (!secrets_.contains(entry.first) || !own.contains(entry.first));
      };
      if (other == path || std::ranges::none_of(values, adds_value)) continue;
      VariableSources both = values;
      both.insert(own.begin(), own.end());
      add_file(joined({path, companion_key, other, ")"}), effect_of(version, both));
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
  std::map<std::string, EvaluatedValue> secret_values_{};
  Digests digests_{};
  Deployment open_{};
  JsonValue stand_ins_ = stand_ins();
  VariableSources defaults_{};
  std::set<std::string> secrets_{};
  std::set<std::string> deciding_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
