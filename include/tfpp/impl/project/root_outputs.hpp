// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/address_digests.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/root_state.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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

  /// See `RootVersion::remote_record`.
  OutputRecord recorded(const std::string& reader, std::string_view state, std::string_view name) {
    OutputRecord out;
    const auto path_of = [&](const std::string& root, const std::string& file) {
      return file.empty() ? file
                          : relative_path(reader, file.starts_with('/') ? shown_file(file)
                                                                        : path_in(root, file));
    };
    const std::set<Name> all = reached(reader, state, name);
    const bool is_passed_on =
        std::ranges::any_of(all, [&](const Name& one) { return !output(one).reads.empty(); });
    for (const Name& one : all) {
      for (const auto& [key, digest] : output(one).record) {
        const std::string file = key.empty() ? key : key.substr(AddressDigests::file_key.size());
        out.digests[path_of(one.first, file)] += digest == AddressDigests::no_effect ? "" : digest;
      }
      // A secret value is certain only if it is the one candidate, and no root passes it on.
      out.is_partial = out.is_partial || output(one).is_partial ||
                       (!output(one).secrets.empty() && (is_passed_on || !out.secrets.empty()));
      if (one.second != name) continue;
      for (const auto& [file, value] : output(one).secrets)
        out.secrets.emplace(path_of(one.first, file), value);
    }
    return out;
  }

 private:
  /// A root, and one of its outputs. An empty name stands for all.
  using Name = std::pair<std::string, std::string>;
  /// Both descriptions leave out the values of `reads`.
  struct Output {
    std::string description{};
    AddressDigests::Digests record{};
    std::map<std::string, EvaluatedValue> secrets{};
    bool is_partial = false;
    std::set<Name> reads{};
  };

  /// Returns the roots that a block of `reader` may read. Only the project's own name theirs.
  [[nodiscard]] std::set<std::string> roots_read_by(const std::string& reader,
                                                    std::string_view state) const {
    const auto read = by_reader_name_.find(state);
    const auto has_own = [&](const LoadedFile& file) {
      return file.document.find(joined({"data.", grammar::remote_state_type, ".", state})) &&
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
    version.remote_record = {};
    version.remote_output = [&](std::string_view state, std::string_view read) {
      for (const std::string& other : roots_read_by(path, state)) out.reads.emplace(other, read);
      return std::string();
    };
    const LoadedDirectory& module = *version.directory;
    if (module && !module->outputs(name.empty() ? "*" : name).empty()) {
      // A reader gets the outputs of whichever root has the state that it names.
      const std::string place =
          fingerprint(RootState(*module, version.target, path).place(version).key);
      out.description = place + described_output(version, name);
      const AddressDigests digests(version, name);
      out.record = digests.all();
      out.secrets = digests.secret_values();
      out.is_partial = !digests.doubts().empty();
      out.record[""] += place;
    }
    return outputs_.emplace(which, std::move(out)).first->second;
  }

  std::function<RootVersion(const std::string&)> root_;
  std::set<std::string> roots_{};
  std::map<std::string, std::string, std::less<>> by_reader_name_{};
  std::map<Name, Output> outputs_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
