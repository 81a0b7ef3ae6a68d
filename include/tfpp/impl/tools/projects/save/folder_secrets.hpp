// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/compare/secrets/secret_templates.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/manifest.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/projects/real_path.hpp>
#include <tfpp/load.hpp>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Takes the place of a difference by lines.
inline constexpr std::string_view lines_not_shown =
    "its lines are not shown, because they may hold a sensitive value\n";

/// The secrets of some files, of their folders, and of the local and installed modules that they
/// call at any depth. It reads the folders only once there is something to show.
class FolderSecrets {
 public:
  /// What becomes of the values of variables whose declarations are missing.
  enum class UndeclaredInputs : std::uint8_t { hidden, shown };

  /// @param schemas May be null, and must outlive this object.
  explicit FolderSecrets(const Schemas* schemas,
                         UndeclaredInputs undeclared = UndeclaredInputs::hidden)
      : schemas_(schemas), undeclared_(undeclared) {}

  /// Lets the schemas hide more, but never less. They may not fit if nobody has chosen them.
  void keep_guesses() noexcept { keeps_guesses_ = true; }

  /// Adds a file that is about to be written, which may be a template.
  void add_data(const std::string& path, std::string_view text) { templates_.add_file(path, text); }

  /// Adds the passwords in a text whose lines a report may show.
  void add_text(std::string_view text) { index_.all().add_text(text); }

  /// Adds a file that no message shows yet.
  void add_file(const std::string& path, const Document& file) {
    add(path, file, &SecretIndex::add_unshown);
  }

  /// Like `add_file`, for two versions of a file. That is faster.
  void add_versions(const std::string& path, const Document& before, const Document& after) {
    add(path, before, &SecretIndex::add);
    add(path, after, &SecretIndex::add_version);
  }

  /// Adds the module that a file belongs to. Values and tests may be in a folder below it.
  void add_module_of(const std::filesystem::path& file) {
    add_folder(file.parent_path() / ".");
    if (!FileName(PathText(file.filename())).is_configuration())
      add_folder(file.parent_path() / "..");
  }

  void add_folder(const std::filesystem::path& folder) {
    const std::string real = real_folder(folder);
    if (seen_.insert(real).second) pending_.push_back(real + '/');
    add_manifest(real);
  }

  /// Says that the added documents hold all of these files, so that they need not be read again.
  void skip_files(const std::vector<std::string>& files) {
    for (const std::string& file : files) {
      const std::filesystem::path path = filesystem_path(file);
      skipped_files_.insert(
          joined({real_folder(path.parent_path()), "/", PathText(path.filename())}));
    }
  }

  /// Returns the report on two versions of the file at `path`, without their secrets. It is empty
  /// if they are equal.
  Report report(const std::string& path, const Document& before, const Document& after,
                bool with_comments) {
    if (equal_documents(before, after, with_comments)) return {};
    return report(path, {{{&before, &after}}}, with_comments);
  }

  /// Likewise for several files of one folder.
  /// @param path That of any file in the folder.
  Report report(const std::string& path, const ComparedFiles& compared, bool with_comments) {
    index_.forget_shown();
    for (const ComparedFile& file : compared.files) add_versions(path, *file.before, *file.after);
    return screened_changes(compared, {.with_comments = with_comments}, index()).report;
  }

  /// Returns whether a message may show the lines of a Terraform file as they are written.
  bool may_show(const std::string& path, const Loaded& file) {
    index_.forget_shown();
    add(path, file.partial(), &SecretIndex::add);
    return file && index().nodes().nodes.empty() &&
           (file.partial().locals().empty() || !index().all().lacks_local());
  }

  /// Returns whether a message may show a line of any other file, such as a script.
  bool may_show(std::string_view line) {
    const auto is_secret = [&](std::string_view name) {
      return names_secret_in_script(name) || index_.all().has_secret_variable(name);
    };
    return !index().all().has_secret_file() && !mentions_secret(line) &&
           !has_name(line, is_secret) &&
           !index_.all().graph().spreading_texts().has_quoted_copy(line);
  }

  /// Returns whether a report so far may have hidden an input because its declaration is missing.
  [[nodiscard]] bool lacks_declaration() noexcept { return index_.all().lacks_declaration(); }

 private:
  static std::string real_folder(const std::filesystem::path& folder) {
    return PathText(real_path((folder / ".").lexically_normal()));
  }

  /// Adds a file, and the modules that it calls from `path`.
  void add(const std::string& path, const Document& file,
           void (SecretIndex::*enter)(const Document&, const SecretSources&)) {
    std::vector<BlockView> calls = file.blocks(grammar::module_block.name);
    for (const BlockView& run : file.blocks(grammar::run_block.name))
      calls.push_back(run.static_block(grammar::module_block.name));
    for (const BlockView& call : calls) {
      if (const std::string_view source = text_in(call.argument("source")); is_local_source(source))
        add_folder(filesystem_path(path).parent_path() /
                   filesystem_path(local_source_path(source)));
    }
    if (!calls.empty()) add_manifest(real_folder(filesystem_path(path).parent_path()));
    const ModuleSchemas described(
        file, schemas_, {},
        keeps_guesses_ ? ModuleSchemas::Versions::ignored : ModuleSchemas::Versions::enforced);
    const SecretSources sources{templates_.test_for(path),
                                schemas_ == nullptr ? nullptr : &described, keeps_guesses_,
                                [this](std::string_view source, std::string_view name) {
                                  return is_secret_input(source, name);
                                }};
    (index_.*enter)(file, sources);
  }

  void add_manifest(const std::string& root) {
    const std::filesystem::path installed =
        filesystem_path(root) / filesystem_path(ModuleManifest::folder());
    if (!manifests_.contains(root) &&
        system::type_of(PathText(installed)) == system::FileType::directory) {
      manifests_.emplace(root, root);
      installed_.clear();
    }
  }

  /// Returns the secrets of the installed modules with this source, or null if they cannot be read.
  /// They are kept apart, because such modules use common names such as `var.name`.
  std::unique_ptr<FolderSecrets> read_installed(std::string_view source) const {
    auto modules = std::make_unique<FolderSecrets>(schemas_, UndeclaredInputs::shown);
    for (const auto& [root, manifest] : manifests_) {
      if (manifest.is_damaged()) return nullptr;
      for (const std::string& directory : manifest.directories_of(source)) {
        const std::filesystem::path folder = filesystem_path(root) / filesystem_path(directory);
        if (system::type_of(PathText(folder)) != system::FileType::directory) return nullptr;
        modules->add_folder(folder);
      }
    }
    modules->manifests_ = manifests_;
    modules->callers_ = callers_;
    modules->callers_.emplace(source);
    return modules;
  }

  std::optional<bool> is_secret_input(std::string_view source, std::string_view name) {
    if (manifests_.empty() || source.empty() || is_local_source(source) ||
        callers_.contains(source))
      return false;
    const auto [modules, is_new] = installed_.try_emplace(std::string(source));
    if (is_new) modules->second = read_installed(source);
    if (modules->second != nullptr) return modules->second->index().all().has_secret_variable(name);
    return undeclared_ == UndeclaredInputs::hidden ? std::nullopt : std::optional(false);
  }

  /// Reads the folders that have been added.
  SecretIndex& index() {
    while (!pending_.empty()) {
      const std::string folder = std::move(pending_.back());
      pending_.pop_back();
      system::for_each_entry(folder, [&](std::string_view name) {
        const std::string path = joined({folder, name});
        if (FileName(name).is_configuration() && !skipped_files_.contains(path) &&
            system::type_of(path) != system::FileType::other)
          add_file(path, load_file(path).partial());
      });
    }
    if (undeclared_ == UndeclaredInputs::hidden) index_.hide_undeclared_inputs();
    return index_;
  }

  const Schemas* schemas_;
  UndeclaredInputs undeclared_;
  bool keeps_guesses_ = false;
  SecretTemplates templates_{};
  SecretIndex index_{};
  /// By the folder of the root module.
  std::map<std::string, ModuleManifest> manifests_{};
  /// The results of `read_installed`, by source.
  std::map<std::string, std::unique_ptr<FolderSecrets>> installed_{};
  /// For such a result, the sources that lead to it. They may form a cycle.
  std::set<std::string, std::less<>> callers_{};
  std::set<std::string> skipped_files_{};
  std::set<std::string> seen_{};
  std::vector<std::string> pending_{};
};

}  // namespace tfpp::detail
