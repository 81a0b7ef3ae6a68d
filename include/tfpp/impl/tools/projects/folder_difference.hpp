// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diff.hpp>
#include <tfpp/impl/compare/secret_changes.hpp>
#include <tfpp/impl/tools/projects/assembly.hpp>
#include <tfpp/impl/tools/projects/staging.hpp>

#include <map>
#include <string>

namespace tfpp::detail {

/// One side of a `diff` of two roots or local modules.
struct ComparedFolder {
  /// @throws Error if the folder does not load.
  explicit ComparedFolder(const FolderContent& folder) : assembly(folder) {
    Staging staging(assembly, {});
    const LoadedDirectory loaded = staging.load_folder(folder.path);
    if (!loaded)
      throw Error(joined({"cannot compare ", folder.path, ", which has errors:\n",
                          staging.located(loaded.diagnostics()).text()}));
    configuration = loaded.partial();
    for (const auto& [path, file] : staging.files())
      others[path.substr(path_in(folder.path, "").size())] = file.text.str();
    for (const std::string& name : configuration_names(folder, {})) others.erase(name);
  }

  Assembly assembly;
  Document configuration{};
  /// The texts of the files that are no part of `configuration`, by name.
  std::map<std::string, std::string> others{};
};

/// Returns the changes between two folders. What either configuration calls sensitive is hidden in
/// the variable files too.
inline ReportedChanges changes_between(const ComparedFolder& before, const ComparedFolder& after,
                                       DiffOptions options) {
  options.schemas = before.assembly.schemas_for(after.assembly.schemas_for(options.schemas.get()));
  SecretIndex index;
  // The configuration may have a copy of a secret in these files.
  for (const ComparedFolder* const side : {&before, &after})
    for (const auto& [name, text] : side->others)
      if (holds_values(file_kind(name)))
        index.add_unshown(load(text, {.name = name}).partial(), {});
  const auto compare = [&](const Document& a, const Document& b, bool with_comments) {
    index.forget_shown();
    index.add(a);
    index.add(b);
    return screened_changes({{{&a, &b}}}, {.with_comments = with_comments}, index);
  };
  ReportedChanges all = with_conformed(before.configuration, after.configuration, options, compare);
  const auto add = [&](const Change& change) {
    all.changes.push_back(change);
    all.report.push_back({.text = report_lines({report_on({change})})});
  };
  for (const auto& [name, text] : before.others) {
    const std::string address = "file " + name;
    const auto next = after.others.find(name);
    if (next == after.others.end()) add({ChangeKind::removed, address});
    if (next == after.others.end() || next->second == text) continue;
    const Loaded a = load(text, {.name = name});
    const Loaded b = load(next->second, {.name = name});
    if (FileName(name).suffixes == nullptr || !a || !b) {
      add({ChangeKind::changed, address, {}, "(contents)", "(other contents)"});
      continue;
    }
    const ReportedChanges own = compare(a.partial(), b.partial(), options.comments);
    add_file_report(all.report, name, own.report);
    for (const Change& one : own.changes) {
      const char* const dot = one.address.empty() || one.path.empty() ? "" : ".";
      all.changes.push_back(
          {one.kind, address, joined({one.address, dot, one.path}), one.before, one.after});
    }
  }
  for (const auto& [name, text] : after.others)
    if (!before.others.contains(name)) add({ChangeKind::added, "file " + name});
  return all;
}

}  // namespace tfpp::detail
