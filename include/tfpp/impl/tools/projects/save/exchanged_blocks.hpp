// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/tools/projects/save/folder_preview.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Makes the earlier version of a module whole again after blocks have moved between its
/// hand-written files and the program.
///
/// That version consists of the old generated files and today's hand-written ones. So a block that
/// has left the program is there twice, and one that has joined it is missing:
///
///     hand.tf        was: local.a    is: local.b     the earlier version gets it without local.b
///     main.tf.json   was: local.b    is: local.a     and gets another file with local.a
class ExchangedBlocks {
 public:
  /// The generated files of a version, and its copy of the folder.
  struct Version {
    const FileContents& generated;
    FolderPreview& files;
  };

  /// Returns the files to lay over `earlier`, the generated files before a save of `next`.
  /// @param modules The paths of the project's local modules.
  static FileContents amendments(const Version& earlier, const Version& next,
                                 const SavedFolder& saved, const std::set<std::string>& modules) {
    std::map<std::string, ExchangedBlocks> folders;
    for (const std::string& path : changed_paths(earlier.generated, next.generated))
      if (FileName(path).is_configuration()) folders.try_emplace(folder_of(path));
    FileContents out;
    for (auto& [path, folder] : folders) {
      for_each_file(earlier, path,
                    [&, &own = folder](const std::string& name, const Document& file) {
                      (earlier.generated.contains(name) ? own.earlier_ : own.hand_written_)
                          .emplace(name, file);
                    });
      for_each_file(next, path, [&, &own = folder](const std::string& name, const Document& file) {
        if (next.generated.contains(name)) own.next_.emplace(name, file);
      });
      if (!folder.earlier_.empty() || !folder.hand_written_.empty()) {
        if (!folder.has_same_names()) folder.lend_new_blocks(out);
        if (!folder.hand_written_.empty()) folder.drop_second_declarations(out);
      } else if (modules.contains(path) && !saved.has_generated_in(path)) {
        // A hand-written root may already call a module that is new.
        for (const auto& file : folder.next_) out.insert(*next.generated.find(file.first));
      }
    }
    return out;
  }

 private:
  using Files = std::map<std::string, Document>;
  using Names = std::set<std::string>;

  /// Visits the configuration files of a folder that load without errors.
  static void for_each_file(const Version& version, const std::string& folder,
                            FunctionRef<void(const std::string&, const Document&)> visit) {
    for (const LoadedFile& file : version.files.load(folder).files()) {
      if (FileName(file.path).is_configuration() &&
          !DocumentAccess::source(file.document).has_errors)
        visit(path_in(folder, file.path.substr(file.path.rfind('/') + 1)), file.document);
    }
  }

  /// Returns what a block declares, and another block of its module may not.
  static Names names_of(const BlockView& block) {
    Names out;
    if (block.label_count() != 0) out.insert(block.address());
    if (block.row() == grammar::locals_block)
      for (const ArgumentView& local : block.arguments())
        out.insert(joined({"local.", local.name}));
    if (block.row() == grammar::terraform_block)
      for (const BlockView& part : block.blocks()) out.emplace(part.type());
    return out;
  }

  static Names names_in(const Files& files) {
    Names out;
    for (const auto& [path, file] : files)
      for (const BlockView& block :
           is_override_name(path) ? std::vector<BlockView>() : file.blocks())
        out.merge(names_of(block));
    return out;
  }

  /// Returns the resources and module calls that some files need.
  static Names objects_used_in(const Files& files) {
    Names out;
    for (const auto& [path, file] : files) {
      for (const BlockView& block :
           is_override_name(path) ? file.blocks() : std::vector<BlockView>())
        out.insert(block.address());
      // The address in a `moved` or `removed` block need not be declared.
      Document users = file;
      erase_where(users, [](const BlockView& block) {
        return block.row() == grammar::moved_block || block.row() == grammar::removed_block;
      });
      for (const BlockReference& reference : users.references()) out.insert(reference.to);
    }
    return out;
  }

  /// Removes the blocks and the local values that have one of the `names`.
  static void erase(Document& file, const Names& names) {
    erase_where(file, [&](const BlockView& block) {
      return block.label_count() != 0 && names.contains(block.address());
    });
    for (const ArgumentView& local : Document(file).locals())
      if (names.contains(joined({"local.", local.name})))
        erase_at(file, joined({"local.", local.name}));
  }

  static void add_text(FileContents& out, const std::string& path, std::string_view suffix,
                       const Document& file) {
    const FileName name(path);
    out[joined({name.stem, suffix, std::string_view(path).substr(name.stem.size())})].text =
        FileText(text_in_syntax(file, {.override_file = true}, name.syntax));
  }

  /// Returns true if the program declares what it did, in the same order.
  [[nodiscard]] bool has_same_names() const {
    const auto is_same = [](const BlockView& a, const BlockView& b) {
      return a.row() == b.row() && a.label(0) == b.label(0) && a.label(1) == b.label(1) &&
             (a.label_count() != 0 || names_of(a) == names_of(b));
    };
    return std::ranges::equal(earlier_, next_, [&](const auto& a, const auto& b) {
      return a.first == b.first &&
             std::ranges::equal(a.second.blocks(), b.second.blocks(), is_same);
    });
  }

  /// A new object is lent only if the earlier version is invalid without it, and if it cannot be
  /// a new name of one that is gone.
  void lend_new_blocks(FileContents& out) const {
    Names declared = names_in(earlier_);
    declared.merge(names_in(hand_written_));
    Names staying = names_in(next_);
    staying.merge(names_in(hand_written_));
    Names used = objects_used_in(earlier_);
    used.merge(objects_used_in(hand_written_));
    Names gone_types;
    for (const std::string& name : declared)
      if (!staying.contains(name)) gone_types.emplace(first_name(name));
    for (auto [path, file] : next_) {
      if (is_override_name(path)) continue;
      erase(file, declared);
      erase_where(file, [&](const BlockView& block) {
        if (!has_objects(block))
          return block.label_count() == 0 && block.row() != grammar::locals_block;
        return !used.contains(block.address()) ||
               gone_types.contains(std::string(first_name(block.address())));
      });
      if (!file.blocks().empty()) add_text(out, path, ".tfpp-lent", file);
    }
  }

  void drop_second_declarations(FileContents& out) const {
    const Names generated = names_in(earlier_);
    const auto is_setting = [](const BlockView& block) {
      return block.row() == grammar::terraform_block;
    };
    for (auto [path, file] : hand_written_) {
      const Names own = names_in({{path, file}});
      if (std::ranges::none_of(own,
                               [&](const std::string& name) { return generated.contains(name); }))
        continue;
      // An override file may repeat a backend or the required providers.
      Document settings = file;
      erase_where(settings, [&](const BlockView& block) { return !is_setting(block); });
      erase_where(file, is_setting);
      erase(file, generated);
      add_text(out, path, "", file);
      add_text(out, path, ".tfpp_override", settings);
    }
  }

  Files earlier_{};
  Files next_{};
  Files hand_written_{};
};

}  // namespace tfpp::detail
