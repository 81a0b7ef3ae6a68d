// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/tools/projects/folder_difference.hpp>
#include <tfpp/impl/tools/projects/folder_edit.hpp>
#include <tfpp/impl/tools/projects/lone_folder.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/project_check.hpp>

#include <cstddef>
#include <list>
#include <memory>
#include <optional>
#include <source_location>
#include <utility>

namespace tfpp {

TFPP_INLINE Project::Project() : own_(".") {}

TFPP_INLINE Project::Project(const Project& other) = default;
TFPP_INLINE Project::Project(Project&& other) noexcept = default;
TFPP_INLINE Project& Project::operator=(const Project& other) = default;
TFPP_INLINE Project& Project::operator=(Project&& other) noexcept = default;
TFPP_INLINE Project::~Project() = default;

TFPP_INLINE void Project::set_folder(const PathText& folder) {
  if (folder.empty()) throw Error("laid_over needs a directory; write \".\" for the current one");
  own_.own_content().saved_in = folder;
  for (Root& root : roots_) locate(root.own_content());
  for (LocalModule& module : modules_) locate(module.own_content());
}

TFPP_INLINE void Project::add_handed_back(std::string_view path) {
  own_.own_content().handed_back.insert(path == "." ? "." : detail::checked_path(path));
  for (Root& root : roots_) locate(root.own_content());
  for (LocalModule& module : modules_) locate(module.own_content());
}

TFPP_INLINE void Project::locate(detail::FolderContent& folder) const {
  folder.handed_back = detail::Access::content(own_).handed_back;
  folder.saved_in = detail::Access::content(own_).saved_in;
}

TFPP_INLINE void Project::add_moved_scope(std::string_view from, std::string_view to,
                                          const std::source_location& where) {
  if (!detail::text::is_identifier(from) || !detail::text::is_identifier(to) || from == to) {
    detail::fail({"cannot move the scope \"", from, "\" to \"", to,
                  "\": expected two different names, as Scope takes them"});
  }
  own_.own_content().moved_scopes.push_back({std::string(from), std::string(to), where});
}

TFPP_INLINE void Project::add_folder(const Root& root) {
  alive_.check();
  claim(detail::Access::content(root));
  locate(roots_.emplace_back(root).own_content());
}

TFPP_INLINE void Project::add_folder(const LocalModule& module) {
  alive_.check();
  claim(detail::Access::content(module));
  locate(modules_.emplace_back(module).own_content());
}

TFPP_INLINE void Project::claim(const detail::FolderContent& folder) {
  auto& origins = origins_.ensure<std::map<std::string, std::source_location>>();
  const auto [other, is_new] = origins.try_emplace(folder.path, folder.where);
  if (is_new) return;
  detail::fail({"the project has two directories named ", folder.path, ", created at ",
                detail::to_text(other->second), " and at ", detail::to_text(folder.where),
                "; rename one of them"});
}

namespace detail {

TFPP_INLINE Assembly assembly_of(const Project& project, const std::optional<Target>& target,
                                 const std::string& directory) {
  const std::string folder =
      saved_folder_of(Access::own_files(project), project.in_order(), directory);
  return {project.roots(), project.modules(), Access::own_files(project), target,
          std::make_shared<FolderReader>(folder)};
}

TFPP_INLINE void edit_folders(const std::vector<FolderContent*>& folders, ModuleEdit edit) {
  std::list<FolderEdit> edits;
  EditedModules modules;
  for (FolderContent* folder : folders) modules.push_back(edits.emplace_back(*folder).open());
  try {
    edit(modules);
    auto files = modules.begin();
    for (FolderEdit& each : edits) each.commit(*files++);
  } catch (...) {
    for (FolderEdit& each : edits) each.undo();
    throw;
  }
}

inline void present_assembly(Assembly assembled, HeldFiles& files) {
  const auto kept = std::make_shared<const Assembly>(std::move(assembled));
  const Assembly& assembly = *kept;
  files.stage = [kept, &files](const std::optional<Target>& target, std::shared_ptr<void>& copy) {
    const auto staging = std::make_shared<Staging>(*kept, WriteOptions{.target = target});
    copy = staging;
    return staging->load_folder(files.folders.front());
  };
  files.schemas = assembly.schemas_for(nullptr);
  files.saved_in = assembly.saved_in();
  files.documents = assembly.documents();
  for (const auto& [path, file] : assembly.files()) files.texts.emplace(path, file.text);
  if (files.saved_in.empty()) return;
  for (const std::string& folder : assembly.with_called(files.folders)) {
    const FolderContent whole = assembly.with_all_files({folder});
    for (const auto& [name, document] : whole.documents)
      files.documents.try_emplace(path_in(folder, name), document);
    for (const auto& [name, file] : whole.files)
      files.texts.try_emplace(path_in(folder, name), file.text);
  }
}

TFPP_INLINE void present_folder(const FolderContent& folder, HeldFiles& files) {
  files.check = [&folder](const CheckOptions& options) { return check_alone(folder, options); };
  files.folders = {folder.path};
  for (const FolderLink& read : folder.reads)
    files.missing_states.push_back(remote_state_name(read.path));
  present_assembly(Assembly(folder), files);
}

TFPP_INLINE const Memo& stamp_folder(const FolderContent& folder, Stamp& stamp) {
  stamp.add(folder.path);
  stamp.add(folder.saved_in);
  if (!folder.saved_in.empty()) stamp.add_unknown();
  stamp.add(folder.edits);
  stamp.add(folder.schemas.get(), folder.has_partial_backend ? 1 : 0);
  for (const std::size_t size : {folder.calls.size(), folder.reads.size(), folder.requests.size(),
                                 folder.withdrawn.size(), folder.moved_scopes.size()})
    stamp.add(&folder, size);
  for (const auto& [name, document] : folder.documents) {
    stamp.add(name);
    stamp.add(document);
  }
  for (const auto& [name, file] : folder.files) {
    stamp.add(name);
    stamp.add(file.text.digest());
  }
  return folder.memo;
}

TFPP_INLINE Diagnostics check_alone(const FolderContent& folder, const CheckOptions& options) {
  return LoneFolder(folder, {.target = options.target}, options.directory).checked(options);
}

TFPP_INLINE void conform_folder(FolderContent& folder, const Schemas& schemas) {
  folder.schemas = std::make_shared<const Schemas>(schemas);
  for (auto& [name, document] : folder.documents)
    if (document.kind() == FileKind::configuration) document = conform(document, schemas);
}

TFPP_INLINE Difference diff_folders(const FolderContent& before, const FolderContent& after,
                                    const DiffOptions& options) {
  return difference_of(changes_between(ComparedFolder(before), ComparedFolder(after), options));
}

}  // namespace detail

TFPP_INLINE const Root& Project::root(std::string_view path) const {
  alive_.check();
  std::vector<std::string> paths;
  for (const Root& each : roots_) {
    if (each.path() == path) return each;
    paths.push_back(each.path());
  }
  detail::fail(
      {"the project has no root ", path, paths.empty() ? "" : "; it has ", detail::listed(paths)});
}

TFPP_INLINE Project conform(const Project& project, const Schemas& schemas) {
  Project out = project;
  for (Root& root : out.roots_) root = conform(root, schemas);
  for (LocalModule& module : out.modules_) module = conform(module, schemas);
  out.own_ = conform(out.own_, schemas);
  return out;
}

TFPP_INLINE void Project::edit_modules(detail::ModuleEdit edit) {
  alive_.check();
  std::vector<detail::FolderContent*> folders;
  folders.reserve(roots_.size() + modules_.size());
  for (Root& root : roots_) folders.push_back(&root.own_content());
  for (LocalModule& module : modules_) folders.push_back(&module.own_content());
  // The program's callback may add folders and files.
  const detail::Watch watch(edits_);
  detail::FolderEdit own(own_.own_content());
  const detail::Opaque origins = origins_;
  const std::size_t root_count = roots_.size();
  const std::size_t module_count = modules_.size();
  try {
    detail::edit_folders(folders, edit);
  } catch (...) {
    if (!watch.is_open()) throw;
    own.undo();
    origins_ = origins;
    while (roots_.size() > root_count) roots_.pop_back();
    while (modules_.size() > module_count) modules_.pop_back();
    throw;
  }
}

TFPP_INLINE void Project::present(detail::HeldFiles& files) const {
  alive_.check();
  files.check = [this](const CheckOptions& options) { return check(*this, options); };
  files.is_project = true;
  detail::Assembly assembly = detail::assembly_of(*this);
  for (const Root& root : roots_) files.folders.push_back(root.path());
  for (const std::string& root : detail::Coverage(assembly).roots) files.folders.push_back(root);
  if (files.folders.empty())
    for (const LocalModule& module : modules_) files.folders.push_back(module.path());
  detail::present_assembly(std::move(assembly), files);
}

TFPP_INLINE const detail::Memo& Project::stamp(detail::Stamp& state) const {
  alive_.check();
  state.add(this, roots_.size());
  for (const Root& root : roots_) root.stamp(state);
  for (const LocalModule& module : modules_) module.stamp(state);
  return own_.stamp(state);
}

TFPP_INLINE std::vector<std::string> Project::in_order() const {
  alive_.check();
  return detail::root_order(roots_);
}

TFPP_INLINE std::map<std::string, Document, std::less<>> Project::documents() const {
  alive_.check();
  return detail::assembly_of(*this).documents();
}

TFPP_INLINE Diagnostics check(const Project& project, const CheckOptions& options) {
  // A custom rule may change the original.
  std::optional<Project> copy;
  const Project& checked = options.rules.empty() ? project : copy.emplace(project);
  const detail::FolderContent& own_files = detail::Access::own_files(checked);
  return detail::check_project(detail::assembly_of(checked, options.target, options.directory),
                               own_files, checked.roots(), checked.modules(), options);
}

}  // namespace tfpp
