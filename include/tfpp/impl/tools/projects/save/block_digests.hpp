// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/inventory.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>
#include <tfpp/impl/tools/projects/save/variable_readers.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The digests of one version of a root, or of some of its outputs.
struct RootDigests {
  /// By the address of a block, or by the name of an output.
  std::map<std::string, DigestParts> blocks{};
  /// Has only the `moved` and `removed` blocks.
  DeclaredAddresses statements{};
  /// The blocks whose instances a sensitive value can change without a change of their digest.
  std::set<std::string> unrecordable{};
  /// The blocks that depend on a sensitive value. Release 0.4 made their digests in another way.
  std::set<std::string> with_secrets{};
  /// Whether that may be true of any block, because of a computed path or a carriage return.
  bool differs_from_version_1 = false;

  /// Returns whether `block` exists and still has the `recorded` digest.
  [[nodiscard]] bool has(const std::string& block, const BlockDigest& recorded) const {
    const auto found = blocks.find(block);
    if (found == blocks.end()) return false;
    const std::string digest = found->second.combined().digest;
    return digest == recorded.digest || digest.substr(0, digest.find(' ')) == recorded.digest;
  }
};

/// Works out the `RootDigests` of a root.
///
/// A block is described once with every variable open, and once more for each value that a variable
/// file gives. A sensitive value could be guessed from its digest, so it counts only by the
/// addresses that follow from it, which every plan shows.
class RootDigester {
 public:
  /// Returns the digests of another root's output; see `RootVersion::remote_output`.
  using ReadOutput = FunctionRef<RootDigests(std::string_view state, std::string_view name)>;

  /// @param outputs If there are any, they are described instead of the blocks.
  static RootDigests digests_of(RootVersion version, ReadOutput read,
                                std::vector<std::string> outputs = {}) {
    if (!*version.directory) return {};
    return RootDigester(std::move(version), std::move(outputs)).run(read);
  }

 private:
  /// A block in one deployment.
  struct Description {
    std::string digest{};
    /// The addresses, each with the number of conditions that are still open.
    std::string addresses{};
    /// What decides the open keys and conditions. It may contain secrets.
    std::set<std::string> unknowns{};
    std::vector<InstanceDigest> instances{};
  };
  using Descriptions = std::map<std::string, Description>;

  RootDigester(RootVersion version, std::vector<std::string> outputs)
      : version_(std::move(version)), outputs_(std::move(outputs)) {
    for (const BlockView& variable : (*version_.directory).partial().variables()) {
      const std::string name(variable.label(0));
      const ValueReader usual = variable.argument("default");
      if (is_secret_variable(variable)) secret_defaults_[name] = usual;
      open_.tags[name] = usual.exists() && !is_secret_variable(variable) ? usual.json() : "";
    }
  }

  RootDigests run(ReadOutput read) {
    // The variable files of the roots that this one reads, and the one that applies at the moment.
    std::set<std::string> remote_files;
    std::string remote_file;
    // Whether an output depends on a secret, and whether such outputs count as changed at the
    // moment.
    bool reads_secret = false;
    bool changes_secrets = false;
    version_.remote_output = [&](std::string_view state, std::string_view name) {
      RootDigests other = read(state, name);
      DigestParts& parts = other.blocks[""];
      for (const auto& entry : parts.by_file) remote_files.insert(entry.first);
      out_.differs_from_version_1 |= other.differs_from_version_1;
      reads_secret |= !other.unrecordable.empty();
      return parts.open + parts.by_file[remote_file] +
             (changes_secrets && !other.unrecordable.empty() ? " changed" : "");
    };
    usual_ = described(open_);
    for (const auto& [block, usual] : usual_)
      out_.blocks.emplace_hint(out_.blocks.end(), block, DigestParts{usual.digest});
    add_usual_instances();
    if (!deciding_.empty()) add_variable_files();
    for (const std::string& file : std::set(remote_files)) {
      remote_file = file;
      for (const auto& [block, found] : described(open_)) {
        if (!usual_.contains(block) || found.digest == usual_[block].digest) continue;
        out_.blocks[block].by_file[file] += fingerprint(found.digest);
        add_instances(block, found, file);
      }
    }
    remote_file.clear();
    changes_secrets = true;
    for (const auto& [block, found] : reads_secret ? described(open_) : Descriptions())
      note_secret(block, found);
    return std::move(out_);
  }

  /// A default counts by the instances that it gives, so that it may gain a key.
  void add_usual_instances() {
    Deployment with_defaults{.is_recorded = true};
    for (const std::string& name : deciding_)
      if (!open_.tags[name].empty()) with_defaults.values[name] = version_.default_of(name);
    const bool has_defaults = !with_defaults.values.empty() && outputs_.empty();
    const Descriptions open = has_defaults ? described({.is_recorded = true}) : Descriptions();
    for (const auto& [block, own] : has_defaults ? open : usual_) add_instances(block, own, "");
    for (const auto& [block, own] : has_defaults ? described(with_defaults) : Descriptions())
      if (open.contains(block) && own.digest != open.at(block).digest)
        add_instances(block, own, "default");
  }

  /// @param source The file and the variable that give the block this description.
  void add_instances(const std::string& block, const Description& found, const std::string& source,
                     bool is_secret = false) {
    for (const InstanceDigest& one : found.instances)
      out_.blocks[block].instances.push_back(
          {one.place, is_secret ? source : one.context + source});
  }

  /// Compares a block's usual description with the one that it has with some sensitive value.
  void note_secret(const std::string& block, const Description& found) {
    if (found.digest != usual_[block].digest) out_.with_secrets.insert(block);
    if (!std::ranges::includes(usual_[block].unknowns, found.unknowns))
      out_.unrecordable.insert(block);
  }

  Descriptions described(const Deployment& deployment) { return described(deployment, outputs_); }
  Descriptions described(const Deployment& deployment, const std::vector<std::string>& outputs) {
    Inventory inventory(version_, &deployment);
    Descriptions out = outputs_.empty() ? blocks_in(inventory) : Descriptions();
    for (const std::string& name : outputs) {
      const std::string text = inventory.output_text(name);
      out[name] = {.digest = digest_of(text), .unknowns = {text}};
    }
    if (&deployment == &open_) deciding_ = inventory.variables();
    out_.differs_from_version_1 |= inventory.has_computed_path();
    return out;
  }

  Descriptions blocks_in(const Inventory& inventory) {
    Descriptions out;
    for (const InventoryItem& item : inventory.items()) {
      if (!item.is_object()) continue;
      Description& block = out[item.place.without_keys().text()];
      // The recorded digest of a block with `ignore_changes` has never had its trigger.
      std::string text = block.digest + item.address;
      if (!item.has_ignore_changes) text += item.trigger.value_or("");
      for (const std::string& unknown : item.unknowns) text += unknown;
      block.digest = digest_of(std::move(text));
      block.addresses += item.address + std::to_string(item.unknowns.size());
      // The last entry of a remote module has all its inputs, and a password is often among them.
      const auto end = item.unknowns.end() - (item.place.is_module() ? 1 : 0);
      block.unknowns.insert(item.unknowns.begin(), end);
      const std::string own =
          item.place.is_module() ? without_version(item.source()) : item.trigger.value_or("");
      block.instances.push_back({item.place, std::accumulate(item.unknowns.begin(), end, own)});
      std::erase(block.instances.back().context, '\r');
    }
    const DeclaredAddresses& all = inventory.declarations();
    if (usual_.empty())
      out_.statements = {.moves = all.moves, .removed = all.removed, .forgotten = all.forgotten};
    return out;
  }

  /// Ignores the line ends of a checkout, which the source of a long expression has.
  std::string digest_of(std::string text) {
    out_.differs_from_version_1 |= std::erase(text, '\r') != 0;
    return fingerprint(text);
  }

  void add_variable_files() {
    std::map<std::string, VariableSources> files = OfferedValues(version_).by_file();
    files.erase("");
    for (const LoadedFile& file : version_.directory->files()) {
      const std::string name = file.path.substr(file.path.rfind('/') + 1);
      if (FileName(name).is_automatic()) files[name] = values_in(file.document);
    }
    const VariableReaders readers((*version_.directory).partial(), outputs_.size() > 1);
    for (const auto& [block, effect] : effects_of(secret_defaults_, "", readers))
      out_.blocks[block].open = fingerprint(out_.blocks[block].open + effect);
    for (const auto& [file, values] : files)
      for (const auto& [block, effect] : effects_of(values, file, readers))
        out_.blocks[block].by_file[file] = fingerprint(effect);
  }

  /// Values that reach different blocks, so that one inventory describes the effect of each.
  struct ValueGroup {
    VariableSources values{};
    /// Says for each block of the root whether one of the values reaches it.
    std::vector<bool> reaches{};
    /// If several outputs are described, the names of those that the values reach.
    std::vector<std::string> outputs{};
    Descriptions found{};
  };

  /// Puts `value` into the first group that reaches none of its `blocks`, and returns that index.
  /// A single name may stand for all outputs, so there each value gets a group of its own.
  std::size_t add_to(std::vector<ValueGroup>& groups, const VariableSources::value_type& value,
                     const VariableReaders::Blocks& blocks, std::size_t block_count) const {
    const auto has_room = [&](const ValueGroup& one) {
      return outputs_.size() != 1 && std::ranges::none_of(blocks, [&](const auto& block) {
               return one.reaches[block.second];
             });
    };
    auto group = std::ranges::find_if(groups, has_room);
    if (group == groups.end())
      group = groups.insert(group, {.reaches = std::vector<bool>(block_count)});
    group->values.insert(value);
    for (const auto& [address, index] : blocks) group->reaches[index] = true;
    return static_cast<std::size_t>(group - groups.begin());
  }

  /// Describes the blocks that the values of `group` reach, and leaves out all others.
  void describe_group(ValueGroup& group, const VariableReaders& readers) {
    const std::vector<bool>* const given = version_.left_out;
    std::vector<bool> left_out = given != nullptr ? *given : std::vector<bool>(readers.size());
    for (const auto& [address, index] : readers.all())
      if (!group.reaches[index]) left_out[index] = true;
    Deployment one = open_;
    one.values = group.values;
    version_.left_out = &left_out;
    const bool has_no_output = outputs_.size() > 1 && group.outputs.empty();
    if (!has_no_output)
      group.found = described(one, outputs_.size() > 1 ? group.outputs : outputs_);
    version_.left_out = given;
  }

  /// Returns the keys of `usual_` that are in some blocks of the root.
  [[nodiscard]] std::vector<std::string> described_in(const VariableReaders::Blocks& blocks) const {
    if (outputs_.size() == 1) return outputs_;
    std::vector<std::string> keys;
    for (const auto& [address, index] : blocks) {
      if (!outputs_.empty()) keys.push_back(address.substr(address.find('.') + 1));
      if (usual_.contains(address)) keys.push_back(address);
      const std::string prefix = address + '.';
      for (auto at = usual_.lower_bound(prefix);
           at != usual_.end() && at->first.starts_with(prefix); ++at)
        keys.push_back(at->first);
    }
    return keys;
  }

  /// Returns text for each block that `values` change. A deployment may take any other variable
  /// from elsewhere, so each block is described with one value, and all the others open.
  std::map<std::string, std::string> effects_of(const VariableSources& values,
                                                const std::string& file,
                                                const VariableReaders& readers) {
    std::vector<ValueGroup> groups;
    std::map<std::string, std::pair<std::size_t, std::vector<std::string>>> tried;
    for (const auto& value : values) {
      if (!value.second.exists() || !deciding_.contains(value.first) || usual_.empty()) continue;
      const VariableReaders::Blocks blocks = readers.of(value.first);
      const auto& [group, keys] = tried[value.first] = {
          add_to(groups, value, blocks, readers.size()), described_in(blocks)};
      if (outputs_.size() > 1)
        groups[group].outputs.insert(groups[group].outputs.end(), keys.begin(), keys.end());
    }
    for (ValueGroup& group : groups) describe_group(group, readers);
    std::map<std::string, std::string> effects;
    for (const auto& [name, where] : tried) {
      const auto& [group, blocks] = where;
      const bool is_secret = secret_defaults_.contains(name);
      const bool is_null = values.at(name).is_null();
      const auto recordable = is_secret ? &Description::addresses : &Description::digest;
      for (const std::string& block : blocks) {
        const Description& found = groups[group].found[block];
        if (found.*recordable != usual_[block].*recordable) {
          effects[block] += joined({name, "=", found.*recordable});
          add_instances(block, found, file + name, is_secret);
        }
        if (is_secret && !is_null) note_secret(block, found);
      }
      if (is_secret && is_null)
        for (const auto& [block, usual] : usual_) out_.with_secrets.insert(block);
    }
    return effects;
  }

  RootVersion version_;
  std::vector<std::string> outputs_;
  /// The deployment in which every variable is open, and the blocks in it.
  Deployment open_{.is_recorded = true};
  Descriptions usual_{};
  /// The variables that those blocks depend on.
  std::set<std::string> deciding_{};
  /// The sensitive variables, with their defaults if they have any.
  VariableSources secret_defaults_{};
  RootDigests out_{};
};

}  // namespace tfpp::detail
