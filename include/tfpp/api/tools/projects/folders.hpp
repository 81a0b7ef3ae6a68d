// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/save.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/variable_values.hpp>

#include <cstddef>
#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

class LocalModule;
class Project;

namespace detail {

struct FolderContent;

/// Fills a `FolderContent`, which it keeps out of users' files.
class FolderBuilder {
 public:
  FolderBuilder(std::string_view path, const std::source_location& where);

  /// After a move, the content is empty.
  [[nodiscard]] const FolderContent& content() const;
  [[nodiscard]] FolderContent& content();
  [[nodiscard]] const std::string& path() const noexcept;

  /// Makes every later change of the folder and its documents throw.
  void mark_added();
  void check_changeable() const;

  Document& document(std::string_view name);
  [[nodiscard]] const Document& existing_document(std::string_view name) const;
  Document& insert(std::string_view name, Document added);
  void add_file(std::string_view name, std::string_view text);
  /// @param withheld The permissions that the directories above `source` deny.
  void copy(std::string_view name, const std::string& source, unsigned withheld);
  /// Makes `block` a call of `module`.
  void link(Module& block, const FolderContent& module, const std::source_location& from);

 private:
  [[nodiscard]] std::string new_name(std::string_view name) const;

  Addable alive_{};
  Opaque content_;
};

void edit_folders(const std::vector<FolderContent*>& folders, ModuleEdit edit);
void conform_folder(FolderContent& folder, const Schemas& schemas);
void present_folder(const FolderContent& folder, HeldFiles& files);
const Memo& stamp_folder(const FolderContent& folder, Stamp& stamp);

}  // namespace detail

/// The edits that roots, local modules and projects share with `Document`.
class FolderEdits {
 public:
  /// Calls `edit(B&)` for each block that matches `pattern`, in all configuration files, and
  /// returns their number; see `Document::for_each`. Requires <tfpp/edit.hpp>. A copied file keeps
  /// its formatting, and its source is not touched.
  ///
  ///     project.for_each<Resource>("aws_*", [](Resource& r) { r.merge("tags", {{"Team", "web"}}); });
  ///
  /// @throws Error like `Document::for_each`, if a copied file does not load, if an override
  ///   file has a matching block, or if `edit` moves one to another file before its turn. Nothing
  ///   is then changed.
  template <class B, class Self, class F, detail::Included = detail::EditHeader>
  std::size_t for_each(this Self&& me, std::string_view pattern, F&& edit) {
    std::size_t count = 0;
    detail::Access::edit_modules(detail::changeable<std::remove_cvref_t<Self>>(me),
                                 [&](detail::EditedModules& modules) {
                                   count = detail::TypedEdit<B, F>{edit}.for_each(modules, pattern);
                                 });
    return count;
  }
};

/// The functions that roots and local modules share. File names are relative to the folder and use
/// `/` on every system. A name that is absolute, contains `..` or is already taken throws `Error`.
///
///     app.file("templates/motd.tftpl", "Hello, ${name}!\n").copy("policies", "src/policies");
class ProjectFolder : public FolderEdits {
 public:
  /// Returns the folder's path within the project, such as `modules/network`.
  [[nodiscard]] const std::string& path() const noexcept TFPP_LIFETIMEBOUND {
    return builder_.path();
  }

  /// Adds blocks, documents and ranges of them to `main.tf.json`, and fails like `Document::add`.
  ///
  ///     network.add(vpc, Output("vpc_id").value(vpc.attr("id")));
  template <class Self, class... Blocks>
  Self add(this Self&& me, Blocks&&... blocks) {
    detail::changeable<ProjectFolder>(me).changed_document().add(blocks...);
    return me;
  }

  /// Adds a comment at the top of `main.tf.json`, as in `root.comment("Generated.")`.
  template <class Self>
  Self comment(this Self&& me, std::string_view text) {
    detail::changeable<ProjectFolder>(me).changed_document().comment(text);
    return me;
  }

  /// Returns a document of the folder, and creates it if necessary. The name selects its kind and
  /// its syntax. The reference is valid as long as this object.
  ///
  ///     network.document("outputs.tf").add(Output("vpc_id").value(vpc.attr("id")));
  ///
  /// @throws Error if Terraform would not read a file with this name.
  Document& document(std::string_view name = "main.tf.json") TFPP_LIFETIMEBOUND {
    return builder_.document(name);
  }
  /// Returns the document `name` of a constant folder.
  /// @throws Error if the folder has no such document.
  [[nodiscard]] const Document& document(std::string_view name = "main.tf.json") const
      TFPP_LIFETIMEBOUND {
    return builder_.existing_document(name);
  }

  /// Adds a `document` of any kind as the file `name`.
  ///
  ///     network.file("tests/smoke.tftest.json", tests);
  ///
  /// @throws Error if Terraform would not read this kind of document under that name.
  template <class Self, detail::Given<Document> D>
  Self file(this Self&& me, std::string_view name, D&& document) {
    detail::changeable<ProjectFolder>(me).builder_.insert(name, document);
    detail::mark_given(std::forward<D>(document), {});
    return me;
  }

  /// Adds a file with the bytes of `text`: `app.file("templates/motd.tftpl", "Hello, ${name}!\n")`.
  template <class Self>
  Self file(this Self&& me, std::string_view name, std::string_view text) {
    detail::changeable<ProjectFolder>(me).builder_.add_file(name, text);
    return me;
  }

  /// Reads a file or a directory tree now, and adds a copy. Executable files remain executable, and
  /// private files private. In a tree, links are followed, and the data of tools, such as `.git`
  /// and `.terraform`, is skipped. So are states, which `check` reports as `uncopied-state`.
  ///
  ///     app.copy("policies", "src/policies");
  ///
  /// @param name The name of the copy, or `.` for the folder itself.
  /// @throws Error if `source` cannot be read, or is or contains a pipe or device.
  template <class Self>
  Self copy(this Self&& me, std::string_view name, const PathText& source) {
    detail::changeable<ProjectFolder>(me).builder_.copy(name, source, 0);
    return me;
  }

  /// Returns the `module` block `name`, whose `source` leads from this folder to a local module.
  /// Set its arguments and add it. The project must also contain the module.
  ///
  ///     app.add(app.call("vpc", network_module).set("cidr", "10.0.0.0/16"));
  ///     // "module": {"vpc": {"source": "../modules/network", "cidr": "10.0.0.0/16"}}
  [[nodiscard]] Module call(std::string_view name, const LocalModule& module,
                            const std::source_location& where = std::source_location::current());

  /// Returns a copy of the `module` block `typed`, whose `source` leads from this folder to a local
  /// module. So one generated class serves roots at any depth.
  ///
  ///     app.add(app.call(network::Module("vpc", {.cidr = "10.0.0.0/16"}), network_module));
  template <std::derived_from<Module> Typed>
  [[nodiscard]] Typed call(Typed typed, const LocalModule& module,
                           const std::source_location& where = std::source_location::current()) {
    link(typed, module, where);
    return typed;
  }

  /// @cond
  TFPP_USAGE("expected file(name, document) or file(name, text)")
  void file(...) const TFPP_REFUSED;
  /// @endcond

 protected:
  ProjectFolder(std::string_view path, const std::source_location& where) : builder_(path, where) {}

  [[nodiscard]] detail::FolderContent& own_content() { return builder_.content(); }

 private:
  friend struct detail::Access;
  friend class Project;
  friend void note_added(ProjectFolder& folder, const detail::Addition& /*addition*/) {
    folder.builder_.mark_added();
  }
  template <std::derived_from<ProjectFolder> Folder>
  friend Folder conform(const Folder& folder, const Schemas& schemas);

  /// Returns everything that has been added to the folder.
  [[nodiscard]] const detail::FolderContent& content() const { return builder_.content(); }
  /// Edits the files of each module; see `detail::Holder`.
  void edit_modules(detail::ModuleEdit edit) { detail::edit_folders({&own_content()}, edit); }
  /// Describes all files; see `detail::Holder`.
  void present(detail::HeldFiles& files) const { detail::present_folder(content(), files); }
  /// See `detail::Holder`.
  const detail::Memo& stamp(detail::Stamp& state) const {
    return detail::stamp_folder(content(), state);
  }

  Document& changed_document() {
    builder_.check_changeable();
    return document();
  }
  void link(Module& block, const LocalModule& module, const std::source_location& where);

  detail::FolderBuilder builder_;
};

/// Returns a copy of the root or local module `folder` that has `schemas`, as for a project.
///
///     const Root checked = conform(root, schemas);
template <std::derived_from<ProjectFolder> Folder>
Folder conform(const Folder& folder, const Schemas& schemas) {
  Folder out = folder;
  detail::conform_folder(out.own_content(), schemas);
  return out;
}

/// A module that is saved once and called by several roots or other modules.
///
///     LocalModule network("modules/network");
///     network.add(cidr, vpc);
///     const auto dns = LocalModule("modules/dns").copy(".", "third_party/dns");
///
/// @see https://developer.hashicorp.com/terraform/language/modules/sources#local-paths
class LocalModule : public ProjectFolder {
 public:
  /// @param path A relative path within the project.
  /// @throws Error if the path is absolute or contains `..`.
  explicit LocalModule(std::string_view path,
                       const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {}
  /// Creates a module with `document` as its `main.tf.json`, and fails like the overload above.
  template <detail::Given<Document> D>
  LocalModule(std::string_view path, D&& document,
              const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {
    file("main.tf.json", std::forward<D>(document));
  }
};

inline Module ProjectFolder::call(std::string_view name, const LocalModule& module,
                                  const std::source_location& where) {
  Module block(name, where);
  link(block, module, where);
  return block;
}

inline void ProjectFolder::link(Module& block, const LocalModule& module,
                                const std::source_location& where) {
  builder_.link(block, detail::Access::content(module), where);
}

/// A root module: a folder in which Terraform runs, with a state of its own.
///
///     Root app("prod/app");
///     app.backend("s3", {{"bucket", "states"}, {"key", "app"}, {"region", "eu-west-1"}});
///     app.add(Resource("aws_subnet", "a").set("vpc_id", app.read(network).attr("vpc_id")));
class Root : public ProjectFolder {
 public:
  /// @param path A relative path within the project, or `.` for the project's own folder.
  /// @throws Error if the path is absolute or contains `..`.
  explicit Root(std::string_view path,
                const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {}

  /// Adds the backend `type`, with its `settings`, to `main.tf.json`. A backend in any other
  /// document of the root works too.
  ///
  ///     app.backend("s3", {{"bucket", "states"}});  // "backend": {"s3": {"bucket": "states"}}
  ///
  /// @throws Error if that file already has a backend.
  template <class Self>
  Self backend(this Self&& me, std::string_view type, std::initializer_list<MemberView> settings,
               const std::source_location& where = std::source_location::current()) {
    detail::changeable<Root>(me).add(Terraform(where).backend(type, settings, where));
    return me;
  }
  template <class Self, detail::GivenBodies X = Body>
  Self backend(this Self&& me, std::string_view type, X&& settings,
               const std::source_location& where = std::source_location::current()) {
    detail::changeable<Root>(me).add(
        Terraform(where).backend(type, std::forward<X>(settings), where));
    return me;
  }

  /// Like the overloads above, but takes typed `settings` from <tfpp/built_in.hpp>.
  ///
  ///     app.backend(built_in::backend::Local().path("app.tfstate"));
  template <class Self, detail::GeneratedFrom<Body> Settings>
  Self backend(this Self&& me, Settings&& settings,
               const std::source_location& where = std::source_location::current()) {
    detail::changeable<Root>(me).add(
        Terraform(where).backend(std::forward<Settings>(settings), where));
    return me;
  }

  /// Says that `terraform init -backend-config`, or a workspace, decides where this root's state
  /// is. Another root with the same backend settings is then a warning, and not an error.
  ///
  ///     app.backend("gcs", {{"bucket", "states"}}).partial_backend();
  template <class Self>
  Self partial_backend(this Self&& me) {
    detail::changeable<Root>(me).note_partial_backend();
    return me;
  }

  /// Adds `terraform.tfvars.json`, which Terraform loads automatically.
  ///
  ///     app.values({{"env", "prod"}});
  ///
  /// @throws Error if the root already has that file.
  template <class Self, detail::Given<VariableValues> D = VariableValues>
  Self values(this Self&& me, D&& values) {
    detail::changeable<Root>(me).file("terraform.tfvars.json", std::forward<D>(values));
    return me;
  }

  /// Adds `tests` as a test file called `name`.
  ///
  ///     app.test("smoke", tests);  // tests/smoke.tftest.json
  ///
  /// @throws Error if the root already has that file.
  template <class Self, detail::Given<TestFile> D = TestFile>
  Self test(this Self&& me, std::string_view name, D&& tests) {
    detail::changeable<Root>(me).file(detail::joined({"tests/", name, file_suffix_of_tests}),
                                      std::forward<D>(tests));
    return me;
  }

  /// Returns the outputs of another root, which must then be applied first. The project writes one
  /// `terraform_remote_state` block for it, from the backend that `other` has in the project,
  /// without its credentials. If that backend is `kubernetes` with `exec`, OpenTofu and Terraform
  /// before 1.10 expect another shape, so name your version in the `target` of the save.
  ///
  ///     app.read(network).attr("vpc_id")  // data.terraform_remote_state.network.outputs.vpc_id
  ///
  /// @see https://developer.hashicorp.com/terraform/language/state/remote-state-data
  [[nodiscard]] Expr read(const Root& other,
                          const std::source_location& where = std::source_location::current());

  /// Returns one `output` of another root, and has the project declare it there.
  ///
  ///     app.read(network, Output("vpc_id").value(vpc.attr("id")))
  ///
  /// Saving fails if `other` has a different output of that name.
  [[nodiscard]] Expr read(const Root& other, const Output& output,
                          const std::source_location& where = std::source_location::current());

  /// @cond
  TFPP_USAGE(
      "expected backend(type, settings), or backend(settings) with a class of built_in::backend")
  void backend(...) const TFPP_REFUSED;
  /// @endcond

 private:
  void note_partial_backend();
  static constexpr std::string_view file_suffix_of_tests = detail::file_suffix(FileKind::test);
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/projects/folders.ipp>
#endif
