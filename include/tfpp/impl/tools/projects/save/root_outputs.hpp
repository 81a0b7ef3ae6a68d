// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/save/block_digests.hpp>
#include <tfpp/impl/tools/projects/states/root_state.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What the roots of one version of a project may read from each other.
class RootOutputs {
 public:
  /// @param root Returns the root at a path.
  explicit RootOutputs(std::function<RootVersion(const std::string&)> root)
      : root_(std::move(root)) {}

  void add_root(const std::string& path, bool is_generated) {
    roots_.insert(path);
    if (is_generated) by_reader_name_.emplace(remote_state_name(path), path);
  }

  /// See `RootVersion::remote_output`.
  std::string described(const std::string& reader, std::string_view state, std::string_view name) {
    std::string out;
    for (const Name& one : reached(reader, state, name)) out += output(one).description;
    return out;
  }

  /// See `RootDigester::ReadOutput`. The paths of the variable files start at `reader`.
  RootDigests digests(const std::string& reader, std::string_view state, std::string_view name) {
    RootDigests out;
    for (const Name& one : reached(reader, state, name)) {
      const Output& own = output(one);
      out.blocks[""].open += own.digest.open;
      for (const auto& [file, effect] : own.digest.by_file)
        out.blocks[""].by_file[path_from_root(reader, path_in(one.first, file))] += effect;
      if (own.is_unrecordable) out.unrecordable.insert(one.second);
      out.differs_from_version_1 |= own.differs_from_version_1;
    }
    return out;
  }

 private:
  /// A root, and one of its outputs. An empty name stands for all.
  using Name = std::pair<std::string, std::string>;
  /// One output of a root. The outputs of other roots that it passes on are only listed, in
  /// `reads`.
  struct Output {
    std::string description{};
    DigestParts digest{};
    bool is_unrecordable = false;
    bool differs_from_version_1 = false;
    std::set<Name> reads{};
  };

  /// Returns the roots that a block of `reader` may read. A block that `Root::read` made
  /// reads one root. Any other may read all of them.
  [[nodiscard]] std::set<std::string> roots_read_by(const std::string& reader,
                                                    std::string_view state) const {
    const auto read = by_reader_name_.find(state);
    const auto has_own = [&](const LoadedFile& file) {
      return file.document.find(joined({"data.", remote_state_type, ".", state})) &&
             !file.path.ends_with(remote_state_file);
    };
    if (read != by_reader_name_.end() && by_reader_name_.contains(remote_state_name(reader)) &&
        std::ranges::none_of(root_(reader).directory->files(), has_own))
      return {read->second};
    std::set<std::string> all = roots_;
    all.erase(reader);
    return all;
  }

  /// Returns the outputs that a reference may name, and all that they may pass on. Those can form a
  /// cycle.
  std::set<Name> reached(const std::string& reader, std::string_view state, std::string_view name) {
    std::vector<Name> pending;
    for (const std::string& path : roots_read_by(reader, state)) pending.emplace_back(path, name);
    return reachable(std::move(pending), [&](const Name& one) {
      std::set<Name> reads = output(one).reads;
      std::erase_if(reads, [&](const Name& read) { return read.first == reader; });
      return reads;
    });
  }

  const Output& output(const Name& which) {
    const auto& [path, name] = which;
    if (const auto known = outputs_.find(which); known != outputs_.end()) return known->second;
    const LoadedDirectory& module = *root_(path).directory;
    if (!module || module.partial().outputs(text::is_identifier(name) ? name : "*").empty())
      return outputs_[which];
    if (text::is_identifier(name) && tried_together_.insert(path).second) {
      std::vector<std::string> all;
      for (const BlockView& block : module.partial().outputs()) all.emplace_back(block.label(0));
      record_outputs(path, all);
    }
    if (!outputs_.contains(which)) record_outputs(path, {name});
    return outputs_.at(which);
  }

  /// Describes some outputs of a root in one pass. Records nothing if they read more of other roots
  /// than the blocks do, because one pass cannot tell which of several outputs that is.
  void record_outputs(const std::string& path, const std::vector<std::string>& names) {
    std::set<Name> reads;
    RootVersion version = root_(path);
    version.remote_output = [&](std::string_view state, std::string_view read) {
      for (const std::string& other : roots_read_by(path, state)) reads.emplace(other, read);
      return std::string();
    };
    // A reader gets the outputs of whichever root has the state that it names.
    const std::string place = fingerprint(
        RootState(version.directory->partial(), version.target, path).place(version).key);
    const Deployment any = any_deployment(version);
    Inventory inventory(version, &any);
    const std::size_t reads_of_blocks = reads.size();
    std::map<std::string, std::string> texts;
    for (const std::string& name : names)
      texts[name] = place + ValueSymbol::digest_of(inventory.output_text(name));
    if (names.size() > 1 && reads.size() > reads_of_blocks) return;
    const auto read_nothing = [](std::string_view, std::string_view) { return RootDigests(); };
    RootDigests all = RootDigester::digests_of(version, read_nothing, names);
    for (const auto& [name, description] : texts) {
      all.blocks[name].open += place;
      outputs_[{path, name}] = {description, all.blocks[name], all.unrecordable.contains(name),
                                all.differs_from_version_1 || all.with_secrets.contains(name),
                                reads};
    }
  }

  std::function<RootVersion(const std::string&)> root_;
  std::set<std::string> roots_{};
  std::map<std::string, std::string, std::less<>> by_reader_name_{};
  std::map<Name, Output> outputs_{};
  /// The roots whose outputs `record_outputs` has been given all at once.
  std::set<std::string> tried_together_{};
};

}  // namespace tfpp::detail
