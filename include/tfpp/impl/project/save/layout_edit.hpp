// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/file_text.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>
#include <tfpp/impl/project/save/moved_file.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/write_hcl.hpp>

#include <optional>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Changes a file of a project so that it holds a document, and keeps the rest of its layout.
class LayoutEdit {
 public:
  struct Result {
    FileText text;
    Loaded loaded;
  };

  LayoutEdit(std::string path, const WriteOptions& options)
      : path_(std::move(path)), options_(options) {
    options_.override_file = options_.override_file || is_override_name(path_);
  }

  /// Returns nothing unless the edited `file` equals the document.
  /// @param fresh The document, written afresh.
  [[nodiscard]] std::optional<Result> run(const FileText& file, const Document& document,
                                          const FileText& fresh) const try {
    const std::string old =
        has_conflict(file.str()) ? side_of_conflict(file.str(), '<') : file.str();
    const bool is_native = file_syntax(path_) == Syntax::native &&
                           DocumentAccess::source(document).syntax == Syntax::native;
    const auto edit = [&](const Document& it) -> std::optional<Result> {
      const FileText edited(rewrite_saved(path_, old, it, options_));
      Loaded result = loaded(edited.str());
      if (!DocumentAccess::loss(*result).empty() || (!result && loaded(fresh.str()))) return {};
      if (!are_equal(*result, it) && !are_equal(*respelled(*result), *respelled(it))) return {};
      return Result{edited, std::move(result)};
    };
    return (is_native ? SchemasOption() : options_.schemas).with(document, edit);
  } catch (const Error&) {
    return {};
  }

 private:
  [[nodiscard]] Loaded loaded(const std::string& text) const {
    return load(
        text, {.name = path_, .target = options_.target, .override_file = options_.override_file});
  }

  /// Gives a list such as `ingress` one spelling, because the file may have either.
  [[nodiscard]] Loaded respelled(const Document& document) const {
    const WriteOptions options{
        .target = options_.target, .override_file = true, .attributes_as_blocks = true};
    return loaded(text_in_syntax(document, options, file_syntax(path_)));
  }

  static bool are_equal(const Document& a, const Document& b) {
    return changes_between(a, b, /*with_comments=*/true).empty();
  }

  std::string path_;
  WriteOptions options_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
