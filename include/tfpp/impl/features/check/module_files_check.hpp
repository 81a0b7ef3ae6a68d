// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/impl/features/check/built_document.hpp>
#include <tfpp/impl/features/check/built_lint.hpp>
#include <tfpp/impl/features/check/built_mistakes.hpp>
#include <tfpp/impl/features/check/directory_check.hpp>
#include <tfpp/impl/load/loss.hpp>

#include <algorithm>
#include <cstddef>
#include <list>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks documents as the files of one module.
class ModuleFilesCheck {
 public:
  ModuleFilesCheck(const ModuleFiles& files, CheckOptions options)
      : files_(files.files()), options_(std::move(options)) {
    for (std::size_t i = 0; i < files_.size(); ++i) {
      ModuleFile& file = files_[i];
      if (file.document == nullptr) throw Error("check: one of the module's documents is null");
      // A custom rule may change the original.
      if (!options_.rules.empty()) file.document = &copies_.emplace_back(*file.document);
      const Source& source = DocumentAccess::source(*file.document);
      if (file.name.empty()) file.name = source.name;
      if (file.name.empty())
        file.name =
            joined({std::to_string(i + 1), file_suffix(file.document->kind(), source.syntax)});
      if (!options_.target) options_.target = source.target;
      if (options_.schemas == nullptr) options_.schemas = supplied_schemas(*file.document);
    }
    // Terraform reads files in name order.
    std::ranges::sort(files_, {}, &ModuleFile::name);
    for (std::size_t i = 1; i < files_.size(); ++i) {
      if (files_[i].name == files_[i - 1].name)
        fail({"check: two files of the module are named ", files_[i].name});
    }
  }

  [[nodiscard]] Diagnostics run() const {
    std::vector<ModuleText> texts;
    Diagnostics unwritable;
    for (const ModuleFile& file : files_) {
      try {
        // `override_file` lets an incomplete block through, so that the rules report its line.
        texts.push_back(
            {file.name, file.document->kind(),
             text_to_check(*file.document,
                           {.target = options_.target,
                            .override_file = DocumentAccess::source(*file.document).is_loaded},
                           file_syntax(file.name))});
      } catch (const Error& error) {
        const std::string& text = DocumentAccess::source(*file.document).text;
        if (text.empty()) {
          unwritable.add(not_writable(error, file.name));
        } else {
          // The document was loaded with syntax errors, so check the original text.
          texts.push_back({file.name, file.document->kind(), text});
        }
      }
    }
    // Stop here, because the other files may refer to declarations in an unwritable file.
    if (!unwritable.empty()) return unwritable;
    const LoadedDirectory module =
        load_module(options_.directory, std::move(texts), {.target = options_.target});
    for (std::size_t i = 0; i < files_.size(); ++i) {
      const std::string& loss = DocumentAccess::loss(*files_[i].document);
      if (!loss.empty() && DocumentAccess::loss(module.files()[i].document).empty())
        return loss_diagnostics(loss);
    }
    LoadedFolders called;
    Diagnostics found = with_lines(check_directory(module, options_, called), module);
    if (options_.lint) found.add(enabled(lint_built(files_, module.partial()), options_));
    return with_mistakes(std::move(found), enabled(mistakes_in(files_), options_), files_);
  }

 private:
  /// Adds the C++ line for each block that this program built.
  [[nodiscard]] Diagnostics with_lines(const Diagnostics& found,
                                       const LoadedDirectory& module) const {
    if (found.empty() && found.notes().empty()) return found;
    std::vector<BuiltLines> lines;
    for (std::size_t i = 0; i < files_.size(); ++i)
      lines.emplace_back(*files_[i].document, module.files()[i].document);
    Diagnostics out;
    for (Diagnostic& diagnostic : found.with_notes()) {
      for (std::size_t i = 0; i < files_.size(); ++i) {
        if (diagnostic.range.file == files_[i].name) lines[i].add_to(diagnostic);
      }
      out.add(std::move(diagnostic));
    }
    return out;
  }

  /// Sorted by name.
  std::vector<ModuleFile> files_;
  CheckOptions options_;
  std::list<Document> copies_{};
};

}  // namespace tfpp::detail
