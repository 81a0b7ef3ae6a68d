// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/impl/document/view/checkpoint.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>

#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// An edit of a folder's configuration files. Documents change in place, where the program's
/// callback sees and changes them too. Texts and a new main file change in `commit`.
class FolderEdit : public Watch {
 public:
  /// Remembers the state to which `undo` returns.
  explicit FolderEdit(FolderContent& folder) : Watch(folder.edits), folder_(&folder) {
    for (auto& [name, document] : folder.documents) checkpoints_.try_emplace(name, document);
    copy_all_but_documents(folder, before_);
  }

  /// Tells the edits in progress that the folder has got the document `name`.
  static void note_creation(FolderContent& folder, const std::string& name) {
    std::vector<FolderEdit*> edits;
    for (Watch* watch = folder.edits.innermost(); watch != nullptr; watch = watch->outer())
      edits.insert(edits.begin(), static_cast<FolderEdit*>(watch));
    for (FolderEdit* const edit : edits)
      edit->created_.emplace_back(name, std::make_unique<Checkpoint>(folder.documents.at(name)));
  }

  /// @throws Error if a copied file does not load.
  [[nodiscard]] std::vector<EditedFile> open() {
    std::vector<EditedFile> files;
    for (auto& [name, document] : folder_->documents)
      if (is_configuration(name) && find_document(*folder_, name) != nullptr)
        files.push_back({name, document, checkpoints_.at(name)});
    for (const auto& [name, file] : folder_->files) {
      if (!is_configuration(name)) continue;
      FolderEdit& first = first_to_open(name);
      if (&first == this) drafts_.emplace(name, loaded(name, file.text.str()));
      draft_checkpoints_.emplace_back(first.drafts_.at(name));
      files.push_back({name, first.drafts_.at(name), *this, true});
    }
    if (find_document(*folder_, main_file) == nullptr && !folder_->files.contains(main_file))
      files.push_back({std::string(main_file), new_main_, *this});
    for (EditedFile& file : files) file.is_override = is_override_name(file.name);
    return files;
  }

  void commit(const std::vector<EditedFile>& files) {
    require_open(*this, "directory");
    if (!new_main_.empty()) {
      const std::string name(main_file);
      Document& main = folder_->documents[name];
      if (main.empty()) note_creation(*folder_, name);
      main.add(new_main_);
    }
    for (const EditedFile& file : files) {
      if (!file.has_changed || !file.is_text) continue;
      folder_->files.at(file.name).text =
          FileText(rewrite(first_to_open(file.name).before_.files.at(file.name).text.str(),
                           file.document, {.name = path_in(folder_->path, file.name)}));
    }
  }

  /// Undoes all changes. References to documents stay valid.
  void undo() {
    if (!is_open()) return;
    for (auto& [name, checkpoint] : checkpoints_) checkpoint.restore();
    for (Checkpoint& checkpoint : draft_checkpoints_) checkpoint.restore();
    copy_all_but_documents(before_, *folder_);
    for (const auto& [name, checkpoint] : created_) {
      checkpoint->restore();
      Document& document = folder_->documents.at(name);
      document = DocumentAccess::make(document.kind());
      folder_->withdrawn.insert(name);
    }
  }

 private:
  static constexpr std::string_view main_file = "main.tf.json";

  static bool is_configuration(const std::string& name) {
    return !name.starts_with('.') && !name.contains('/') && FileName(name).is_configuration();
  }

  [[nodiscard]] Document loaded(const std::string& name, const std::string& text) const {
    Loaded file = load(text, {.name = path_in(folder_->path, name)});
    if (!file) {
      throw Error(joined({"cannot edit the directory ", folder_->path,
                          ", because a file does not load:\n", file.diagnostics().text()}));
    }
    return std::move(file).partial();
  }

  /// Returns the edit that holds the draft of a text. Edits inside its callback share that draft.
  [[nodiscard]] FolderEdit& first_to_open(const std::string& name) {
    for (Watch* watch = outer(); watch != nullptr; watch = watch->outer())
      if (auto* const edit = static_cast<FolderEdit*>(watch); edit->drafts_.contains(name))
        return *edit;
    return *this;
  }

  static void copy_all_but_documents(const FolderContent& from, FolderContent& to) {
    to.files = from.files;
    to.calls = from.calls;
    to.reads = from.reads;
    to.requests = from.requests;
    to.skipped_states = from.skipped_states;
    to.withdrawn = from.withdrawn;
  }

  FolderContent* folder_;
  FolderContent before_{};
  /// The texts, loaded.
  std::map<std::string, Document> drafts_{};
  Document new_main_{};
  std::map<std::string, Checkpoint> checkpoints_{};
  std::list<Checkpoint> draft_checkpoints_{};
  std::vector<std::pair<std::string, std::unique_ptr<Checkpoint>>> created_{};
};

}  // namespace tfpp::detail
