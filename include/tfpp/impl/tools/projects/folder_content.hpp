// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/output.hpp>
#include <tfpp/document.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/impl/base/file_text.hpp>
#include <tfpp/impl/base/mode_change.hpp>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The files that a project writes into its roots by itself.
inline constexpr std::string_view remote_state_file = "remote_state.tf.json";
inline constexpr std::string_view shared_outputs_file = "shared_outputs.tf.json";
inline constexpr std::string_view moved_scopes_file = "moved_scopes.tf.json";
inline constexpr std::string_view moved_file = "moved.tf.json";
/// Compares the whole name, because `removed.tf.json` ends alike.
inline bool is_moved_file(std::string_view path) noexcept {
  return path.substr(path.rfind('/') + 1) == moved_file;
}
inline constexpr std::string_view journal_file = ".tfpp-journal";
/// A copy of a manifest with a merge conflict, which the save after the merge reads and removes.
inline constexpr std::string_view merge_file = ".tfpp-merge";

/// The bytes of a file in a project.
struct FileContent {
  FileText text{};
  ModeChange mode{};
  /// For a copy, the real path of the original.
  std::string source{};
  /// Whether it is the text of a document, which nobody would write by hand.
  bool is_rendered = false;
};
using FileContents = std::map<std::string, FileContent, std::less<>>;

/// A dependency on another folder of the project.
struct FolderLink {
  std::string path{};
  std::source_location where{};
  /// The name of the `module` block, for a call.
  std::string name{};

  /// Returns the `call_note` of that block. The quotes keep a rename from taking it for a
  /// reference.
  [[nodiscard]] std::string note() const { return joined({"\"", name, "\""}); }
};

/// The key of the note that identifies the block of a call after a scope or a rename.
inline constexpr std::string_view call_note = "call";

/// The names of a scope before and after `Project::move_scope`.
struct MovedScope {
  std::string from{};
  std::string to{};
  std::source_location where{};
};

/// What roots and local modules consist of. File names are relative to `path`.
struct FolderContent {
  std::string path{};
  std::source_location where{};
  std::map<std::string, Document, std::less<>> documents{};
  FileContents files{};
  std::vector<FolderLink> calls{};
  /// Only roots have these: the roots that it reads, and the outputs that it asks them for.
  std::vector<FolderLink> reads{};
  std::vector<std::pair<std::string, tfpp::Output>> requests{};
  /// The states that `copy` left out, by their source paths.
  std::vector<std::string> skipped_states{};
  /// The documents that a failed edit created. The program may have references to them, so they
  /// stay, but they are no files while they are empty.
  std::set<std::string, std::less<>> withdrawn{};
  /// The schemas that `conform` has given to the folder, or null.
  std::shared_ptr<const Schemas> schemas{};
  /// The folder that `Project::laid_over` has named, or nothing.
  std::string saved_in{};
  /// The paths that `Project::hand_back` has named.
  std::set<std::string> handed_back{};
  /// Only a project's own folder has these.
  std::vector<MovedScope> moved_scopes{};
  /// Whether `Root::partial_backend` was called.
  bool has_partial_backend = false;
  /// Each `FolderEdit` in progress.
  Watched edits{};
  /// What the predicates have worked out.
  Memo memo{};
};

/// Returns the document that becomes the file `name`, or null.
inline const Document* find_document(const FolderContent& folder, std::string_view name) {
  const auto found = folder.documents.find(name);
  if (found == folder.documents.end()) return nullptr;
  const Document& document = found->second;
  const bool is_blank = tape_of(document).items().empty() && header_of(document).items().empty();
  return is_blank && folder.withdrawn.contains(name) ? nullptr : &document;
}

/// Returns the name of the `terraform_remote_state` block for the root at `path`.
inline std::string remote_state_name(std::string_view path) {
  return path == "." ? "root" : identifier(path);
}

/// Returns the paths of the files that only one of two versions has, or whose texts differ.
inline std::set<std::string> changed_paths(const FileContents& before, const FileContents& after) {
  std::set<std::string> out;
  for (const auto& [path, content] : before)
    if (!after.contains(path) || after.at(path).text != content.text) out.insert(path);
  for (const auto& [path, content] : after)
    if (!before.contains(path)) out.insert(path);
  return out;
}

}  // namespace tfpp::detail
