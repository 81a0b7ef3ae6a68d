// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/secrets/filtered_values.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/features/testing/tested_secrets.hpp>

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Adds the strings in a value to a filter.
inline void add_strings(ValueRef value, SecretFilter& filter) {
  FilteredValues::for_each_value(value, [&](ValueRef part) {
    if (part.is_text()) filter.add(part.text());
  });
}

/// Returns what decides the secrets of the document that is stored at a path.
using SourcesByPath = std::function<SecretSources(const std::string&)>;

/// What a diff of some documents would hide.
struct SubjectSecrets {
  /// A document, and a path in the folder of its templates. Without a path, it stands alone.
  using Files = std::vector<std::pair<const Document*, std::string>>;

  /// Returns the secrets that `memo` keeps until the documents change.
  static std::shared_ptr<const SubjectSecrets> of(const Files& files, const SourcesByPath& sources,
                                                  const Memo& memo) {
    Stamp stamp;
    for (const auto& [document, path] : files) {
      stamp.add(*document);
      stamp.add(path);
    }
    return recall<SubjectSecrets>(memo, std::move(stamp), files, sources);
  }

  /// @param sources may be empty if no file has a path
  explicit SubjectSecrets(const Files& files, const SourcesByPath& sources = {}) {
    SecretIndex index;
    for (const auto& [document, path] : files)
      index.add(*document, path.empty() ? SecretSources() : sources(path));
    const bool has_all_files = !files.back().second.empty();
    if (has_all_files) index.hide_undeclared_inputs();
    texts = index.texts();
    nodes = {index.nodes(), {}, {&texts}};
    // Any local value may be the one that a secret names by mistake.
    if (!has_all_files || !index.all().lacks_local()) return;
    for (const auto& file : files)
      for (const ArgumentView& local : file.first->locals())
        nodes.hide_wholly(node_of(local.value));
  }
  SubjectSecrets(const SubjectSecrets&) = delete;
  SubjectSecrets& operator=(const SubjectSecrets&) = delete;
  ~SubjectSecrets() = default;

  SecretFilter texts{};
  TestedSecrets nodes{};
};

}  // namespace tfpp::detail
