// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_directory.hpp>
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/impl/features/directories/module_assembler.hpp>
#include <tfpp/impl/features/schemas/bound_schemas.hpp>
#include <tfpp/impl/load/attribute_lists.hpp>
#include <tfpp/impl/load/loss.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/load.hpp>

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Loads the files of one module, from a directory or from memory.
class DirectoryLoader {
 public:
  explicit DirectoryLoader(const LoadOptions& options)
      : options_(options), selection_(options.target) {}

  /// Loads the module's files in `directory`, and the test files in its `tests` subdirectory.
  void add_directory(const std::string& directory) {
    const bool has_separator = system::name_offset(directory) == directory.size();
    const std::string prefix = has_separator ? directory : directory + '/';
    std::error_code error;
    for (const SelectedFile& file : selection_.list(directory, error)) add_file(prefix, file);
    if (error) {
      const Finding finding(
          rules::unreadable_folder,
          joined({"The directory ", directory, " cannot be read: ", error.message(), "."}));
      diagnostics_.add(diagnostic_for_path(finding, directory));
    }
    // This directory is optional, so errors are ignored.
    for (const SelectedFile& file : selection_.list(prefix + "tests", error)) {
      if (file_kind(file.name) == FileKind::test) add_file(prefix + "tests/", file);
    }
  }

  void add_text(const std::string& name, FileKind kind, std::string text) {
    add(name, load(std::move(text), {name, kind, options_.target, options_.override_file}));
  }

  /// Loads the files of a directory again, now that the providers of its blocks are known. Each
  /// file keeps its target unless the options have one.
  void add_with_schemas(const LoadedDirectory& directory) {
    schemas_ = std::make_shared<ModuleSchemas>(directory.partial(), options_.schemas.get(),
                                               options_.target);
    for (const Diagnostic& diagnostic : directory.diagnostics()) {
      if (diagnostic.violates(rules::unreadable_file, rules::unreadable_folder) ||
          (diagnostic.violates(rules::ignored_file) && !is_terraform(options_.target)))
        diagnostics_.add(diagnostic);
    }
    // Loading for Terraform has skipped the files of OpenTofu without a warning.
    if (options_.target && !is_terraform(options_.target) &&
        is_terraform(loaded_target(directory))) {
      std::error_code error;
      for (const SelectedFile& file : FileSelection({}).list(directory.path(), error))
        if (file.is_ignored) add_file(directory.path() + '/', file);
    }
    for (const LoadedFile& file : directory.files()) {
      if (file.document.kind() == FileKind::query) schemas_->add_blocks(file.document);
      Source source = DocumentAccess::source(file.document);
      set_schemas(source, schemas_);
      if (options_.target) source.target = options_.target;
      if (source.is_loaded) {
        add(file.path, load_source(std::move(source), file.document.kind(), file.is_override));
      } else {
        files_.push_back(file);
      }
    }
  }

  /// Returns whether all files are in native syntax, which is read in the same way with any
  /// schemas.
  [[nodiscard]] bool is_native() const {
    bool all = true;
    for (const LoadedFile& file : files_)
      all = all && DocumentAccess::source(file.document).syntax == Syntax::native;
    return all;
  }

  /// Combines the files into the module at `path`.
  LoadedDirectory finish(std::string path) && { return result(std::move(path), assembled()); }

  /// Combines files that are loaded already.
  static LoadedDirectory combined(std::string path, std::vector<LoadedFile> files) {
    const LoadOptions options;
    DirectoryLoader loader(options);
    loader.files_ = std::move(files);
    return std::move(loader).finish(std::move(path));
  }

  /// Like `finish` followed by `with_schemas`.
  /// @pre `is_native()`
  LoadedDirectory finish_with_schemas(std::string path) && {
    Document module = assembled();
    schemas_ = std::make_shared<ModuleSchemas>(module, options_.schemas.get(), options_.target);
    for (LoadedFile& file : files_) {
      if (file.document.kind() == FileKind::query) schemas_->add_blocks(file.document);
      set_schemas(DocumentAccess::source(file.document), schemas_);
      AttributeLists::mark(file.document, schemas_.get());
    }
    AttributeLists::mark(module, schemas_.get());
    return result(std::move(path), std::move(module));
  }

 private:
  Document assembled() {
    ModuleAssembler assembler(diagnostics_);
    for (const LoadedFile& file : files_) {
      if (file.document.kind() == FileKind::configuration && !file.is_override)
        assembler.add(file.document);
    }
    for (const LoadedFile& file : files_) {
      if (file.document.kind() == FileKind::configuration && file.is_override)
        assembler.apply(file.document);
    }
    diagnostics_.sort();
    return std::move(assembler).take();
  }

  LoadedDirectory result(std::string path, Document module) {
    Source& source = DocumentAccess::source(module);
    for (const Diagnostic& one : diagnostics_) {
      if (one.violates(rules::unreadable_file, rules::unreadable_folder) &&
          system::type_of(path) != system::FileType::missing)
        source.loss = loss_text(one);
      if (one.violates(rules::ignored_file) && source.loss.empty() &&
          FileName(one.range.file).is_configuration())
        source.loss = joined({"the document is incomplete, because ", one.range.file,
                              " was skipped; give load_directory a target, which is OpenTofu to "
                              "read that file, or Terraform to ignore it"});
    }
    source.lacks_file = !has_configuration_file(files_);
    if (schemas_) set_schemas(source, schemas_);
    if (schemas_ && !diagnostics_.empty()) {
      std::map<std::string, std::string_view> texts;
      for (const LoadedFile& file : files_)
        texts[file.path] = DocumentAccess::source(file.document).text;
      diagnostics_ =
          schemas_->screened(diagnostics_, [&](const std::string& file) { return texts[file]; });
    }
    return {std::move(path), std::move(module), std::move(files_), std::move(diagnostics_)};
  }

  void add_file(const std::string& prefix, const SelectedFile& file) {
    const std::string path = prefix + file.name;
    if (file.is_ignored) {
      if (is_terraform(options_.target)) return;
      Finding finding(rules::ignored_file,
                      joined({"The file ", file.name,
                              " was skipped, because only OpenTofu 1.8 and later read it. To read "
                              "it, choose OpenTofu as the target (--target opentofu). To ignore "
                              "it, choose Terraform."}));
      finding.severity = Severity::warning;
      diagnostics_.add(diagnostic_for_path(finding, path));
    } else if (file.is_special) {
      const Finding finding(rules::unreadable_file,
                            joined({"The file ", path,
                                    " cannot be read: it is a pipe, device or socket, and not a "
                                    "regular file. Remove or rename it."}));
      diagnostics_.add(diagnostic_for_path(finding, path));
    } else {
      add(path, load_file(path, {.target = options_.target}));
    }
  }

  void add(const std::string& path, Loaded loaded) {
    diagnostics_.add(loaded.diagnostics());
    files_.push_back({path, is_override_name(path), std::move(loaded).partial()});
  }

  const LoadOptions& options_;
  FileSelection selection_;
  std::shared_ptr<ModuleSchemas> schemas_{};
  std::vector<LoadedFile> files_{};
  Diagnostics diagnostics_{};
};

}  // namespace tfpp::detail
