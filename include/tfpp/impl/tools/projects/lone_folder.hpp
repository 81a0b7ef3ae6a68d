// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/project_check.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Stages and checks a root or a local module outside a project.
class LoneFolder {
 public:
  /// @param folder Must outlive this object.
  /// @param directory The option of that name.
  LoneFolder(const FolderContent& folder, const WriteOptions& options, const std::string& directory)
      : folder_(folder),
        assembly_(with_stand_ins(folder, directory)),
        staging_(assembly_, options) {}
  LoneFolder(const LoneFolder&) = delete;
  LoneFolder& operator=(const LoneFolder&) = delete;

  [[nodiscard]] Diagnostics checked(const CheckOptions& options) {
    Diagnostics out;
    const LoadedDirectory module = staging_.load_folder(folder_.path);
    LoadedFolders called{.saved_root = staging_.saved_root(folder_.path)};
    const Diagnostics found = check_directory(module, assembly_.with_own_schemas(options), called);
    for (Diagnostic& diagnostic : staging_.located(found).with_notes()) {
      if (!misses_called_module(diagnostic, module.partial())) out.add(std::move(diagnostic));
    }
    ProjectRules own;
    own.check_copies(folder_);
    own.check_links(folder_);
    out.add(enabled(own.found(), options));
    ProjectLint lint(assembly_, staging_);
    if (options.lint) lint.check_folder(folder_);
    out.add(enabled(lint.found(), options));
    return with_mistakes_of(assembly_, std::move(out), options);
  }

  [[nodiscard]] const Assembly& assembly() const noexcept { return assembly_; }
  [[nodiscard]] Staging& staging() noexcept { return staging_; }

 private:
  /// Declares the data sources that a project would write, so that references to them are valid.
  static Assembly with_stand_ins(const FolderContent& folder, const std::string& directory) {
    Assembly assembly(folder, directory);
    Document states;
    std::set<std::string_view> done;
    for (const FolderLink& read : folder.reads) {
      if (!done.insert(read.path).second) continue;
      states.add(Data(remote_state_type, remote_state_name(read.path), read.where)
                     .set("backend", "local", read.where));
    }
    if (!states.empty())
      assembly.add_document(path_in(folder.path, remote_state_file), std::move(states));
    return assembly;
  }

  [[nodiscard]] bool misses_called_module(const Diagnostic& diagnostic,
                                          const Document& module) const {
    if (!diagnostic.violates(rules::unreadable_module)) return false;
    const std::string source =
        joined({text_in(module.find(diagnostic.address).argument("source")), "/"});
    return std::ranges::any_of(folder_.calls, [&](const FolderLink& call) {
      return ModuleFolders::written_path_of(folder_.path, source) ==
             ModuleFolders::written_path_of(call.path, "");
    });
  }

  const FolderContent& folder_;
  Assembly assembly_;
  Staging staging_;
};

}  // namespace tfpp::detail
