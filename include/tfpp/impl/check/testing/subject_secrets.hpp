// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/held_files.hpp>
#include <tfpp/impl/check/stamp.hpp>
#include <tfpp/impl/check/testing/tested_secrets.hpp>
#include <tfpp/impl/files/places/secret_templates.hpp>
#include <tfpp/impl/meaning/secrets/filtered_values.hpp>
#include <tfpp/impl/meaning/secrets/secret_index.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Adds the strings in a value to a filter.
inline void add_strings(ValueRef value, SecretFilter& filter) {
  FilteredValues::for_each_value(value, [&](ValueRef part) {
    if (part.is_text()) filter.add(part.text());
  });
}

/// What a diff of some documents would hide.
struct SubjectSecrets {
  /// A document, and a path in the folder of its templates. Without a path, it stands alone.
  using Files = std::vector<std::pair<const Document*, std::string>>;

  /// Returns the secrets that `memo` keeps until the documents change.
  static std::shared_ptr<const SubjectSecrets> of(const Files& files, const HeldFiles* held,
                                                  const Memo& memo) {
    Stamp stamp;
    for (const auto& [document, path] : files) {
      stamp.add(*document);
      stamp.add(path);
    }
    return recall<SubjectSecrets>(memo, std::move(stamp), files, held);
  }

  /// @param held has the templates that are not on the disk, unless it is null
  explicit SubjectSecrets(const Files& files, const HeldFiles* held = nullptr) {
    SecretTemplates templates;
    SecretIndex index;
    // A template that is kept by hand is only on the disk.
    const auto on_disk = [&](const std::string& path) {
      const bool is_in_folder = held != nullptr && !held->saved_in.empty();
      return is_in_folder && !filesystem_path(path).has_root_path()
                 ? saved_directory_of(held->saved_in, path)
                 : path;
    };
    if (held != nullptr)
      for (const auto& [path, text] : held->texts) templates.add_file(on_disk(path), text.str());
    for (const auto& [document, path] : files)
      index.add(*document,
                path.empty() ? SecretSources() : SecretSources{templates.test_for(on_disk(path))});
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
