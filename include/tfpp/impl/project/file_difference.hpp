// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/base/text/line_diff.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>
#include <tfpp/impl/meaning/compare/secret_changes.hpp>
#include <tfpp/impl/project/assembly.hpp>
#include <tfpp/impl/project/refactor/root_version.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the secrets that the new files declare, and those that any file in the folder does.
inline SecretNames secret_names_in(const std::string& prefix, const FileContents& files) {
  SecretNames names;
  for (const auto& [path, content] : files)
    if (FileName(path).is_configuration()) names.add(*load(content.text, {.name = path}));
  for (const std::string& path : files_below(prefix))
    if (FileName(path).is_configuration()) names.add(*load_file(prefix + path));
  return names;
}

/// Describes how a file changes: by meaning if Terraform reads it, and otherwise by line.
inline std::string file_difference(const std::string& path, const std::string& before,
                                   const std::string& after, const SecretNames& secrets) {
  if (const FileName name(path); name.suffixes != nullptr) {
    const Loaded old_file = load(before, {.name = path});
    const Loaded new_file = load(after, {.name = path});
    const Difference changes = old_file && new_file ? diff(*old_file, *new_file) : Difference({});
    if (!changes.empty())
      return Difference(secrets.hidden_in({changes.begin(), changes.end()})).text();
    for (const std::string* text : {&before, &after}) {
      if (secrets.are_in(*text) || (name.kind == FileKind::variables && !secrets.empty()) ||
          SecretDefaults(*text, name.syntax == Syntax::native).overlap(0, text->size()))
        return "its lines are not shown, because they may hold a sensitive value\n";
    }
  }
  const text::LineDiff lines(before, after);
  std::string out;
  const auto add = [&](std::string_view sign, std::string_view line) {
    const bool is_secret = secrets.may_be_in_data(line);
    out += joined({sign, is_secret ? hidden_text : text::without_newline(line), "\n"});
  };
  for (const auto& [removed, added] : lines.changes()) {
    for (std::size_t at = removed.begin; at < removed.end; ++at) add("- ", lines.before()[at]);
    for (std::size_t at = added.begin; at < added.end; ++at) add("+ ", lines.after()[at]);
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
