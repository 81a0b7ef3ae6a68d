// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/language/credentials/secret_lines.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/copied_files.hpp>
#include <tfpp/impl/tools/projects/save/folder_secrets.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Describes how a save changes the files of a folder, without their secrets.
class FileDifferences {
 public:
  /// @param prefix The folder, with a final `/`.
  /// @param files All that the save writes.
  FileDifferences(std::string prefix, const FileContents& files, const Schemas* schemas)
      : prefix_(std::move(prefix)), secrets_(schemas) {
    for (const auto& [path, content] : files)
      if (!may_declare(path)) secrets_.add_data(prefix_ + path, content.text.str());
    for (const auto& [path, content] : files)
      if (may_declare(path))
        secrets_.add_file(prefix_ + path, load(content.text.str(), {.name = path}).partial());
    for_each_file_below(prefix_, [&](const std::string& path) {
      if (may_declare(path)) secrets_.add_file(prefix_ + path, load_file(prefix_ + path).partial());
    });
  }

  /// Adds the secrets in a version of a changed file, so that no other file shows a copy. Call it
  /// before the first comparison.
  void add_version(const std::string& path, const std::string& text) {
    if (FileName(path).suffixes == nullptr) return secrets_.add_text(text);
    if (!may_declare(path)) secrets_.add_file(prefix_ + path, load(text, {.name = path}).partial());
  }

  /// Compares by meaning if Terraform reads the file, and otherwise by line.
  std::string of(const std::string& path, const std::string& before, const std::string& after) {
    const bool is_read = FileName(path).suffixes != nullptr;
    // A backup such as `main.tf.bak` has the same secrets, but tfpp does not load it.
    const bool is_backup = !is_read && !path.ends_with(".map") && path.contains(".tf.");
    if (is_backup || is_state_text(before) || is_state_text(after))
      return std::string(lines_not_shown);
    if (!is_read) return by_line(before, after);
    const Loaded old_file = load(before, {.name = path});
    const Loaded new_file = load(after, {.name = path});
    for (const std::string* const version : {&before, &after}) {
      if (file_syntax(path) == Syntax::json && version->starts_with(text::byte_order_mark))
        return "it starts with a byte order mark; save the file as UTF-8 without one\n";
    }
    if (!old_file || !new_file) return std::string(lines_not_shown);
    const Report report = secrets_.report(prefix_ + path, old_file.partial(), new_file.partial(),
                                          /*with_comments=*/true);
    if (!report.empty()) return report_lines(report);
    return secrets_.may_show(prefix_ + path, new_file) ? by_line(before, after)
                                                       : std::string(lines_not_shown);
  }

  /// Compares some configuration files of one folder together.
  /// @param path That of any of them.
  Report of(const std::string& path, const ComparedFiles& files) {
    return secrets_.report(prefix_ + path, files, /*with_comments=*/true);
  }

 private:
  static bool may_declare(const std::string& path) {
    return FileName(path).is_configuration() || file_kind(path) == FileKind::test;
  }

  std::string by_line(const std::string& before, const std::string& after) {
    const text::LineDiff lines(before, after);
    std::string out;
    const auto add = [&](std::string_view sign, const text::Lines& all, const SecretLines& secret,
                         text::LineRange range) {
      for (std::size_t at = range.begin; at < range.end; ++at) {
        const bool is_shown = !secret.has(at) && secrets_.may_show(all[at]);
        out += joined({sign, is_shown ? text::without_newline(all[at]) : hidden_text, "\n"});
      }
    };
    const SecretLines old_secrets(before);
    const SecretLines new_secrets(after);
    for (const auto& [removed, added] : lines.changes()) {
      add("- ", lines.before(), old_secrets, removed);
      add("+ ", lines.after(), new_secrets, added);
    }
    return out;
  }

  std::string prefix_;
  FolderSecrets secrets_;
};

}  // namespace tfpp::detail
