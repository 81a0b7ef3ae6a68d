// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/features/check/built_document.hpp>
#include <tfpp/impl/features/check/built_lint.hpp>
#include <tfpp/impl/tools/projects/staging.hpp>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Calls `f(link, is_added)` for each `call` of the folder. Its block is recognized by its name or,
/// after a scope or a rename, by its note.
template <class F>
void for_each_call(const FolderContent& folder, const F& f) {
  std::map<std::string_view, bool> has_block;
  for (const FolderLink& call : folder.calls) has_block.emplace(call.name, false);
  std::multiset<std::pair<std::string_view, std::string_view>> renamed;
  for (const auto& [name, document] : folder.documents) {
    for (const BlockView& block : document.modules()) {
      if (const auto named = has_block.find(block.label(0)); named != has_block.end()) {
        named->second = true;
      } else {
        renamed.emplace(note_of(node_of(block), call_note),
                        argument_text_of(node_of(block), "source"));
      }
    }
  }
  for (const FolderLink& call : folder.calls) {
    const std::string source = relative_path(folder.path, call.path);
    f(call, has_block.at(call.name) || renamed.extract({call.note(), source}));
  }
}

/// Applies the lint rules about how the program built roots and local modules.
class ProjectLint {
 public:
  ProjectLint(const Assembly& assembly, Staging& staging)
      : assembly_(assembly), staging_(staging) {}

  void check_folder(const FolderContent& folder) {
    const LoadedDirectory loaded = staging_.load_folder(folder.path);
    std::vector<ModuleFile> files;
    files.reserve(folder.documents.size() + 1);
    for (const auto& [name, document] : folder.documents)
      files.push_back({path_in(folder.path, name), &document});
    const auto shared = assembly_.documents().find(path_in(folder.path, shared_outputs_file));
    if (shared != assembly_.documents().end()) files.push_back({shared->first, &shared->second});
    found_.add(lint_built(files, loaded.partial()));
    for_each_call(folder, [&](const FolderLink& call, bool is_added) {
      if (is_added) return;
      called_.insert(call.path + '/');
      found_.add(built_warning(
          {rules::uncalled_module,
           joined({"module.", call.name, ", which calls ", call.path, ", is not in ", folder.path,
                   ". Pass the result of call(...) to add(...), or remove the call."})},
          folder.path, call.where));
    });
    for (const LoadedFile& file : loaded.files()) {
      for (const BlockView& call : file.document.modules()) note_call(folder, call);
      for (const BlockView& run : file.document.blocks(grammar::run_block.name))
        for (const BlockView& call : run.static_blocks(grammar::module_block.name))
          note_call(folder, call);
    }
  }

  /// Notes a folder that a root calls, which may be hand-written.
  void note_called(const std::string& path) { called_.insert(path + '/'); }

  /// @pre `check_folder` has seen every folder.
  void check_called(const FolderContent& module) {
    const auto call = called_.lower_bound(module.path + '/');
    if (call != called_.end() && call->starts_with(module.path + '/')) return;
    found_.add(built_warning({rules::uncalled_module,
                              joined({"Nothing in the project calls ", module.path,
                                      ". Call it with root.add(root.call(...)), or remove it."})},
                             module.path, module.where));
  }

  [[nodiscard]] const Diagnostics& found() const noexcept { return found_; }

 private:
  void note_call(const FolderContent& folder, const BlockView& call) {
    if (const std::string_view source = argument_text_of(node_of(call), "source");
        source.starts_with('.'))
      note_called(called_folder(folder.path, source));
  }

  const Assembly& assembly_;
  Staging& staging_;
  /// Paths within the project, each with a slash at its end.
  std::set<std::string> called_{};
  Diagnostics found_{};
};

}  // namespace tfpp::detail
