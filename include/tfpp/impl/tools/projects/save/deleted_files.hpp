// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/projects/save/answers.hpp>
#include <tfpp/impl/tools/projects/save/saved_folder.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// The configuration files and variable files that a save would delete.
class DeletedFiles {
 public:
  static constexpr std::string_view causes =
      "If the program is out of date, build it again. If another program generates them, join the "
      "two, because a directory has only one project.\n";

  /// @param next All that the save writes, with the moves.
  /// @param successors See `NextVersion`.
  DeletedFiles(const std::vector<std::string>& removed, const FileContents& next,
               const ByRoot<std::string>& successors, const SavedFolder& saved,
               AcceptedList& accepted) {
    std::map<std::string, Names> kept;
    const std::set<std::string> renamed = renamed_folders(removed, next, saved);
    for (const std::string& path : removed) {
      if (!is_protected(path) || is_derived(path)) continue;
      if (first_.empty()) first_ = path;
      const std::string folder = folder_of(path);
      const auto other = next.lower_bound(folder + '/');
      const bool is_emptied =
          folder != "." && (other == next.end() || !other->first.starts_with(folder + '/'));
      if (is_emptied) emptied_.insert(folder);
      if (accepted.covers_file(path) || (is_emptied && renamed.contains(folder))) continue;
      const std::string heir =
          is_emptied && successors.contains(folder) ? successors.at(folder) : folder;
      if (!kept.contains(folder)) kept[folder] = names_after(heir, next, saved);
      const auto vanishes = [&](const std::string& name) {
        return !kept[folder].contains(name) && !accepted.covers(folder, name);
      };
      if (std::ranges::any_of(names_in(path, saved.text(path).value_or(FileText())), vanishes))
        refused_.push_back(path);
    }
  }

  /// A misspelled path must not cost the file that it was meant to keep. Without a deletion, the
  /// path may name a file that was handed back long ago.
  /// @throws Error if the save removes a file, and one of `paths` names nothing.
  static void require_known(const std::set<std::string>& paths,
                            const std::vector<std::string>& removed, const SavedFolder& saved) {
    const auto deleted = std::ranges::find_if(removed, [](const std::string& path) {
      return !is_derived(path) && !path.ends_with(source_map_suffix);
    });
    if (deleted == removed.end()) return;
    for (const std::string& path : paths) {
      if (saved.has(path)) continue;
      fail({"cannot hand back ", text::printable(path), ", because ",
            text::printable(saved.folder()),
            " has no such file or directory, and the save would delete ", text::printable(*deleted),
            "; correct the path, or remove the call"});
    }
  }

  /// Returns the files whose contents would vanish, unless that is accepted.
  [[nodiscard]] const std::vector<std::string>& refused() const noexcept { return refused_; }

  /// Returns the folder that the save empties, if `entry` names its state or one of its files.
  /// Otherwise returns `entry`.
  [[nodiscard]] std::string widened(const std::string& entry) const {
    const std::string state = joined({":", state_address});
    const std::string folder =
        entry.ends_with(state) ? entry.substr(0, entry.size() - state.size()) : folder_of(entry);
    return emptied_.contains(folder) ? folder : entry;
  }

  /// Returns a line about keeping a file that the save deletes, or nothing.
  [[nodiscard]] std::string advice() const {
    if (first_.empty()) return {};
    return joined(
        {"To keep a file that has left the program, and maintain it by hand, add "
         "project.hand_back(\"",
         text::printable(refused_.empty() ? first_ : refused_.front()),
         "\"). The call also takes the directory of a root or module.\n"});
  }

 private:
  using Names = std::set<std::string>;

  /// Returns the folders whose `removed` files are all created elsewhere, with the same contents.
  static std::set<std::string> renamed_folders(const std::vector<std::string>& removed,
                                               const FileContents& next, const SavedFolder& saved) {
    const auto key_of = [](const std::string& path, const FileText& text) {
      return path.substr(path.rfind('/') + 1) + text.digest();
    };
    std::set<std::string> created;
    for (const auto& [path, content] : next)
      if (!saved.manifest().files.contains(path)) created.insert(key_of(path, content.text));
    std::set<std::string> out;
    for (const std::string& path : removed) out.insert(folder_of(path));
    for (const std::string& path : removed) {
      if (is_protected(path) && !is_derived(path) &&
          !created.contains(key_of(path, saved.text(path).value_or(FileText()))))
        out.erase(folder_of(path));
    }
    return out;
  }

  /// Without a variable file, Terraform silently plans the defaults.
  static bool is_protected(std::string_view path) {
    const FileName name(path);
    return name.is_configuration() || name.kind == FileKind::variables;
  }

  /// Returns a name for each value. Terraform reads all automatic files of a folder together, and
  /// any other only if it is named.
  static Names values_in(const std::string& path, const Document& file) {
    const FileName name(std::string_view(path).substr(path.rfind('/') + 1));
    Names out;
    for (const ArgumentRef value : header_of(file).items().arguments())
      out.insert(joined({"value ", name.is_automatic() ? "" : name.stem, " ", value.name()}));
    return out;
  }

  /// Returns whether tfpp works out a file from the others.
  static bool is_derived(std::string_view path) {
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return name == moved_file || name == moved_scopes_file || name == remote_state_file ||
           name == shared_outputs_file;
  }

  static void add_settings(Names& out, const std::string& start, const BlockView& block) {
    out.insert(start);
    for (const ArgumentView& argument : block.arguments())
      out.insert(joined({start, " ", argument.name}));
    for (const BlockView& part : block.blocks())
      add_settings(out, joined({start, " ", part.type()}), part);
  }

  /// Returns a name for each thing that a file declares. A `moved` or `removed` block stands for
  /// its old address. A file with errors or without blocks is one thing.
  static Names names_in(const std::string& path, const FileText& content) {
    const Loaded file = load(content.str(), {.name = path});
    if (file && file.partial().kind() == FileKind::variables)
      return values_in(path, file.partial());
    if (!file || file.partial().blocks().empty()) return {content.digest()};
    const std::string_view kind = is_override_name(path) ? "override " : "";
    Names out;
    for (const BlockView& block : file.partial().blocks()) {
      const auto address = [&](std::string_view name) {
        return block.argument(name).try_as<std::string>().value_or("");
      };
      if (block.label_count() != 0) {
        out.insert(joined({kind, block.address()}));
      } else if (block.row() == grammar::moved_block || block.row() == grammar::removed_block) {
        out.insert(address("from"));
      } else {
        const bool is_import = block.row() == grammar::import_block;
        add_settings(out, joined({kind, block.type(), is_import ? address("to") : ""}), block);
      }
    }
    return out;
  }

  static Names names_after(const std::string& folder, const FileContents& next,
                           const SavedFolder& saved) {
    // An empty file has nothing to lose.
    Names out{FileText("").digest()};
    const std::string start = path_in(folder, "");
    for (auto at = next.lower_bound(start); at != next.end() && at->first.starts_with(start); ++at)
      if (folder_of(at->first) == folder && is_protected(at->first))
        out.merge(names_in(at->first, at->second.text));
    for (const auto& [name, content] : saved.with_own_files({folder}).files)
      if (!next.contains(start + name)) out.merge(names_in(name, content.text));
    return out;
  }

  std::string first_{};
  std::set<std::string> emptied_{};
  std::vector<std::string> refused_{};
};

}  // namespace tfpp::detail
