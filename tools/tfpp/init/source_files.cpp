// SPDX-License-Identifier: BSL-1.0
#include "source_files.hpp"

#include "../files.hpp"
#include "../outcome.hpp"
#include "../terminal.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/impl/document/write/list_blocks.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>

#include <cstddef>
#include <filesystem>
#include <optional>
#include <set>
#include <utility>

namespace tfpp_command {
namespace {

using tfpp::detail::path_in;
using tfpp::detail::cpp::string_literal;

/// Returns a namespace for each folder of the tree. A later run finds the same names.
std::map<std::string, std::string> scope_stems_of(const SourceTree& tree) {
  std::map<std::string, std::string> stems;
  std::map<std::string, std::size_t> counts;
  for (const std::string& path : tree.files) {
    if (!is_module_file(path)) continue;
    const std::string folder = tfpp::detail::folder_of(path);
    const auto [stem, is_new] = stems.try_emplace(folder, folder.substr(folder.rfind('/') + 1));
    if (is_new) ++counts[stem->second];
  }
  std::set<std::string> taken;
  for (auto& [path, stem] : stems) {
    const std::string wanted = tfpp::detail::cpp::snake_case(path == "."         ? "top"
                                                             : counts[stem] == 1 ? stem
                                                                                 : path);
    stem = wanted;
    for (int number = 2; !taken.insert(stem).second; ++number)
      stem = joined({wanted, "_", std::to_string(number)});
  }
  return stems;
}

/// Returns a name for the source file of `original`. Numbers above 1 give further names.
std::string source_name(const std::string& original, int number) {
  // Build tools stumble over spaces and signs.
  std::string stem = joined({"src/", tfpp::detail::FileName(original).stem});
  for (char& c : stem)
    if (!tfpp::detail::text::is_identifier(std::string{'_', c}) && c != '/' && c != '.') c = '_';
  return joined({stem, number == 1 ? "" : '_' + std::to_string(number), ".cpp"});
}

class SourceWriter {
 public:
  explicit SourceWriter(const ConvertedTree& converted)
      : converted_(converted), tree_(converted.tree) {
    for (const std::string& path : tree_.is_in_place ? std::set<std::string>() : tree_.links)
      if (is_module_file(path)) shared_.insert(canonical(tree_.file(path)));
    for (const auto& file : converted.manifest.files)
      if (is_module_file(file.first)) present_.insert(tfpp::detail::folder_of(file.first));
    for (const auto& file : converted.manifest.history.originals)
      present_.insert(tfpp::detail::folder_of(file.first));
  }

  [[nodiscard]] SourceFiles run() && {
    const std::map<std::string, std::string> stems = scope_stems_of(tree_);
    Progress progress("Converting directory", converted_.folders.size());
    for (const auto& [path, folder] : converted_.folders) {
      progress.next(path);
      if (folder.converted.empty()) continue;
      const bool is_root = folder.role == FolderRole::root;
      // With the suffix, a folder such as `aws` or `local` hides no name that the code uses.
      const std::string calls = add_code(
          path, folder,
          tfpp::detail::cpp::NameScope().claim(stems.at(path) + (is_root ? "_root" : "_module")));
      if (present_.contains(path)) {
        out_.more_files[path] = calls;
        continue;
      }
      out_.folders += joined(
          {"  project.add(", is_root ? "Root(" : "LocalModule(", string_literal(path, true), ")",
           converted_.partial_backends.contains(path) ? ".partial_backend()" : "", calls, ");\n"});
    }
    return std::move(out_);
  }

 private:
  [[nodiscard]] std::vector<tfpp::detail::CppFile> code_of(const std::string& path,
                                                           const tfpp::LoadedDirectory& module,
                                                           const std::string& scope) {
    const tfpp::Schemas* const schemas = converted_.options.schemas;
    std::vector<tfpp::LoadedFile> files = files_of(converted_, path, module);
    for (const tfpp::LoadedFile& file : files)
      if (tfpp::file_syntax(file.path) == tfpp::Syntax::native) note_attribute_lists(file.document);
    return tfpp::detail::cpp_files(
        std::move(files),
        {.scope = scope, .schemas = schemas, .classes = schemas == nullptr ? "" : "infra"});
  }

  void note_attribute_lists(const tfpp::Document& document) {
    tfpp::detail::Tape respelled;
    tfpp::detail::ListBlocks lists(respelled);
    for (const tfpp::BlockView& block : document.blocks())
      lists.append(tfpp::detail::node_of(block),
                   tfpp::detail::attributes_of(tfpp::detail::node_of(block)));
    if (lists.has_changed()) out_.has_attribute_lists = true;
  }

  /// Adds a source file for each converted file of a folder, and returns the calls that add their
  /// documents.
  std::string add_code(const std::string& path, const TreeFolder& folder,
                       const std::string& scope) {
    std::string calls;
    std::string declarations;
    std::set<std::string> left = folder.converted;
    for (const tfpp::LoadedDirectory& module : folder.versions) {
      const std::vector<tfpp::detail::CppFile> files = code_of(path, module, scope);
      std::vector<tfpp::detail::CppFile> unscoped;
      for (std::size_t i = 0; i < files.size(); ++i) {
        const tfpp::detail::CppFile& file = files[i];
        if (left.erase(file.path) == 0) continue;
        const std::string original = path_in(path, file.path);
        const fs::path real =
            shared_.empty() ? tree_.file(original) : canonical(tree_.file(original));
        // In a copy, links to one file share a function if their code is the same, so that one edit
        // still changes them all.
        if (shared_.contains(real) && unscoped.empty()) unscoped = code_of(path, module, "shared");
        const auto [function, is_new] =
            functions_.try_emplace({real, shared_.contains(real) ? unscoped[i].code : ""},
                                   joined({scope, "::", file.function}));
        calls += joined(
            {"\n    .file(", string_literal(file.path, true), ", ", function->second, "())"});
        if (!is_new) continue;
        declarations += joined({file.type, " ", file.function, "();\n"});
        const std::string name = name_for(original, file.code);
        out_.texts[name] = file.code;
        out_.originals[name] = original;
      }
    }
    if (!declarations.empty())
      out_.declarations += joined({"namespace ", scope, " {\n", declarations, "}\n\n"});
    return calls;
  }

  std::string name_for(const std::string& original, const std::string& code) {
    for (int number = 1;; ++number) {
      std::string name = source_name(original, number);
      const fs::path file = converted_.project / filesystem_path(name);
      // A repeated run finds its own file.
      const bool is_free = !exists(symlink_status(file)) ||
                           (is_regular_file(file) && read_text(tfpp::PathText(file)) == code);
      // Some file systems ignore case.
      if (is_free && names_.insert(tfpp::detail::folded_path(name)).second) return name;
    }
  }

  const ConvertedTree& converted_;
  const SourceTree& tree_;
  SourceFiles out_{};
  /// The files to which links lead.
  std::set<fs::path> shared_{};
  /// The folders of which an earlier run has converted a file.
  std::set<std::string> present_{};
  /// The C++ function for each original file and its code.
  std::map<std::pair<fs::path, std::string>, std::string> functions_{};
  std::set<std::string> names_{};
};

}  // namespace

std::vector<tfpp::LoadedFile> files_of(const ConvertedTree& converted, const std::string& folder,
                                       const tfpp::LoadedDirectory& module) {
  std::vector<tfpp::LoadedFile> own;
  for (const tfpp::LoadedFile& file : module.files()) {
    if (!is_module_file(file.path)) continue;
    tfpp::LoadedFile& copy = own.emplace_back(file);
    copy.path = file.path.substr(file.path.rfind('/') + 1);
    if (!converted.with_added_returns.contains(path_in(folder, copy.path))) continue;
    const std::optional<tfpp::Target> target =
        tfpp::detail::DocumentAccess::source(file.document).target;
    copy.document =
        tfpp::load(tfpp::detail::with_line_ends(read_text(file.path), "\n"),
                   {.name = file.path, .target = target, .schemas = converted.options.schemas})
            .partial();
  }
  return own;
}

bool is_built_by_project(const ConvertedTree& converted, const std::string& original) {
  const std::string listed = read_text(tfpp::PathText(converted.project / "CMakeLists.txt"));
  for (int number = 1;; ++number) {
    const std::string name = source_name(original, number);
    if (listed.contains(name)) return true;
    if (!exists(converted.project / filesystem_path(name))) return false;
  }
}

SourceFiles source_files_of(const ConvertedTree& converted) {
  return SourceWriter(converted).run();
}

}  // namespace tfpp_command
