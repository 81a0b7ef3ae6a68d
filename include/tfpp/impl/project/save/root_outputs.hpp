// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/save/block_digests.hpp>
#include <tfpp/impl/project/states/root_state.hpp>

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
      RootDigests own = output(one).digests;
      out.blocks[""].open += own.blocks[""].open;
      for (const auto& [file, effect] : own.blocks[""].by_file)
        out.blocks[""].by_file[path_from_root(reader, path_in(one.first, file))] += effect;
      out.unrecordable.merge(own.unrecordable);
      out.differs_from_version_1 |= own.differs_from_version_1 || !own.with_secrets.empty();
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
    RootDigests digests{};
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
    std::set<Name> out;
    std::vector<Name> pending;
    for (const std::string& path : roots_read_by(reader, state)) pending.emplace_back(path, name);
    while (!pending.empty()) {
      const auto [next, is_new] = out.insert(std::move(pending.back()));
      pending.pop_back();
      if (!is_new) continue;
      for (const Name& read : output(*next).reads)
        if (read.first != reader) pending.push_back(read);
    }
    return out;
  }

  const Output& output(const Name& which) {
    const std::string& path = which.first;
    const std::string& name = which.second;
    if (const auto known = outputs_.find(which); known != outputs_.end()) return known->second;
    Output out;
    RootVersion version = root_(path);
    version.remote_output = [&](std::string_view state, std::string_view read) {
      for (const std::string& other : roots_read_by(path, state)) out.reads.emplace(other, read);
      return std::string();
    };
    const LoadedDirectory& module = *version.directory;
    if (module && !module.partial().outputs(text::is_identifier(name) ? name : "*").empty()) {
      // A reader gets the outputs of whichever root has the state that it names.
      const std::string place =
          fingerprint(RootState(module.partial(), version.target, path).place(version).key);
      out.description = place + described_output(version, name);
      const auto read_nothing = [](std::string_view, std::string_view) { return RootDigests(); };
      out.digests = RootDigester::digests_of(version, read_nothing, name);
      out.digests.blocks[""].open += place;
    }
    return outputs_.emplace(which, std::move(out)).first->second;
  }

  std::function<RootVersion(const std::string&)> root_;
  std::set<std::string> roots_{};
  std::map<std::string, std::string, std::less<>> by_reader_name_{};
  std::map<Name, Output> outputs_{};
};

}  // namespace tfpp::detail
