// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/edit/override.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/write.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Combines the files of a project, root or local module as Terraform would.
namespace tfpp::detail {

inline HeldSubject::HeldSubject(FunctionRef<void(HeldFiles&)> present) {
  try {
    present(files_);
  } catch (const Error& error) {
    problem_ = joined({"cannot tell, because ", error.what()});
    return;
  }
  for (const auto& [path, document] : files_.documents) {
    if (DocumentAccess::loss(document).empty()) continue;
    problem_ = joined({path, ": ", DocumentAccess::loss(document)});
    return;
  }
  for (const auto& entry : files_.documents) note_file(entry.first);
  for (const auto& entry : files_.texts) note_file(entry.first);
  for (const std::string& path : files_.folders) reach(path);
  // The list grows while it is read.
  for (std::size_t done = 0; done < reached_.size();) follow_calls(reached_[done++]->directory);
  for (const std::string& path : files_.folders) {
    const Folder* const folder = find(path);
    if (folder != nullptr && problem_.empty() && !folder->problem.empty())
      problem_ = joined({"cannot tell, because ", folder->problem});
  }
  for (const auto& entry : names_) {
    if (!folders_.contains(entry.first))
      uncalled_.append(uncalled_.empty() ? "\n  not tested, because no root calls them: " : ", ")
          .append(entry.first);
  }
  if (reached_.empty()) problem_ = "cannot tell, because there are no Terraform files";
}

inline void HeldSubject::note_file(const std::string& path) {
  const std::string_view name = std::string_view(path).substr(path.rfind('/') + 1);
  if (!name.starts_with('.') && FileName(name).is_configuration())
    names_[folder_of(path)].insert(path);
  if (!files_.saved_in.empty() && FileName(name).is_automatic())
    value_names_[folder_of(path)].insert(path);
}

inline void HeldSubject::follow_calls(const LoadedDirectory& directory) {
  for (const BlockView& call : directory.partial().blocks(grammar::module_block.name)) {
    const std::string source = call.argument("source").try_as<std::string>().value_or("");
    if (is_local_source(source)) reach(called_folder(directory.path(), source));
  }
}

inline void HeldSubject::reach(const std::string& path) {
  const auto names = names_.find(path);
  if (names == names_.end() || folders_.contains(path)) return;
  Document module;
  std::string problem;
  for (const bool overrides : {false, true}) {
    for (const std::string& name : names->second) {
      if (is_override_name(name) != overrides || !problem.empty()) continue;
      problem = add_file(module, name, names->second);
    }
  }
  Tape& tape = DocumentAccess::tape(blocks_);
  for (const BlockTree::Entry& entry : tree_of(module).entries()) {
    const std::size_t at = tape.size();
    tape.append(block_of(module, entry));
    DocumentAccess::tree(blocks_).add(tape, tape.cursor<BlockRef>(at), false, BlockTree::none);
  }
  Folder folder{{path, std::move(module), values_in(path), {}}, std::move(problem)};
  reached_.push_back(&folders_.emplace(path, std::move(folder)).first->second);
}

/// Returns the variable files of a folder, in the order of their names.
inline std::vector<LoadedFile> HeldSubject::values_in(const std::string& folder) const {
  std::vector<LoadedFile> out;
  const auto names = value_names_.find(folder);
  if (names == value_names_.end()) return out;
  for (const std::string& path : names->second) {
    const auto built = files_.documents.find(path);
    const Loaded file =
        built == files_.documents.end()
            ? load(files_.texts.at(path).str(), {.name = path})
            : load(json_to_print(built->second), {.name = path, .syntax = Syntax::json});
    out.push_back({.path = path, .document = file.partial()});
  }
  return out;
}

/// Adds the file at `path` to `module`, or returns why it cannot.
inline std::string HeldSubject::add_file(Document& module, const std::string& path,
                                         const std::set<std::string>& others) const {
  const FileName name(path);
  const std::string rival = joined({name.stem, file_suffix(name.kind, name.syntax)});
  if (rival != path && others.contains(rival))
    return joined({"Terraform reads ", rival, ", and OpenTofu reads ", path, " instead"});
  if (const auto built = files_.documents.find(path); built != files_.documents.end())
    return combine(module, path, built->second);
  const Loaded loaded = load(files_.texts.at(path).str(), {.name = path});
  if (loaded) return combine(module, path, loaded.partial());
  std::string problem = joined({path, " does not load:\n", loaded.diagnostics().text()});
  problem.pop_back();
  return problem;
}

inline std::string HeldSubject::combine(Document& module, const std::string& path,
                                        const Document& file) {
  const std::string start = joined({path, " does not fit the other files: "});
  if (is_override_name(path)) {
    const std::vector<OverrideProblem> problems = apply_override(module, file);
    return problems.empty() ? std::string() : start + problems.front().detail;
  }
  try {
    module.add(file);
    return {};
  } catch (const Error& error) {
    return start + error.what();
  }
}

}  // namespace tfpp::detail
