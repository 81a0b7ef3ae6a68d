// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/stamp.hpp>
#include <tfpp/impl/project/combined_plan.hpp>
#include <tfpp/impl/project/folder_difference.hpp>
#include <tfpp/impl/project/folder_edit.hpp>
#include <tfpp/impl/project/lone_folder.hpp>
#include <tfpp/impl/project/paths.hpp>
#include <tfpp/impl/project/plan/offline_session.hpp>
#include <tfpp/impl/project/project_check.hpp>
#include <tfpp/impl/project/save/accepted_losses.hpp>
#include <tfpp/impl/project/save/folder_update.hpp>
#include <tfpp/impl/project/save/next_version.hpp>
#include <tfpp/impl/project/states/apply_check.hpp>
#include <tfpp/impl/project/states/apply_setup.hpp>
#include <tfpp/project/project.hpp>

#include <algorithm>
#include <cstddef>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE Project::Project() : own_(".") {}

TFPP_INLINE Project::Project(const Project& other) = default;
TFPP_INLINE Project::Project(Project&& other) noexcept = default;
TFPP_INLINE Project& Project::operator=(const Project& other) = default;
TFPP_INLINE Project& Project::operator=(Project&& other) noexcept = default;
TFPP_INLINE Project::~Project() = default;

TFPP_INLINE Project& Project::file(std::string_view path,
                                   std::string_view text) TFPP_LIFETIMEBOUND {
  own_.file(path, text);
  return *this;
}

TFPP_INLINE Project& Project::copy(std::string_view path,
                                   const PathText& source) TFPP_LIFETIMEBOUND {
  own_.copy(path, source);
  return *this;
}

TFPP_INLINE void Project::add_folder(const Root& root) {
  claim(root.content());
  roots_.push_back(root);
}

TFPP_INLINE void Project::add_folder(const LocalModule& module) {
  claim(module.content());
  modules_.push_back(module);
}

TFPP_INLINE void Project::claim(const detail::FolderContent& folder) {
  auto& origins = origins_.ensure<std::map<std::string, std::source_location>>();
  const auto [other, is_new] = origins.try_emplace(folder.path, folder.where);
  if (is_new) return;
  detail::fail({"the project has two folders named ", folder.path, ", created at ",
                detail::to_text(other->second), " and at ", detail::to_text(folder.where),
                "; rename one of them"});
}

namespace detail {

inline Assembly assembly_of(const Project& project, const std::optional<Target>& target = {}) {
  return {project.roots(), project.modules(), project.own_files(), target};
}

TFPP_INLINE void check_apply_setup(const Project& project, const ApplySetup& setup) {
  if (system::type_of(joined({setup.folder, "/", journal_file})) != system::FileType::missing)
    fail(
        {"cannot apply the project: a save in ", setup.folder, " has not finished; save it again"});
  if (project.roots().size() > 1) ApplyCheck(project.roots(), setup).run();
}

inline std::vector<std::string> skipped_states_of(const Project& project) {
  std::set<std::string> paths;
  const auto add = [&](const FolderContent& folder) {
    paths.insert(folder.skipped_states.begin(), folder.skipped_states.end());
  };
  add(project.own_files());
  for (const Root& root : project.roots()) add(root.content());
  for (const LocalModule& module : project.modules()) add(module.content());
  return {paths.begin(), paths.end()};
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
  files.documents = assembly.documents();
  for (const auto& [path, file] : assembly.files()) files.texts.emplace(path, file.text);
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
  stamp.add(folder.edits);
  stamp.add(folder.schemas.get(), 0);
  for (const std::size_t size :
       {folder.calls.size(), folder.reads.size(), folder.requests.size(), folder.withdrawn.size()})
    stamp.add(&folder, size);
  for (const auto& [name, document] : folder.documents) {
    stamp.add(name);
    stamp.add(document);
  }
  for (const auto& [name, file] : folder.files) {
    stamp.add(name);
    stamp.add(file.text);
  }
  return folder.memo;
}

TFPP_INLINE Diagnostics check_alone(const FolderContent& folder, const CheckOptions& options) {
  return LoneFolder(folder, {.target = options.target}).checked(options);
}

TFPP_INLINE void conform_folder(FolderContent& folder, const Schemas& schemas) {
  folder.schemas = std::make_shared<const Schemas>(schemas);
  for (auto& [name, document] : folder.documents)
    if (document.kind() == FileKind::configuration) document = conform(document, schemas);
}

TFPP_INLINE Difference diff_folders(const FolderContent& before, const FolderContent& after,
                                    const DiffOptions& options) {
  return Difference(changes_between(ComparedFolder(before), ComparedFolder(after), options));
}

TFPP_INLINE Plan plan_alone(const FolderContent& folder, const OfflineOptions& options) {
  return LoneFolder(folder, {.target = options.target}).planned(options);
}

}  // namespace detail

TFPP_INLINE const Root& Project::root(std::string_view path) const TFPP_LIFETIMEBOUND {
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
  files.check = [this](const CheckOptions& options) { return check(*this, options); };
  files.is_project = true;
  for (const Root& root : roots_) files.folders.push_back(root.path());
  if (roots_.empty())
    for (const LocalModule& module : modules_) files.folders.push_back(module.path());
  detail::present_assembly(detail::assembly_of(*this), files);
}

TFPP_INLINE const detail::Memo& Project::stamp(detail::Stamp& state) const {
  state.add(this, roots_.size());
  for (const Root& root : roots_) root.stamp(state);
  for (const LocalModule& module : modules_) module.stamp(state);
  return own_.stamp(state);
}

TFPP_INLINE ProjectPlans::operator bool() const noexcept {
  for (const auto& entry : *this)
    if (!entry.second) return false;
  return !empty();
}

TFPP_INLINE ProjectPlans::operator Plan() const { return detail::combined_plan(*this); }

TFPP_INLINE std::vector<std::string> Project::in_order() const {
  return detail::root_order(roots_);
}

TFPP_INLINE std::map<std::string, Document, std::less<>> Project::documents() const {
  return detail::assembly_of(*this).documents();
}

TFPP_INLINE SaveReport Project::save(const PathText& folder, const ProjectOptions& options) const {
  using namespace detail;
  if (folder.empty())
    throw Error("cannot save a project without a folder; write \".\" for the current one");
  if (options.refuse_losses && !options.moves)
    throw Error(
        "refuse_losses needs the comparison of a save with moves; set ProjectOptions::moves too");
  Assembly assembly = assembly_of(*this, options.write.target);
  // The lock creates the folder. One that exists may have hand-written backends.
  if (system::type_of(folder) == system::FileType::missing)
    require_own_states(assembly.backends(), folder);
  FileContents files = assembly.render(options.write, options.source_map);
  const FolderLock lock(folder, options.dry_run);
  const SavedFolder saved(folder, files, assembly.order(), version_of_new_moves(options));

  const NextVersion next = next_version(assembly, std::move(files), saved, options);
  const FolderUpdate update(saved, next.files, options.dry_run,
                            assembly.schemas_for(options.write.schemas.get()));
  SaveReport report = report_of(update, next.findings, saved, options.dry_run);
  report.skipped = skipped_states_of(*this);
  if (options.refuse_losses) report.unaccepted = unaccepted_losses(next.findings.losses, options);
  if (options.dry_run) return report;

  if (!report.edited.empty() && !options.overwrite_edits) {
    fail({"cannot save the project in ", folder, ": someone else wrote or changed ",
          listed(report.edited),
          "; move any changes into the program and save with ProjectOptions::overwrite_edits, "
          "which keeps all moves"});
  }
  if (!report.unaccepted.empty())
    throw Error(
        joined({"cannot save the project in ", folder, ": ", refusal_of(report.unaccepted)}));
  update.commit(history_to_commit(next, saved, report), report);
  return report;
}

TFPP_INLINE Diagnostics check(const Project& project, const CheckOptions& options) {
  // A custom rule may change the original.
  std::optional<Project> copy;
  const Project& checked = options.rules.empty() ? project : copy.emplace(project);
  return detail::check_project(detail::assembly_of(checked, options.target), checked.own_files(),
                               checked.roots(), checked.modules(), options);
}

TFPP_INLINE ProjectPlans plan_offline(const Project& project, const OfflineOptions& options) {
  const detail::Assembly assembly = detail::assembly_of(project, options.target);
  detail::Staging staging(assembly, {.target = options.target});
  std::map<std::string_view, const detail::FolderContent*> roots;
  for (const Root& root : project.roots()) roots.emplace(root.content().path, &root.content());
  const OfflineOptions own = assembly.with_own_schemas(options);
  detail::OfflineSession session(own, /*is_staged=*/true);
  ProjectPlans plans;
  std::map<std::string, detail::Traced> states;
  for (const std::string& root : assembly.order()) {
    detail::RemoteStates read;
    std::map<std::string, JsonValue> secrets;
    for (const detail::FolderLink& other : roots.at(root)->reads) {
      if (!read.emplace(detail::remote_state_name(other.path), states.at(other.path)).second)
        continue;
      const Plan& source = plans.at(other.path);
      secrets.insert(source.read_secrets.begin(), source.read_secrets.end());
      for (const OutputChange& output : source.outputs)
        if (output.sensitive) secrets.emplace(other.path + ':' + output.name, output.after);
    }
    session.expect_secrets(!secrets.empty());
    Plan& plan = plans[root] = session.plan(staging.load_folder(root), read);
    plan.read_secrets = std::move(secrets);
    plan.diagnostics = staging.located(plan.diagnostics);
    states.emplace(root, session.last_state(root));
  }
  for (auto& entry : plans) session.judge_options(entry.second);
  return plans;
}

}  // namespace v1
}  // namespace tfpp
