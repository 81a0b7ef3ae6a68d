// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/impl/base/file_text.hpp>
#include <tfpp/impl/document/write/native_spelling.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/tools/projects/save/moved_file.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/write_hcl.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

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
    const auto edit = [&](const Document& it) -> std::optional<Result> {
      const FileText edited(rewrite_saved(path_, old, it, options_));
      Loaded result = loaded(edited.str());
      if (!DocumentAccess::loss(result.partial()).empty() || (!result && loaded(fresh.str())))
        return {};
      if (!are_equal(result.partial(), it) && !are_alike(result.partial(), it)) return {};
      return Result{edited, std::move(result)};
    };
    if (file_syntax(path_) == Syntax::json) return Access::with(options_.schemas, document, edit);
    return NativeSpelling::with(document, options_.schemas, edit);
  } catch (const Error&) {
    return {};
  }

 private:
  [[nodiscard]] Loaded loaded(const std::string& text) const {
    return load(
        text, {.name = path_, .target = options_.target, .override_file = options_.override_file});
  }

  /// The file may spell a list such as `ingress` either way, and may lack the spaces at the end of
  /// a comment.
  [[nodiscard]] bool are_alike(const Document& a, const Document& b) const {
    const WriteOptions options{
        .target = options_.target, .override_file = true, .attributes_as_blocks = true};
    const std::string first = text_in_syntax(a, options, file_syntax(path_));
    const std::string second = text_in_syntax(b, options, file_syntax(path_));
    // Trimming also changes heredocs, so the values are compared without it.
    return equal_documents(loaded(first).partial(), loaded(second).partial(),
                           /*with_comments=*/false) &&
           are_equal(loaded(without_final_spaces(first)).partial(),
                     loaded(without_final_spaces(second)).partial());
  }

  static std::string without_final_spaces(std::string_view text) {
    std::string out;
    while (!text.empty()) {
      const std::string_view line = take_line(text);
      out.append(line.substr(0, line.find_last_not_of(" \t") + 1)) += '\n';
    }
    return out;
  }

  static bool are_equal(const Document& a, const Document& b) {
    return equal_documents(a, b, /*with_comments=*/true);
  }

  std::string path_;
  WriteOptions options_;
};

}  // namespace tfpp::detail
