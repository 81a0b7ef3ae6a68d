// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/known_findings.hpp>
#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/api/tools/projects/folders.hpp>
#include <tfpp/api/tools/projects/report.hpp>
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/opaque.hpp>

#include <concepts>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace tfpp {

class TerraformProgram;
class WorkingDirectory;
struct ProjectApplyOptions;
struct ProjectApplyResult;

namespace testing {
class Verdict;
}  // namespace testing

/// A set of roots and local modules. Like a document, it is a value that stores copies.
///
///     Project project;
///     project.add(network, app).save("infra");
class Project : public FolderEdits {  // Write ::Project for a type of your own.
 public:
  /// Creates a project without folders.
  Project();
  Project(const Project& other);
  Project(Project&& other) noexcept;
  Project& operator=(const Project& other);
  Project& operator=(Project&& other) noexcept;
  ~Project();

  /// Adds copies of roots and local modules. Changing an original afterward throws `Error`.
  ///
  ///     project.add(network_module, network, app);
  ///
  /// @throws Error if the project already has a folder with that path. The message names both C++
  ///   lines. Earlier arguments of the call remain added.
  template <class Self, detail::Given<ProjectFolder>... Folders>
    requires(sizeof...(Folders) > 0)
  Self add(this Self&& me, Folders&&... folders) {
    ((detail::changeable<Project>(me).add_folder(folders), detail::mark_added(folders, {})), ...);
    return me;
  }

  /// Adds a file at `path` that contains `text` and belongs to no root.
  ///
  ///     project.file("README.md", "Generated.\n");
  ///
  /// @throws Error if the path is absolute, contains `..` or is taken.
  template <class Self>
  Self file(this Self&& me, std::string_view path, std::string_view text) {
    detail::changeable<Project>(me).own_.file(path, text);
    return me;
  }
  /// Copies the file or directory `source` to `path`, where it belongs to no root; see
  /// `ProjectFolder::copy`.
  template <class Self>
  Self copy(this Self&& me, std::string_view path, const PathText& source) {
    detail::changeable<Project>(me).own_.copy(path, source);
    return me;
  }

  /// Names the `folder` in which the project is saved, and saves nothing. Checks, plans and
  /// predicates then see that folder as Terraform will after the save: the generated files, laid
  /// over the hand-written files, the templates, the variable files and the installed modules.
  ///
  ///     project.laid_over("infra").add(Root("prod").add(Output("id").value(local("by_hand"))));
  ///
  /// They cover the roots that have a generated file or call a generated module, and the modules
  /// that these call. Of any other root, a save compares only the backend.
  ///
  /// @throws Error if `folder` is empty.
  template <class Self>
  Self laid_over(this Self&& me, const PathText& folder) {
    detail::changeable<Project>(me).set_folder(folder);
    return me;
  }

  /// Makes a file, a root or a module that has left the program hand-written. The next save keeps
  /// the files at `path` as they are, and takes them out of the manifest. That save throws if the
  /// program still has `path`, or if `path` names nothing and a file would be deleted. You can
  /// remove the call afterward.
  ///
  ///     project.hand_back("prod/outputs.tf");
  ///
  /// @throws Error if the path is absolute or contains `..`.
  template <class Self>
  Self hand_back(this Self&& me, std::string_view path) {
    detail::changeable<Project>(me).add_handed_back(path);
    return me;
  }

  /// Says that the `Scope` called `to` was called `from`. Each resource and module call whose name
  /// starts with `to` and an underscore gets a `moved` block, in `moved_scopes.tf.json` of its
  /// folder. Keep the call until every state has been applied.
  ///
  ///     project.move_scope("blue", "green");  // aws_lb.blue_web moves to aws_lb.green_web
  ///
  /// @throws Error if a name is not an identifier, or if both are the same.
  template <class Self>
  Self move_scope(this Self&& me, std::string_view from, std::string_view to,
                  const std::source_location& where = std::source_location::current()) {
    detail::changeable<Project>(me).add_moved_scope(from, to, where);
    return me;
  }

  /// Returns the roots in the order in which they were added.
  [[nodiscard]] const std::vector<Root>& roots() const noexcept TFPP_LIFETIMEBOUND {
    alive_.check();
    return roots_;
  }
  /// Returns the project's copy of the root at `path`.
  ///
  ///     has_resource(project.root("prod"), "aws_db_instance", with("multi_az", true))
  ///
  /// @throws Error if there is no such root. The message lists the roots.
  [[nodiscard]] const Root& root(std::string_view path) const TFPP_LIFETIMEBOUND;
  /// Returns the local modules in the order in which they were added.
  [[nodiscard]] const std::vector<LocalModule>& modules() const noexcept TFPP_LIFETIMEBOUND {
    alive_.check();
    return modules_;
  }

  /// Returns the paths of the roots, each after those that it reads: `{"network", "app"}`.
  /// @throws Error if roots read each other in a cycle, with the C++ line of each read, or if a
  ///   root that is read is missing.
  [[nodiscard]] std::vector<std::string> in_order() const;

  /// Returns the documents by path, including the generated ones, for use in tests.
  ///
  ///     has_resource(project.documents().at("app/main.tf.json"), "aws_subnet")
  ///
  /// @throws Error like `save`, apart from errors about the folder, shared states and incomplete
  ///   documents.
  [[nodiscard]] std::map<std::string, Document, std::less<>> documents() const;

  /// Makes `folder` contain the project. Writes the files that differ, and removes those that an
  /// earlier save wrote and this one does not. Other files are left alone, and no state is removed.
  ///
  ///     std::cout << project.save("out");   // 2 written, 3 unchanged, 1 removed
  ///
  /// It compares the project with the version in the folder. If an object may lose its address or
  /// its state, or the contents of a file would vanish, it throws. The message proposes moves, and
  /// ends with the `ProjectOptions::accepted_moves` and `accepted_losses` that let the save go on.
  ///
  /// The folder's `.tfpp-manifest.json` lists the generated files. If a save is interrupted, the
  /// next one starts from the last complete version. A second save into the folder waits for a
  /// minute. If the manifest has a merge conflict, the save copies it to `.tfpp-merge`, and throws
  /// with the steps that finish the merge.
  ///
  /// @throws Error before anything changes, if someone else wrote or changed a file that would be
  ///   replaced or removed, if the source of a copy would change, if a link leads out of the
  ///   folder, if a file is in the way of a directory or the reverse, if a module or root is
  ///   missing, if roots form a cycle or have one state, if a backend cannot be read by another
  ///   root, if a document cannot be written, or if a move or a loss is not accepted.
  ///   Also if a system call fails.
  SaveReport save(const PathText& folder, const ProjectOptions& options = {}) const;

  /// Passes if `save` would change nothing, and the manifest exists. Otherwise the message says how
  /// each file differs. What `save` would only report, such as a state that two roots may share,
  /// is in the message and does not fail it. To fail on that, test the report of a dry run.
  ///
  ///     if (const auto current = project.is_current("out"); !current) std::cerr << current;
  ///
  /// @throws Error if `save` would, except for edited files and for moves and losses that are not
  ///   accepted, which fail the verdict.
  [[nodiscard]] testing::Verdict is_current(const PathText& folder,
                                            ProjectOptions options = {}) const;

  /// @name Running Terraform
  /// These functions require <tfpp/terraform.hpp> and are documented there.
  /// @{
  template <detail::Included = detail::TerraformHeader>
  [[nodiscard]] WorkingDirectory working_directory(const TerraformProgram& program,
                                                   const PathText& folder,
                                                   std::string_view root) const;
  template <detail::Included = detail::TerraformHeader>
  ProjectApplyResult apply_in_order(const TerraformProgram& program, const PathText& folder,
                                    const ProjectApplyOptions& options) const;
  template <detail::Included = detail::TerraformHeader>
  ProjectApplyResult apply_in_order(const TerraformProgram& program, const PathText& folder) const;
  /// @}

  /// @cond
  TFPP_USAGE("expected add(folders...) with a Root or a LocalModule for each folder")
  void add(...) const TFPP_REFUSED;
  /// @endcond

 private:
  friend struct detail::Access;
  friend Project conform(const Project& project, const Schemas& schemas);
  void set_folder(const PathText& folder);
  void add_handed_back(std::string_view path);
  void add_moved_scope(std::string_view from, std::string_view to,
                       const std::source_location& where);

  /// Returns the files that belong to no root.
  [[nodiscard]] const detail::FolderContent& own_files() const { return own_.content(); }
  /// Edits the files of each module; see `detail::Holder`.
  void edit_modules(detail::ModuleEdit edit);
  /// Describes all files; see `detail::Holder`.
  void present(detail::HeldFiles& files) const;
  /// See `detail::Holder`.
  const detail::Memo& stamp(detail::Stamp& state) const;

  void add_folder(const Root& root);
  void add_folder(const LocalModule& module);
  void claim(const detail::FolderContent& folder);
  void locate(detail::FolderContent& folder) const;

  detail::Alive alive_{};
  std::vector<Root> roots_;
  std::vector<LocalModule> modules_;
  LocalModule own_;
  /// Where each folder was created, by path.
  detail::Opaque origins_{};
  detail::Watched edits_{};
};

/// Returns a copy of `project` that has `schemas`. Its checks, plans, guards and differences then
/// use them without an option, and each document is written as `conform` spells it.
///
///     const Project project = conform(infrastructure(), schemas);
[[nodiscard]] Project conform(const Project& project, const Schemas& schemas);

/// Saves `project` as the `main` of a generator does: in the folder that `Project::laid_over` has
/// named, and with `options`. In `argc` and `argv`, the argument
/// `--overwrite-edits` sets the option of that name. `--accept-moves` and `--accept-losses` add the
/// patterns after them to `accepted_moves` and `accepted_losses`, or `*` if there are none. Prints
/// the report or the error, and returns the exit status: 0, 1 for an error, or 2 for another
/// argument.
///
///     int main(int argc, char** argv) { return save_as_command(project(), {}, argc, argv); }
[[nodiscard]] int save_as_command(const Project& project, ProjectOptions options, int argc,
                                  const char* const* argv);

/// Checks all roots and modules. Diagnostics have the file's path in the project and the C++ line.
/// In addition to the usual rules, `shared-state` finds roots that have one state, and
/// `undeclared-root-output` finds reads of outputs that do not exist. The warnings are
/// `unknown-state-location`, `null-root-output`, `omitted-credentials` and `uncopied-state`.
///
///     if (const Diagnostics found = check(project); found.has_errors()) std::cerr << found;
///
/// It works on a copy in a temporary directory, which includes the folder that `options.directory`
/// or `Project::laid_over` names.
/// @throws Error if the project cannot be saved, or if the options name an unknown rule.
[[nodiscard]] Diagnostics check(const Project& project, const CheckOptions& options = {});

/// The plans of a project's roots, by path. It converts to one `Plan` with the changes of all
/// roots.
///
///     const Plan dev = plan_offline(project).at("dev");
///     const Plan all = plan_offline(project);
class ProjectPlans : public std::map<std::string, Plan> {
 public:
  using std::map<std::string, Plan>::operator=;

  /// Returns true if there are roots, and the plan of each succeeded.
  explicit operator bool() const noexcept;

  /// Returns the plans together. Each change has its `root`. The result has no `json`, and fails if
  /// any plan failed or there is no root.
  operator Plan() const;  // NOLINT(google-explicit-constructor): the predicates take a Plan
};

/// Plans each root without Terraform; see `plan_offline` in <tfpp/plan.hpp>. Returns the plans by
/// path. A root gets the known outputs of the roots that it reads. Each variable and each mock in
/// `options` must fit at least one root. Installed modules are found as `check` finds them.
///
///     creates(plan_offline(project, {.schemas = &schemas}).at("network"), "aws_vpc.main")
///
/// @throws Error if the project cannot be saved, or if `options.variables` contains an expression.
[[nodiscard]] ProjectPlans plan_offline(const Project& project, const OfflineOptions& options = {});

namespace detail {

Diagnostics check_alone(const FolderContent& folder, const CheckOptions& options);
Difference diff_folders(const FolderContent& before, const FolderContent& after,
                        const DiffOptions& options);
Plan plan_alone(const FolderContent& folder, const OfflineOptions& options);

}  // namespace detail

/// Checks a `Root` or a `LocalModule` by itself, and fails like `check` for a project. Each folder
/// that it calls or reads gets the warning `unchecked-folder`, because only a project has them.
template <std::derived_from<ProjectFolder> Folder>
[[nodiscard]] Diagnostics check(const Folder& folder, const CheckOptions& options = {}) {
  return detail::check_alone(detail::Access::content(folder), options);
}

/// Returns the changes that turn the root or local module `before` into `after`. It compares their
/// merged configurations, and then their other files, whose changes have addresses such as `file
/// prod.tfvars`. Of a data file, it says only that it differs. Called modules are not compared.
///
///     std::cout << diff(project.root("dev"), project.root("prod"));
///
/// @throws Error if a file cannot be written, or does not load.
template <std::derived_from<ProjectFolder> Folder>
[[nodiscard]] Difference diff(const Folder& before, const Folder& after,
                              const DiffOptions& options = {}) {
  return detail::diff_folders(detail::Access::content(before), detail::Access::content(after),
                              options);
}

/// Plans a `Root` or a `LocalModule` by itself, and fails like the overload for a project. The
/// local modules that it calls are left out, and the outputs of other roots are unknown.
template <std::derived_from<ProjectFolder> Folder>
[[nodiscard]] Plan plan_offline(const Folder& folder, const OfflineOptions& options = {}) {
  return detail::plan_alone(detail::Access::content(folder), options);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/projects/offline/project.ipp>
#include <tfpp/impl/tools/projects/project.ipp>
#include <tfpp/impl/tools/projects/save/project.ipp>
#endif
