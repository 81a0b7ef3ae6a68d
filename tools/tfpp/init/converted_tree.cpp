// SPDX-License-Identifier: BSL-1.0
#include "converted_tree.hpp"

#include "source_tree.hpp"
#include "tree_folders.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/check/built_lint.hpp>
#include <tfpp/impl/check/held_files.hpp>
#include <tfpp/impl/files/convert/cpp_names.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>
#include <tfpp/impl/project/states/shared_states.hpp>
#include <tfpp/project.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

namespace fs = std::filesystem;
using tfpp::detail::FileName;
using tfpp::detail::folder_of;
using tfpp::detail::joined;
using tfpp::detail::shell_word;
using tfpp::detail::cpp::string_literal;

class TreeConverter {
 public:
  TreeConverter(SourceTree tree, const SchemaSources& sources)
      : tree_(std::move(tree)), folders_(load_folders(tree_, nullptr)) {
    missed_ = trace_needs(tree_, folders_);
    const bool runs_tofu = fs::path(sources.program).filename() == "tofu";
    const auto needs_tofu = [&](const std::string& path) {
      const FileName name(path);
      return is_module_file(path) && name.suffixes->is_opentofu &&
             (runs_tofu || !tree_.files.contains(joined(
                               {name.stem, tfpp::detail::file_suffix(name.kind, name.syntax)})));
    };
    SchemaSources own = sources;
    if (std::ranges::any_of(tree_.files, needs_tofu)) {
      options_.target = tfpp::Target{tfpp::Product::opentofu};
      out_.parts["target"] = ".target = tfpp::Target{tfpp::Product::opentofu}, ";
      if (own.program == "terraform") own.program = "tofu";
    }
    out_.program = own.program;
    out_.schemas = schemas_of_tree(tree_, folders_, own);
    if (out_.schemas.providers().empty()) return;
    options_.schemas = &out_.schemas;
    // In JSON, only the schemas tell nested blocks from arguments.
    for (auto& [path, folder] : load_folders(tree_, options_.schemas))
      folders_.at(path).versions = std::move(folder.versions);
  }

  [[nodiscard]] ProjectContents run(const fs::path& project) && {
    out_.parts["sources"] = " findings.cpp";
    add_folders();
    out_.parts["first"] = shell_word(project_.roots().front().path());
    add_copies();
    // This throws what the first `build/generate` would.
    project_.save(project / "terraform", {.write = {.target = options_.target, .line_width = 100},
                                          .dry_run = true,
                                          .moves = tfpp::MoveHistory{.version = 1},
                                          .refuse_losses = true});
    add_findings();
    add_omissions();
    return std::move(out_);
  }

 private:
  /// Returns the configuration files of one version of a folder, with paths relative to it.
  [[nodiscard]] std::vector<tfpp::LoadedFile> files_of(const tfpp::LoadedDirectory& module) const {
    std::vector<tfpp::LoadedFile> own;
    for (const tfpp::LoadedFile& file : module.files())
      if (is_module_file(file.path) &&
          tree_.files.contains(tree_.path_of(filesystem_path(file.path))))
        own.emplace_back(file).path = filesystem_path(file.path).filename().string();
    return own;
  }

  template <class Folder>
  [[nodiscard]] Folder loaded_folder(const std::string& path) const {
    Folder folder(path, std::source_location());
    for (const tfpp::LoadedDirectory& module : folders_.at(path).versions)
      for (tfpp::LoadedFile& file : files_of(module))
        if (!folder.content().documents.contains(file.path))
          folder.file(file.path, std::move(file.document));
    return folder;
  }

  void add_folders() {
    std::vector<tfpp::Root> roots;
    std::map<std::string, std::size_t> counts;
    for (const auto& [path, folder] : folders_) {
      if (folder.is_root) roots.push_back(loaded_folder<tfpp::Root>(path));
      ++counts[filesystem_path(path).filename().string()];
    }
    std::vector<tfpp::detail::RootBackend> backends;
    backends.reserve(roots.size());
    for (const tfpp::Root& root : roots) backends.emplace_back(root.content(), std::nullopt);
    // Roots that work today, and name the same state, get their own when they are initialized.
    std::set<std::string> partial;
    const tfpp::detail::SharedStates shared(locations_of(backends, {}));
    for (const tfpp::detail::SharedState& state : shared.found())
      if (state.is_certain)
        partial.insert({state.first->backend().root().path, state.second->backend().root().path});
    for (tfpp::Root& root : roots)
      project_.add(partial.contains(root.path()) ? root.partial_backend() : root);

    tfpp::detail::cpp::NameScope scopes;
    for (const auto& [path, folder] : folders_) {
      if (!folder.is_root) project_.add(loaded_folder<tfpp::LocalModule>(path));
      const std::string name = filesystem_path(path).filename().string();
      // With the suffix, a folder such as `aws` or `local` hides no name that the code uses.
      const std::string scope =
          scopes.claim(tfpp::detail::cpp::snake_case(path == "."         ? "top"
                                                     : counts[name] == 1 ? name
                                                                         : path) +
                       (folder.is_root ? "_root" : "_module"));
      out_.parts["folders"] += joined(
          {"  project.add(", folder.is_root ? "Root(" : "LocalModule(", string_literal(path, true),
           ")", partial.contains(path) ? ".partial_backend()" : "", add_code(path, scope), ");\n"});
    }
    out_.report = joined({"Converted ", counted(roots.size(), "root"), " and ",
                          counted(project_.modules().size(), "local module"), ".\n"});
  }

  static std::string counted(std::size_t count, std::string_view noun) {
    return joined({std::to_string(count), " ", noun, count == 1 ? "" : "s"});
  }

  /// Adds a source file for each file of a folder, and returns the calls that add their documents.
  std::string add_code(const std::string& path, const std::string& scope) {
    std::string calls;
    std::string declarations;
    std::set<std::string> done;
    for (const tfpp::LoadedDirectory& module : folders_.at(path).versions) {
      for (const tfpp::detail::CppFile& file : tfpp::detail::cpp_files(
               files_of(module), {.scope = scope,
                                 .schemas = options_.schemas,
                                 .classes = options_.schemas == nullptr ? "" : "infra"})) {
        if (!done.insert(file.path).second) continue;
        const std::string original = tfpp::detail::path_in(path, file.path);
        // Links to one file share a function, so that one edit still changes them all.
        std::string code = file.code;
        for (std::size_t at = 0; (at = code.find("namespace " + scope, at)) != std::string::npos;)
          code.erase(at, scope.size() + std::string_view("namespace ").size());
        const auto [function, is_new] =
            functions_.try_emplace({canonical(tree_.top / filesystem_path(original)), code},
                                   joined({scope, "::", file.function}));
        calls += joined(
            {"\n    .file(", string_literal(file.path, true), ", ", function->second, "())"});
        if (!is_new) continue;
        declarations += joined({file.type, " ", file.function, "();\n"});
        add_source(original, file.code);
      }
    }
    if (!declarations.empty())
      out_.parts["declarations"] += joined({"namespace ", scope, " {\n", declarations, "}\n\n"});
    return calls;
  }

  void add_source(const std::string& original, const std::string& code) {
    // Build tools stumble over spaces and signs, and some file systems ignore case.
    std::string stem = joined({"src/", FileName(original).stem});
    for (char& c : stem)
      if (!tfpp::detail::text::is_identifier(std::string{'_', c}) && c != '/' && c != '.') c = '_';
    std::string name = stem;
    for (int number = 2; !stems_.insert(tfpp::detail::folded_path(name)).second; ++number)
      name = joined({stem, "_", std::to_string(number)});
    out_.texts[name + ".cpp"] = code;
    out_.parts["sources"] += joined({"\n  ", name, ".cpp"});
  }

  void add_copies() {
    for (const std::string& path : tree_.files) {
      if (is_module_file(path)) continue;
      // Terraform rewrites a lock file, so no save may own it.
      if (fs::path(path).filename() == tfpp::grammar::dependency_lock_file) {
        out_.copies["terraform/" + path] = tree_.top / filesystem_path(path);
        continue;
      }
      out_.copies["files/" + path] = tree_.top / filesystem_path(path);
      out_.parts["copy"] =
          "  // Templates, scripts, variable files and other data.\n"
          "  project.copy(\".\", PROJECT_DIRECTORY \"/files\");\n";
      project_.copy(path, tree_.top / filesystem_path(path));
    }
  }

  /// Returns what the project's checks will find, with and without the installed modules.
  [[nodiscard]] tfpp::Diagnostics findings() const {
    tfpp::Diagnostics found = check(project_, options_);
    const auto has_modules = [&](const tfpp::Root& root) {
      return exists(tree_.top / filesystem_path(root.path()) / ".terraform/modules");
    };
    if (std::ranges::any_of(project_.roots(), has_modules)) {
      tfpp::CheckOptions installed = options_;
      installed.directory = tfpp::PathText(tree_.top);
      found.add(check(project_, installed));
    }
    for (const auto& [path, folder] : folders_) {
      for (const tfpp::LoadedDirectory& module : folder.versions) {
        const std::vector<tfpp::LoadedFile> loaded = files_of(module);
        std::vector<tfpp::ModuleFile> named;
        named.reserve(loaded.size());
        for (const tfpp::LoadedFile& file : loaded)
          named.push_back({tfpp::detail::path_in(path, file.path), &file.document});
        found.add(tfpp::detail::lint_built(named, *module, /*with_loaded=*/true));
      }
    }
    return found;
  }

  /// Returns whether a module works only with provider configurations from a caller.
  static bool needs_caller(const tfpp::Document& module) {
    bool has_aliases = false;
    tfpp::detail::for_each_requirement(
        module, [&](std::string_view, const tfpp::ValueReader& entry) {
          has_aliases = has_aliases || entry["configuration_aliases"];
        });
    return has_aliases;
  }

  void add_findings() {
    std::set<std::string> lines;
    std::set<std::string> invalid;
    for (const auto& [path, folder] : folders_)
      if (folder.is_root && needs_caller(*folder.versions.back())) invalid.insert(path);
    std::string list;
    for (const tfpp::Diagnostic& each : findings()) {
      if (each.violates(tfpp::rules::missing_schema)) {
        out_.parts["disabled"] = ", .disabled = {\"missing-schema\"}";
        continue;
      }
      // The project's findings.cpp spells a line in the same way.
      if (!lines
               .insert(joined({each.range.file, ":", each.address, ":", each.path, ":", each.rule}))
               .second)
        continue;
      list += joined({"  ",
                      tfpp::detail::text::printable(
                          joined({each.range.file, ": ", tfpp::detail::word_of(each.severity), ": ",
                                  each.summary, each.address.empty() ? "" : " in ", each.address,
                                  each.path.empty() ? "" : ", ", each.path})),
                      " [", each.rule, "]\n"});
      std::string folder = each.range.file;
      while (!folders_.contains(folder) && folder != ".") folder = folder_of(folder);
      if (each.severity == tfpp::Severity::error && folders_.contains(folder))
        invalid.insert(folders_.at(folder).roots.begin(), folders_.at(folder).roots.end());
    }
    std::string& known = out_.texts["known_findings.txt"] =
        "# Findings that fail no test, as FILE:BLOCK:ARGUMENT:RULE. Delete a line once it is "
        "fixed.\n";
    for (const std::string& line : lines) known += line + '\n';
    std::string& excused = out_.parts["invalid_roots"];
    for (const std::string& root : invalid)
      excused += joined({excused.empty() ? "" : ",", "\n    ", string_literal(root, true)});
    add_section(
        "The original has these findings. They are in known_findings.txt, and fail no test:", list);
  }

  void add_omissions() {
    add_section("These were not copied:", omissions_of(tree_));
    std::string moves;
    for (const auto& [path, reason] : tree_.left_out) {
      // A link to a folder shows its states a second time.
      if (reason == Omission::state && !path.ends_with(".backup") && !path.ends_with(".info") &&
          is_without_links(tree_.top / filesystem_path(folder_of(path))))
        moves += bring("mv", path);
    }
    std::string copies;
    for (const std::string& path : missed_) copies += bring("cp -p", path);
    std::string forced;
    for (const std::string& path : tree_.forced)
      if (!is_module_file(path))
        forced +=
            joined({"  git add -f ",
                    out_.copies.contains("files/" + path) ? shell_word("files/" + path) + ' ' : "",
                    shell_word("terraform/" + path), "\n"});
    for (const auto& [title, steps] :
         {std::pair("\nThen move the local states. Without them, Terraform would create everything "
                    "again:\n\n",
                    moves),
          std::pair(
              "\nTerraform reads these files, which Git ignores. Copy them in each checkout:\n\n",
              copies),
          std::pair(
              "\nGit tracks these files although a rule ignores them. To commit them, run:\n\n",
              forced)})
      if (!steps.empty()) out_.last_steps += title + steps;
    out_.last_steps += "\nIn each root, `" + shell_word(out_.program) +
                       " init` and `plan` then show no changes.\n";
  }

  static bool is_without_links(const fs::path& folder) {
    return canonical(folder) / "" == (folder / "").lexically_normal();
  }

  /// Returns the command that brings a file into the output, and keeps that file out of Git.
  std::string bring(std::string_view command, const std::string& path) {
    std::string& ignored = out_.parts["ignored"];
    if (path.find(".tfstate") == std::string::npos &&
        !path.ends_with(tfpp::grammar::dependency_lock_file)) {
      ignored += "/terraform/";
      for (const char c : path)
        ignored.append(std::string_view("*?[\\").find(c) == std::string_view::npos ? "" : "\\") +=
            c;
      ignored += command == "mv" ? "*\n" : "\n";
    }
    const std::string folder = folder_of(path);
    const bool is_generated = folder == "." || tree_.has_files_in(folder);
    return joined({"  ",
                   is_generated ? "" : "mkdir -p " + shell_word("terraform/" + folder) + " && ",
                   command, " ", shell_word(tfpp::PathText(tree_.top / filesystem_path(path))), " ",
                   shell_word("terraform/" + path), "\n"});
  }

  void add_section(std::string_view title, const std::string& lines) {
    if (!lines.empty()) out_.report += joined({"\n", title, "\n\n", lines});
  }

  SourceTree tree_;
  TreeFolders folders_;
  std::set<std::string> missed_{};
  ProjectContents out_{};
  /// The project that the new program builds, and how it checks it.
  tfpp::Project project_{};
  tfpp::CheckOptions options_{.lint = true};
  /// The C++ function for each original file and its code.
  std::map<std::pair<fs::path, std::string>, std::string> functions_{};
  std::set<std::string> stems_{};
};

}  // namespace

ProjectContents convert_tree(const std::string& directory, const std::filesystem::path& project,
                             const SchemaSources& sources) {
  return TreeConverter(read_source_tree(directory, project), sources).run(project);
}

}  // namespace tfpp_command
