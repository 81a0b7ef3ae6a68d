// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/check.hpp>
#include <tfpp/check/configuration.hpp>
#include <tfpp/check/module/unread_parts.hpp>
#include <tfpp/places/source_line_finder.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/write.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <source_location>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Decides how much of a module can still be checked after load errors.
class LoadErrors {
 public:
  explicit LoadErrors(const Diagnostics& loaded) {
    for (const Diagnostic& one : loaded) {
      if (one.severity != Severity::error) continue;
      has_any_ = true;
      if (is_fatal(one)) is_fatal_ = true;
      if (one.address.empty()) may_lack_blocks_ = true;
      blocks_.insert(joined({one.range.file, "\n", one.address}));
    }
  }

  /// Returns whether too little was loaded to check anything.
  [[nodiscard]] bool are_fatal() const noexcept { return is_fatal_; }
  /// Returns whether the loader may have skipped entire blocks.
  [[nodiscard]] bool may_lack_blocks() const noexcept { return may_lack_blocks_; }

  /// Disables the `unused-*` rules after load errors, because a skipped part may contain the use.
  [[nodiscard]] CheckOptions adapted(CheckOptions options) const {
    if (has_any_) {
      for (const Rule& rule : {rules::unused_data, rules::unused_local, rules::unused_variable})
        options.disabled.emplace_back(rule.id);
    }
    return options;
  }

  /// Drops the diagnostics for blocks that have load errors.
  [[nodiscard]] Diagnostics elsewhere(Diagnostics found) const {
    if (!has_any_) return found;
    Diagnostics out;
    for (const Diagnostic& one : found) {
      if (!blocks_.contains(joined({one.range.file, "\n", one.address}))) out.add(one);
    }
    return out;
  }

 private:
  static bool is_fatal(const Diagnostic& error) noexcept {
    return error.violates(rules::json_limit, rules::json_syntax, rules::not_a_configuration,
                          rules::root_not_object, rules::too_deep, rules::too_many_problems,
                          rules::unreadable_file, rules::unreadable_folder);
  }

  bool has_any_ = false;
  bool is_fatal_ = false;
  bool may_lack_blocks_ = false;
  /// The blocks that have errors, by file and address.
  std::unordered_set<std::string> blocks_{};
};

/// Returns the diagnostic for a document that cannot be serialized.
inline Diagnostic not_writable(const Error& error, const std::string& file) {
  Diagnostic diagnostic = to_diagnostic({rules::not_writable, error.what()});
  diagnostic.range.file = file;
  return diagnostic;
}

/// Maps diagnostics in the serialized text back to the C++ lines that built the blocks.
class BuiltLines {
 public:
  /// @param loaded the same document, written and loaded again
  BuiltLines(const Document& built, const Document& loaded)
      : lines_(SourceLineFinder(built).lines(loaded)), places_(loaded) {}

  /// Sets `built_at` in a diagnostic for this document.
  void add_to(Diagnostic& diagnostic) const {
    const std::uint32_t entry = places_.entry_at(diagnostic.range.start.offset);
    if (entry != BlockTree::none) diagnostic.built_at = range_of(lines_[entry]);
  }

 private:
  std::vector<std::source_location> lines_;
  DocumentPlaces places_;
};

/// Checks one document.
class DocumentCheck {
 public:
  DocumentCheck(const Document& document, const CheckOptions& options)
      : document_(document),
        options_(options),
        source_(DocumentAccess::source(document)),
        target_(options.target ? options.target : source_.target) {}

  [[nodiscard]] Diagnostics run() {
    try {
      return check_text(to_json(
          document_, {.layout = Layout::as_loaded, .target = target_, .override_file = true}));
    } catch (const Error& error) {
      // The document was loaded from invalid JSON, so check the original text.
      if (!source_.text.empty()) return check_text(source_.text);
      Diagnostics out;
      out.add(not_writable(error, {}));
      return out;
    }
  }

 private:
  [[nodiscard]] LoadOptions load_options() const {
    LoadOptions options;
    options.name = source_.name;
    options.kind = document_.kind();
    options.target = target_;
    return options;
  }

  [[nodiscard]] Diagnostics check_text(std::string text) {
    const Loaded loaded = load(std::move(text), load_options());
    Diagnostics found = enabled(loaded.diagnostics(), options_);
    const LoadErrors errors(found);
    if (!errors.are_fatal()) {
      const bool is_whole =
          document_.kind() == FileKind::configuration && !errors.may_lack_blocks();
      const CheckedModule module(*loaded, {{&*loaded}}, target_, options_.directory, is_whole);
      found = UnreadParts(module).downgrade(found);
      const CheckOptions options = errors.adapted(options_);
      found.add(
          enabled(errors.elsewhere(ConfigurationCheck(options, target_).run(module, {&*loaded})),
                  options_));
    }
    return with_lines(std::move(found), *loaded);
  }

  /// Adds the C++ line for each block that this program built.
  [[nodiscard]] Diagnostics with_lines(Diagnostics found, const Document& loaded) const {
    if (found.empty()) return found;
    const BuiltLines lines(document_, loaded);
    Diagnostics out;
    for (Diagnostic diagnostic : found) {
      if (diagnostic.range.file == source_.name) lines.add_to(diagnostic);
      out.add(std::move(diagnostic));
    }
    return out;
  }

  const Document& document_;
  const CheckOptions& options_;
  const Source& source_;
  std::optional<Target> target_;
};

/// Checks documents as the files of one module.
class ModuleFilesCheck {
 public:
  ModuleFilesCheck(const ModuleFiles& files, CheckOptions options)
      : files_(files.files()), options_(std::move(options)) {
    for (std::size_t i = 0; i < files_.size(); ++i) {
      ModuleFile& file = files_[i];
      if (file.document == nullptr) throw Error("check: one of the module's documents is null");
      const Source& source = DocumentAccess::source(*file.document);
      if (file.name.empty()) file.name = source.name;
      if (file.name.empty())
        file.name = joined({std::to_string(i + 1), file_row(file.document->kind()).ending});
      if (!options_.target) options_.target = source.target;
    }
    // Terraform reads files in name order.
    std::sort(files_.begin(), files_.end(),
              [](const ModuleFile& a, const ModuleFile& b) { return a.name < b.name; });
    for (std::size_t i = 1; i < files_.size(); ++i) {
      if (files_[i].name == files_[i - 1].name)
        throw Error(joined({"check: two files of the module are named ", files_[i].name}));
    }
  }

  [[nodiscard]] Diagnostics run() const {
    std::vector<ModuleText> texts;
    Diagnostics unwritable;
    for (const ModuleFile& file : files_) {
      try {
        texts.push_back(
            {file.name, file.document->kind(),
             to_json(*file.document, {.layout = Layout::as_loaded, .target = options_.target})});
      } catch (const Error& error) {
        const std::string& text = DocumentAccess::source(*file.document).text;
        if (text.empty()) {
          unwritable.add(not_writable(error, file.name));
        } else {
          // The document was loaded from invalid JSON, so check the original text.
          texts.push_back({file.name, file.document->kind(), text});
        }
      }
    }
    // Stop here, because the other files may refer to declarations in an unwritable file.
    if (!unwritable.empty()) return unwritable;
    LoadOptions load;
    load.target = options_.target;
    const LoadedDirectory module = load_module(options_.directory, std::move(texts), load);
    return with_lines(check(module, options_), module);
  }

 private:
  /// Adds the C++ line for each block that this program built.
  [[nodiscard]] Diagnostics with_lines(const Diagnostics& found,
                                       const LoadedDirectory& module) const {
    if (found.empty()) return found;
    std::vector<BuiltLines> lines;
    for (std::size_t i = 0; i < files_.size(); ++i)
      lines.emplace_back(*files_[i].document, module.files()[i].document);
    Diagnostics out;
    for (Diagnostic diagnostic : found) {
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
};

}  // namespace detail

TFPP_INLINE Diagnostics check(const ModuleFiles& files, const CheckOptions& options) {
  return detail::ModuleFilesCheck(files, options).run();
}

TFPP_INLINE Diagnostics check(const Document& document, const CheckOptions& options) {
  detail::check_names(options);
  return detail::DocumentCheck(document, options).run();
}

TFPP_INLINE Diagnostics check(const Loaded& loaded, const CheckOptions& options) {
  detail::check_names(options);
  Diagnostics found = detail::enabled(loaded.diagnostics(), options);
  // Checking the document loads its text again, which reproduces the load errors.
  return detail::LoadErrors(found).are_fatal() ? found : check(*loaded, options);
}

TFPP_INLINE Diagnostics check(const LoadedDirectory& directory, const CheckOptions& options) {
  detail::check_names(options);
  Diagnostics out = detail::enabled(directory.diagnostics(), options);
  const detail::LoadErrors errors(out);
  if (errors.are_fatal()) return out;
  std::vector<const Document*> documents;
  for (const LoadedFile& file : directory.files()) documents.push_back(&file.document);
  const detail::CheckedModule module =
      detail::checked_module(directory, options.target, !errors.may_lack_blocks());
  out = detail::UnreadParts(module).downgrade(out);
  const CheckOptions adapted = errors.adapted(options);
  out.add(detail::enabled(
      detail::LoadErrors(out).elsewhere(
          detail::ConfigurationCheck(adapted, options.target).run(module, std::move(documents))),
      options));
  return out;
}

}  // namespace v1
}  // namespace tfpp
