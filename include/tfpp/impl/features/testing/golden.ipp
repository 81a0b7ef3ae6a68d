// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/golden.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>
#include <tfpp/impl/compare/secrets/secret_index.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>
#include <tfpp/write_hcl.hpp>

#include <cstddef>
#include <filesystem>
#include <string>
#include <system_error>

namespace tfpp {

namespace detail {

/// Returns true if the environment variable has a value other than "", `0` or `false`.
inline bool is_env_flag_set(const char* variable) {
  const std::string text = system::environment_variable(variable);
  return !text.empty() && text != "0" && text != "false";
}

/// Compares a document's text with a file, and updates the file on request.
class GoldenFile {
 public:
  explicit GoldenFile(const PathText& path) : path_(path) { expected_ = read_file(path_, error_); }

  [[nodiscard]] testing::Verdict compare(const Document& document,
                                         const WriteOptions& options) const {
    const std::string text = text_in_syntax(document, options, file_syntax(path_));
    if (error_ == 0 && text == expected_) return {true, joined({path_, " matches"})};
    std::string message =
        error_ != 0 ? joined({"cannot read ", path_, ": ", system::error_text(error_)})
                    : joined({path_, " differs:\n", difference(document, text, options.schemas)});
    if (!is_env_flag_set(update) || is_env_flag_set("CI")) {
      message += is_env_flag_set(update)
                     ? joined({"\n", update, " is ignored because CI is set"})
                     : joined({"\nset ", update, "=1 in the environment to write the file"});
      return error_ != 0 ? testing::Verdict::cannot_tell(message)
                         : testing::Verdict(false, message);
    }
    std::error_code ignored;  // If this fails, save() reports the error.
    const std::filesystem::path directory = filesystem_path(path_).parent_path();
    if (!directory.empty()) std::filesystem::create_directories(directory, ignored);
    document.save(path_, {.write = options, .override_file = true});
    return {true, joined({path_, " was written"})};
  }

 private:
  static constexpr const char* update = "TFPP_UPDATE_GOLDEN";

  /// Describes the semantic differences, or the first differing line if there are none.
  [[nodiscard]] std::string difference(const Document& document, const std::string& text,
                                       const SchemasOption& schemas) const {
    const Loaded golden = load(expected_, {.name = path_, .override_file = true});
    if (golden) {
      const auto report = [](const Document& before, const Document& after,
                             bool /*with_comments*/) {
        return report_lines(screened_changes(before, after, {.with_locations = true}).report);
      };
      const std::string changes =
          with_conformed(golden.partial(), document, {.schemas = schemas}, report);
      if (!changes.empty()) return std::string(text::without_newline(changes));
    }
    bool has_secret = !golden && mentions_secret(expected_);
    for (const Document* one : {&golden.partial(), &document})
      has_secret = has_secret || Access::with(schemas, *one, [&](const Document& described) {
                     SecretIndex index;
                     index.add(described);
                     return !index.nodes().nodes.empty();
                   });
    return joined({golden ? "the meaning is the same; " : "the file does not load; ",
                   different_line(text, has_secret)});
  }

  [[nodiscard]] std::string different_line(const std::string& text, bool has_secret) const {
    const text::LineDiff lines(expected_, text);
    const std::size_t at = lines.changes().front().removed.begin;
    const std::string start =
        joined({"line ", std::to_string(at + 1), " is the first that differs"});
    if (has_secret) return start + "; it is not shown, because it may hold a sensitive value";
    return joined({start, ":\n  expected ", quoted_line(lines.before(), at), "\n  found    ",
                   quoted_line(lines.after(), at)});
  }

  static std::string quoted_line(const text::Lines& lines, std::size_t at) {
    if (at == lines.size()) return "the end of the text";
    std::string out;
    text::append_quoted(out, text::without_newline(lines[at]));
    return out;
  }

  std::string path_;
  std::string expected_{};
  int error_ = 0;
};

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict matches_golden(const Subject& subject, const PathText& path,
                                   const WriteOptions& options) {
  if (!subject.problem().empty()) return testing::Verdict::cannot_tell(subject.problem());
  const Document* document = &subject.document();
  if (detail::Access::held(subject) != nullptr) {
    const detail::HeldFiles& files = detail::Access::held(subject)->files();
    if (files.documents.size() != 1 || !files.texts.empty() || !files.missing_states.empty()) {
      return testing::Verdict::cannot_tell(
          "cannot tell, because a golden file holds one document and the subject has other files; "
          "compare them all with project.is_current(directory), or pass root.document(name) or "
          "project.documents().at(path)");
    }
    document = &files.documents.begin()->second;
  }
  try {
    return detail::GoldenFile(path).compare(*document, options);
  } catch (const Error& error) {
    return Verdict::cannot_tell(error.what());
  }
}

}  // namespace testing
}  // namespace tfpp
