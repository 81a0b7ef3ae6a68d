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
template <class Derived>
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
  template <class B, class F, detail::Included = detail::EditHeader>
  std::size_t for_each(std::string_view pattern, F&& edit) {
    std::size_t count = 0;
    detail::Access::edit_modules(static_cast<Derived&>(*this), [&](detail::EditedModules& modules) {
      count = detail::TypedEdit<B, F>{edit}.for_each(modules, pattern);
    });
    return count;
  }
};

/// The functions that roots and local modules share. File names are relative to the folder and use
/// `/` on every system. A name that is absolute, contains `..` or is already taken throws `Error`.
///
///     app.file("templates/motd.tftpl", "Hello, ${name}!\n").copy("policies", "src/policies");
template <class Derived>
class ProjectFolder : public FolderEdits<Derived> {
 public:
  /// Returns the folder's path within the project, such as `modules/network`.
  [[nodiscard]] const std::string& path() const noexcept TFPP_LIFETIMEBOUND {
    return builder_.path();
  }

  /// Adds blocks, documents and ranges of them to `main.tf.json`, and fails like `Document::add`.
  ///
  ///     network.add(vpc, Output("vpc_id").value(vpc.attr("id")));
  template <class... Blocks>
  Derived& add(Blocks&&... blocks) & TFPP_LIFETIMEBOUND {
    builder_.check_changeable();
    document().add(blocks...);
    return self();
  }

  /// Adds a comment at the top of `main.tf.json`, as in `root.comment("Generated.")`.
  Derived& comment(std::string_view text) & TFPP_LIFETIMEBOUND {
    builder_.check_changeable();
    document().comment(text);
    return self();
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
  Derived& file(std::string_view name, const Document& document) & TFPP_LIFETIMEBOUND {
    builder_.insert(name, document);
    return self();
  }

  /// Adds a file with the bytes of `text`: `app.file("templates/motd.tftpl", "Hello, ${name}!\n")`.
  Derived& file(std::string_view name, std::string_view text) & TFPP_LIFETIMEBOUND {
    builder_.add_file(name, text);
    return self();
  }

  /// Reads a file or a directory tree now, and adds a copy. Executable files remain executable, and
  /// private files private. In a tree, links are followed, and the data of tools, such as `.git`
  /// and `.terraform`, is skipped. So are states, which `check` reports as `uncopied-state`.
  ///
  ///     app.copy("policies", "src/policies");
  ///
  /// @param name The name of the copy, or `.` for the folder itself.
  /// @throws Error if `source` cannot be read, or is or contains a pipe or device.
  Derived& copy(std::string_view name, const PathText& source) & TFPP_LIFETIMEBOUND {
    builder_.copy(name, source, 0);
    return self();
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
  // Generated by scripts/generate/twins.py from the setters above. Do not edit.
  // clang-format off
  template <class... Blocks>
  TFPP_BY_VALUE Derived add(Blocks&&... blocks) &&
    { return static_cast<Derived&&>(this->add(static_cast<Blocks&&>(blocks)...)); }
  TFPP_USAGE("expected add(blocks...), on an object that is not const")
  Derived& add(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived comment(std::string_view text) &&
    { return static_cast<Derived&&>(this->comment(text)); }
  TFPP_USAGE("expected comment(string_view text), on an object that is not const")
  Derived& comment(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived file(std::string_view name, const Document& document) &&
    { return static_cast<Derived&&>(this->file(name, document)); }
  template <detail::MarkableAs<Document> Given>
  Derived& file(std::string_view name, Given& document) &
    { return detail::with_marked(this->file(name, static_cast<const Given&>(document)), document,
      "file"); }
  template <detail::MarkableAs<Document> Given>
  TFPP_BY_VALUE Derived file(std::string_view name, Given& document) &&
    { return static_cast<Derived&&>(this->file(name, document)); }
  TFPP_BY_VALUE Derived file(std::string_view name, std::string_view text) &&
    { return static_cast<Derived&&>(this->file(name, text)); }
  TFPP_USAGE("expected file(string_view name, Document document) or file(string_view name, "
             "string_view text), on an object that is not const")
  Derived& file(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Derived copy(std::string_view name, const PathText& source) &&
    { return static_cast<Derived&&>(this->copy(name, source)); }
  TFPP_USAGE("expected copy(string_view name, PathText source), on an object that is not const")
  Derived& copy(...) const TFPP_REFUSED;
  // clang-format on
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
  template <class Folder>
  friend Folder conform(const ProjectFolder<Folder>& folder, const Schemas& schemas);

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

  Derived& self() noexcept TFPP_LIFETIMEBOUND { return static_cast<Derived&>(*this); }
  void link(Module& block, const LocalModule& module, const std::source_location& where);

  detail::FolderBuilder builder_;
};

/// Returns a copy of the root or local module `folder` that has `schemas`, as for a project.
///
///     const Root checked = conform(root, schemas);
template <class Folder>
Folder conform(const ProjectFolder<Folder>& folder, const Schemas& schemas) {
  Folder out = static_cast<const Folder&>(folder);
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
class LocalModule : public ProjectFolder<LocalModule> {
 public:
  /// @param path A relative path within the project.
  /// @throws Error if the path is absolute or contains `..`.
  explicit LocalModule(std::string_view path,
                       const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {}
  /// Creates a module with `document` as its `main.tf.json`, and fails like the overload above.
  LocalModule(std::string_view path, const Document& document,
              const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {
    file("main.tf.json", document);
  }
  /// @cond
  template <detail::MarkableAs<Document> Given>
  LocalModule(std::string_view path, Given& document,
              const std::source_location& where = std::source_location::current())
      : ProjectFolder(path, where) {
    file("main.tf.json", document);
  }
  /// @endcond
};

template <class Derived>
Module ProjectFolder<Derived>::call(std::string_view name, const LocalModule& module,
                                    const std::source_location& where) {
  Module block(name, where);
  link(block, module, where);
  return block;
}

template <class Derived>
void ProjectFolder<Derived>::link(Module& block, const LocalModule& module,
                                  const std::source_location& where) {
  builder_.link(block, detail::Access::content(module), where);
}

/// A root module: a folder in which Terraform runs, with a state of its own.
///
///     Root app("prod/app");
///     app.backend("s3", {{"bucket", "states"}, {"key", "app"}, {"region", "eu-west-1"}});
///     app.add(Resource("aws_subnet", "a").set("vpc_id", app.read(network).attr("vpc_id")));
class Root : public ProjectFolder<Root> {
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
  Root& backend(
      std::string_view type, std::initializer_list<MemberView> settings,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return add(Terraform(where).backend(type, settings, where));
  }
  Root& backend(
      std::string_view type, const Body& settings,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return add(Terraform(where).backend(type, settings, where));
  }
  template <detail::BodySource X>
  Root& backend(
      std::string_view type, const X& settings,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return add(Terraform(where).backend(type, settings, where));
  }

  /// Like the overloads above, but takes typed `settings` from <tfpp/built_in.hpp>.
  ///
  ///     app.backend(built_in::backend::Local().path("app.tfstate"));
  template <detail::GeneratedFrom<Body> Settings>
  Root& backend(
      const Settings& settings,
      const std::source_location& where = std::source_location::current()) & TFPP_LIFETIMEBOUND {
    return add(Terraform(where).backend(settings, where));
  }

  /// Says that `terraform init -backend-config`, or a workspace, decides where this root's state
  /// is. Another root with the same backend settings is then a warning, and not an error.
  ///
  ///     app.backend("gcs", {{"bucket", "states"}}).partial_backend();
  Root& partial_backend() & TFPP_LIFETIMEBOUND;

  /// Adds `terraform.tfvars.json`, which Terraform loads automatically.
  ///
  ///     app.values({{"env", "prod"}});
  ///
  /// @throws Error if the root already has that file.
  Root& values(const VariableValues& values) & TFPP_LIFETIMEBOUND {
    return file("terraform.tfvars.json", values);
  }

  /// Adds `tests` as a test file called `name`.
  ///
  ///     app.test("smoke", tests);  // tests/smoke.tftest.json
  ///
  /// @throws Error if the root already has that file.
  Root& test(std::string_view name, const TestFile& tests) & TFPP_LIFETIMEBOUND;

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
  // Generated by scripts/generate/twins.py from the setters above. Do not edit.
  // clang-format off
  TFPP_BY_VALUE Root backend(std::string_view type, std::initializer_list<MemberView> settings,
      TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(type, settings, where)); }
  TFPP_BY_VALUE Root backend(std::string_view type, const Body& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(type, settings, where)); }
  template <detail::MarkableAs<Body> Given>
  Root& backend(std::string_view type, Given& settings, TFPP_WHERE) &
    { return detail::with_marked(this->backend(type, static_cast<const Given&>(settings), where),
      settings, "backend", where); }
  template <detail::MarkableAs<Body> Given>
  TFPP_BY_VALUE Root backend(std::string_view type, Given& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(type, settings, where)); }
  template <detail::BodySource X>
  TFPP_BY_VALUE Root backend(std::string_view type, const X& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(type, settings, where)); }
  template <detail::Markable X> requires(detail::BodySource<X>)
  Root& backend(std::string_view type, X& settings, TFPP_WHERE) &
    { return detail::with_marked(this->backend(type, static_cast<const X&>(settings), where),
      settings, "backend", where); }
  template <detail::Markable X> requires(detail::BodySource<X>)
  TFPP_BY_VALUE Root backend(std::string_view type, X& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(type, settings, where)); }
  template <detail::GeneratedFrom<Body> Settings>
  TFPP_BY_VALUE Root backend(const Settings& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(settings, where)); }
  template <detail::Markable Settings> requires(detail::GeneratedFrom<Settings, Body>)
  Root& backend(Settings& settings, TFPP_WHERE) &
    { return detail::with_marked(this->backend(static_cast<const Settings&>(settings), where),
      settings, "backend", where); }
  template <detail::Markable Settings> requires(detail::GeneratedFrom<Settings, Body>)
  TFPP_BY_VALUE Root backend(Settings& settings, TFPP_WHERE) &&
    { return static_cast<Root&&>(this->backend(settings, where)); }
  TFPP_USAGE("expected backend(string_view type, {settings}) or backend(string_view type, Body "
             "settings) or backend(string_view type, settings) or backend(settings), on an "
             "object that is not const")
  Root& backend(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Root partial_backend() && { return static_cast<Root&&>(this->partial_backend()); }
  TFPP_USAGE("expected partial_backend(), on an object that is not const")
  Root& partial_backend(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Root values(const VariableValues& values) &&
    { return static_cast<Root&&>(this->values(values)); }
  template <detail::MarkableAs<VariableValues> Given>
  Root& values(Given& values) &
    { return detail::with_marked(this->values(static_cast<const Given&>(values)), values, "values");
      }
  template <detail::MarkableAs<VariableValues> Given>
  TFPP_BY_VALUE Root values(Given& values) &&
    { return static_cast<Root&&>(this->values(values)); }
  TFPP_USAGE("expected values(VariableValues values), on an object that is not const")
  Root& values(...) const TFPP_REFUSED;
  TFPP_BY_VALUE Root test(std::string_view name, const TestFile& tests) &&
    { return static_cast<Root&&>(this->test(name, tests)); }
  template <detail::MarkableAs<TestFile> Given>
  Root& test(std::string_view name, Given& tests) &
    { return detail::with_marked(this->test(name, static_cast<const Given&>(tests)), tests, "test");
      }
  template <detail::MarkableAs<TestFile> Given>
  TFPP_BY_VALUE Root test(std::string_view name, Given& tests) &&
    { return static_cast<Root&&>(this->test(name, tests)); }
  TFPP_USAGE("expected test(string_view name, TestFile tests), on an object that is not const")
  Root& test(...) const TFPP_REFUSED;
  // clang-format on
  /// @endcond

 private:
  static constexpr std::string_view file_suffix_of_tests = detail::file_suffix(FileKind::test);
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/project/folders.ipp>
#endif
