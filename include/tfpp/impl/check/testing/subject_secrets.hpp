// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/held_files.hpp>
#include <tfpp/impl/check/stamp.hpp>
#include <tfpp/impl/check/testing/tested_secrets.hpp>
#include <tfpp/impl/meaning/secrets/secret_templates.hpp>
#include <tfpp/impl/meaning/secrets/secret_walk.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Recognizes secret strings where nothing marks them: in an expected value, or in a copy.
class SecretStrings {
 public:
  /// Adds the strings in a value.
  void add(const ValueReader& value) {
    for (const ValueReader element : value) add(element);
    for (const ObjectMember& member : value.members()) add(member.value);
    if (!value.is_string() || value.as_string().empty()) return;
    for (const grammar::Reading reading :
         {grammar::Reading::literal_data, grammar::Reading::expression})
      starts_.insert(start_of(ValueReader(value.node(), {{}, {}, reading}).json()));
  }

  /// Returns whether `text` may be one of them.
  [[nodiscard]] bool has(std::string_view text) const {
    const Value value(text);
    return starts_.contains(
        start_of(ValueReader(value.node(), {{}, {}, grammar::Reading::literal_data}).json()));
  }

  /// Returns whether a part of a message may show one of them.
  [[nodiscard]] bool appear_in(std::string_view text) const {
    // The cut at the end of a long text may have left the start of one.
    const std::string_view tail =
        text.ends_with("...") ? text.substr(0, text.size() - 3) : std::string_view();
    return std::any_of(starts_.begin(), starts_.end(), [&](std::string_view start) {
      for (std::size_t size = shortest_part; size < start.size() && !tail.empty(); ++size)
        if (tail.ends_with(start.substr(0, size))) return true;
      return text.find(start) != std::string_view::npos;
    });
  }

 private:
  static constexpr std::size_t shortest_part = 3;

  /// A short string counts only as a whole, with its quotes, because it could be part of any word.
  static std::string start_of(const std::string& json) {
    constexpr std::size_t short_size = 8;
    constexpr std::size_t start_size = 64;
    if (json.size() < short_size) return json;
    return json.substr(1, (std::min)(json.size() - 2, start_size));
  }

  std::set<std::string> starts_{};
};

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
    // A template that is kept by hand is only on the disk.
    const auto on_disk = [&](const std::string& path) {
      const bool is_in_folder = held != nullptr && held->is_laid_over;
      return is_in_folder && !filesystem_path(path).has_root_path()
                 ? saved_directory_of(held->saved_in, path)
                 : path;
    };
    if (held != nullptr)
      for (const auto& [path, text] : held->texts) templates.add_file(on_disk(path), text.str());
    Secrets secrets(/*keeps_strings=*/true);
    std::vector<Secrets::Candidates> candidates;
    candidates.reserve(files.size());
    for (const auto& [document, path] : files)
      candidates.push_back(path.empty()
                               ? secrets.add(*document)
                               : templates.add_to(secrets, on_disk(path), *document, nullptr));
    if (!files.back().second.empty()) secrets.hide_undeclared_inputs();
    SecretNodes& found = nodes;
    for (const Secrets::Candidates& own : candidates) found = secrets.among(own, std::move(found));
    for (const Secrets::Candidates& own : candidates) note_literals(secrets, own);
    // Any local value may be the one that a secret names by mistake.
    if (!files.back().second.empty() && secrets.lacks_local()) {
      for (const auto& file : files)
        for (const ArgumentView& local : file.first->locals()) {
          nodes.hide_wholly(local.value.node());
          nodes.literals.erase(local.value.node());
        }
    }
    for (const std::string_view text : secrets.strings()) {
      const Value value(text);
      strings.add(ValueReader(value.node(), {}));
    }
  }

  TestedSecrets nodes{};
  SecretStrings strings{};

 private:
  void note_literals(const Secrets& secrets, const Secrets::Candidates& candidates) {
    for (const Secrets::Candidate& one : candidates) {
      if (one.is_comment || one.is_object_piece || !nodes.is_wholly_secret(one.node)) continue;
      Secrets::Candidates alone;
      alone.push_back(one);
      nodes.literals[one.node].push_back(!secrets.among(alone).nodes.empty());
    }
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
