// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/impl/project/folder_content.hpp>
#include <tfpp/impl/project/paths.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// An edit of copies of a folder's configuration files, which takes effect in `commit`.
class FolderEdit {
 public:
  /// @throws Error if a copied file does not load. Exceptions from `edit` propagate.
  FolderEdit(FolderContent& folder, ModuleEdit edit) : folder_(&folder) {
    for (const auto& [name, document] : folder.documents)
      if (is_configuration(name)) files_.push_back({name, document});
    for (const auto& [name, file] : folder.files)
      if (is_configuration(name)) files_.push_back({name, loaded(name, file.text), true});
    if (!folder.documents.contains(main_file) && !folder.files.contains(main_file))
      files_.push_back({std::string(main_file)});
    for (EditedFile& file : files_) file.is_override = is_override_name(file.name);
    edit(files_);
    std::erase_if(files_, [](const EditedFile& file) { return !file.has_changed; });
    for (const EditedFile& file : files_) {
      if (!file.is_text) continue;
      texts_.emplace_back(file.name, rewrite(folder.files.at(file.name).text, file.document,
                                             {.name = path_in(folder.path, file.name)}));
    }
  }

  /// Assigns to the existing documents, so that references to them stay valid.
  void commit() {
    for (EditedFile& file : files_)
      if (!file.is_text) folder_->documents[file.name] = std::move(file.document);
    for (auto& [name, text] : texts_) folder_->files.at(name).text = std::move(text);
  }

 private:
  static constexpr std::string_view main_file = "main.tf.json";

  static bool is_configuration(const std::string& name) {
    return !name.starts_with('.') && name.find('/') == std::string::npos &&
           FileName(name).is_configuration();
  }

  [[nodiscard]] Document loaded(const std::string& name, const std::string& text) const {
    Loaded file = load(text, {.name = path_in(folder_->path, name)});
    if (!file) {
      throw Error(joined({"cannot edit the folder ", folder_->path,
                          ", because a file does not load:\n", file.diagnostics().text()}));
    }
    return *std::move(file);
  }

  FolderContent* folder_;
  std::vector<EditedFile> files_{};
  std::vector<std::pair<std::string, std::string>> texts_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
