// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/impl/features/check/built_document.hpp>
#include <tfpp/impl/features/check/built_lint.hpp>
#include <tfpp/impl/features/check/built_mistakes.hpp>
#include <tfpp/impl/features/check/configuration.hpp>
#include <tfpp/impl/features/check/load_errors.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/presentation.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>
#include <tfpp/impl/features/schemas/bound_schemas.hpp>
#include <tfpp/impl/load/loss.hpp>
#include <tfpp/load.hpp>
#include <tfpp/save.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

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
      if (is_result_of_load()) return check_result(with_schemas({document_, {}}));
      return check_text(
          text_to_check(document_, {.target = target_, .override_file = true}, source_.syntax));
    } catch (const Error& error) {
      // The document was loaded with syntax errors, so check the original text.
      if (!source_.text.empty()) return check_text(source_.text);
      Diagnostics out;
      out.add(not_writable(error, {}));
      return out;
    }
  }

 private:
  [[nodiscard]] LoadOptions load_options() const {
    return {.name = source_.name,
            .kind = document_.kind(),
            .target = target_,
            .syntax = source_.syntax};
  }

  /// Applies the built-in provider's schema even if there are no others.
  [[nodiscard]] Loaded with_schemas(Loaded first) const {
    const bool is_described =
        bind_schemas(first.partial(),
                     options_.schemas != nullptr ? options_.schemas : supplied_schemas(document_));
    return apply_schemas(std::move(first), is_described, load_options());
  }

  /// Returns whether loading the document's text without schemas would give just this document, and
  /// no diagnostics.
  [[nodiscard]] bool is_result_of_load() const {
    const LoadRecord* const record = LoadRecord::if_unchanged(document_);
    if (record == nullptr || !has_target_of_load()) return false;
    const LoadRecord::Conditions& load = record->conditions();
    return !load.has_diagnostics && !load.has_schemas &&
           load.is_override == is_override_name(source_.name);
  }

  [[nodiscard]] bool has_target_of_load() const noexcept {
    if (!target_) return true;
    return source_.target && source_.target->product == target_->product &&
           source_.target->version == target_->version;
  }

  [[nodiscard]] Diagnostics check_text(std::string text) {
    const bool is_original = source_.is_loaded && source_.has_errors && text == source_.text;
    const Loaded loaded = with_schemas(load(std::move(text), load_options()));
    // The text has no trace of what an added document has lost.
    if (!is_original && !source_.loss.empty() && DocumentAccess::loss(loaded.partial()).empty())
      return loss_diagnostics(source_.loss);
    return check_result(loaded);
  }

  [[nodiscard]] Diagnostics check_result(const Loaded& loaded) const {
    Diagnostics found = enabled(loaded.diagnostics(), options_);
    const LoadErrors errors(found);
    if (!errors.are_fatal()) {
      const bool is_whole =
          document_.kind() == FileKind::configuration && !errors.may_lack_blocks();
      const CheckedModule module(loaded.partial(), {{&loaded.partial()}}, target_,
                                 options_.directory, is_whole);
      found = downgrade_unread(module, found);
      const CheckOptions options = errors.adapted(options_);
      found.add(
          enabled(errors.elsewhere(ConfigurationCheck(options, module).run({&loaded.partial()})),
                  options_));
    }
    found = with_lines(presented(found, target_), loaded.partial());
    const std::vector<ModuleFile> files{{source_.name, &document_}};
    if (options_.lint) found.add(enabled(lint_built(files, loaded.partial()), options_));
    return without_template_name(
        with_mistakes(std::move(found), enabled(mistakes_in(files), options_), files));
  }

  /// The lines of a rendered document are in no file, so they must not get the template's name.
  [[nodiscard]] Diagnostics without_template_name(Diagnostics found) const {
    const auto is_from_template = [&](const BlockView& block) {
      const char* const file =
          is_rendered(node_of(block)) ? loaded_file_of(node_of(block)) : nullptr;
      return file != nullptr && file == source_.name;
    };
    if (source_.name.empty() || (found.empty() && found.notes().empty()) ||
        std::ranges::none_of(document_.blocks(), is_from_template))
      return found;
    Diagnostics out;
    for (Diagnostic& diagnostic : found.with_notes()) {
      if (diagnostic.related && diagnostic.related->file == source_.name)
        diagnostic.related->file.clear();
      if (diagnostic.range.file == source_.name) {
        diagnostic.range.file.clear();
        diagnostic.detail += joined({diagnostic.detail.empty() ? "" : " ",
                                     "The document was rendered from ", source_.name, "."});
      }
      out.add(std::move(diagnostic));
    }
    return out;
  }

  /// Adds the C++ line for each block that this program built.
  [[nodiscard]] Diagnostics with_lines(Diagnostics found, const Document& loaded) const {
    if (found.empty() && found.notes().empty()) return found;
    std::optional<BuiltLines> lines;
    Diagnostics out;
    for (Diagnostic& diagnostic : found.with_notes()) {
      const bool is_own = diagnostic.range.file == source_.name;
      if (is_own && diagnostic.range.end.offset != 0) {
        if (!lines) lines.emplace(document_, loaded);
        lines->add_to(diagnostic);
      } else if (is_own && !diagnostic.address.empty()) {
        const BlockView block = document_.find(diagnostic.address);
        diagnostic.built_at = range_of_line(block.where());
        diagnostic.built_from = settings_of(node_of(block));
      }
      out.add(std::move(diagnostic));
    }
    return out;
  }

  const Document& document_;
  const CheckOptions& options_;
  const Source& source_;
  std::optional<Target> target_;
};

}  // namespace tfpp::detail
