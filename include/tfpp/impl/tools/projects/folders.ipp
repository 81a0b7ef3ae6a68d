// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/folders.hpp>
#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/copied_files.hpp>
#include <tfpp/impl/tools/projects/folder_content.hpp>
#include <tfpp/impl/tools/projects/folder_edit.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>

#include <utility>

namespace tfpp {
namespace detail {

TFPP_INLINE FolderBuilder::FolderBuilder(std::string_view path, const std::source_location& where)
    : content_(Opaque::of(FolderContent{path == "." ? "." : checked_path(path), where})) {}

TFPP_INLINE const FolderContent& FolderBuilder::content() const {
  alive_.check();
  const auto* const own = content_.get<FolderContent>();
  return own == nullptr ? lasting_empty<FolderContent>() : *own;
}

TFPP_INLINE FolderContent& FolderBuilder::content() {
  check_changeable();
  return content_.ensure<FolderContent>();
}

TFPP_INLINE void FolderBuilder::mark_added() {
  for (auto& entry : content_.ensure<FolderContent>().documents) note_added(entry.second, {});
  alive_.note_added();
}

TFPP_INLINE void FolderBuilder::check_changeable() const {
  if (alive_.is_changeable()) return;
  fail({"the directory ", path(), " (", to_text(content().where),
        "): it has already been added to a project, so the change would be lost; make the change "
        "before you call Project::add, or call for_each on the project to change existing blocks; "
        "for a second project, make a copy with `auto copy = root;`, change it and add it"});
}

TFPP_INLINE const std::string& FolderBuilder::path() const noexcept { return content().path; }

TFPP_INLINE Document& FolderBuilder::document(std::string_view name) {
  // The documents of a folder that has been added can still be read.
  if (find_document(std::as_const(*this).content(), name) != nullptr)
    return content_.ensure<FolderContent>().documents.find(name)->second;
  return insert(name, DocumentAccess::make(file_kind(name)));
}

TFPP_INLINE const Document& FolderBuilder::existing_document(std::string_view name) const {
  if (const Document* const found = find_document(content(), name)) return *found;
  std::string names;
  for (const auto& entry : content().documents)
    if (find_document(content(), entry.first) != nullptr)
      names += joined({names.empty() ? "" : ", ", entry.first});
  fail({"the directory ", path(), " has no document ", name, "; it has ",
        names.empty() ? "none" : names});
}

TFPP_INLINE void FolderBuilder::add_file(std::string_view name, std::string_view text) {
  content().files.emplace(new_name(name), FileContent{FileText(std::string(text))});
}

TFPP_INLINE void FolderBuilder::link(Module& block, const FolderContent& module,
                                     const std::source_location& from) {
  block.source(relative_path(path(), module.path), from);
  content().calls.push_back({module.path, from, std::string(block.label(0))});
  store_of(block) = with_note(store_of(block), call_note, content().calls.back().note());
}

TFPP_INLINE void FolderBuilder::copy(std::string_view name, const std::string& source,
                                     unsigned withheld) {
  if (system::type_of(source) != system::FileType::directory) {
    FileContent file{FileText(copied_text(source)),
                     {withheld | withheld_permissions(source, 04),
                      (system::access_of(source).mode & 0100U) != 0},
                     PathText(real_path(filesystem_path(source)))};
    content().files.emplace(new_name(name), std::move(file));
    return;
  }
  if (name != ".") withheld |= withheld_permissions(source, 01);
  for (const std::string& entry : sorted_entries(source)) {
    const std::string from = joined({source, "/", entry});
    if (is_tool_data(entry)) continue;
    if (is_state(entry, from)) {
      content().skipped_states.push_back(from);
    } else {
      copy(path_in(name, entry), from, withheld);
    }
  }
}

TFPP_INLINE std::string FolderBuilder::new_name(std::string_view name) const {
  std::string checked = checked_path(name);
  if (find_document(content(), checked) != nullptr || content().files.contains(checked))
    fail({"the directory ", path(), " already has a file named ", checked,
          "; choose another name, or keep generated files out of what it copies"});
  return checked;
}

TFPP_INLINE Document& FolderBuilder::insert(std::string_view name, Document added) {
  const std::string checked = new_name(name);
  check_kind_of_name(checked, added.kind());
  Document& document =
      content().documents.insert_or_assign(checked, std::move(added)).first->second;
  content().withdrawn.erase(checked);
  FolderEdit::note_creation(content(), checked);
  return document;
}

}  // namespace detail

TFPP_INLINE void Root::note_partial_backend() { own_content().has_partial_backend = true; }

TFPP_INLINE Expr Root::read(const Root& other, const std::source_location& where) {
  own_content().reads.push_back({detail::Access::content(other).path, where});
  return data(detail::remote_state_type, detail::remote_state_name(other.path())).attr("outputs");
}

TFPP_INLINE Expr Root::read(const Root& other, const Output& output,
                            const std::source_location& where) {
  Expr value = read(other, where).attr(detail::store_of(output).referred_label(0));
  own_content().requests.emplace_back(other.path(), output);
  return value;
}

}  // namespace tfpp
