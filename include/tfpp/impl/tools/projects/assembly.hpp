// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/impl/base/graph.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/reference_rule.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/projects/hand_written.hpp>
#include <tfpp/impl/tools/projects/scope_moves.hpp>
#include <tfpp/impl/tools/projects/states/remote_state.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/write_hcl.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {

class Project;

namespace detail {

/// Returns the paths of the roots, each after those that it reads, and otherwise in their order.
/// @throws Error if a root that is read is missing, or if roots form a cycle.
inline std::vector<std::string> root_order(const std::vector<Root>& roots) {
  std::map<std::string_view, Digraph::Node> nodes;
  for (Digraph::Node node = 0; node < roots.size(); ++node) nodes.emplace(roots[node].path(), node);
  Digraph graph(roots.size());
  std::vector<std::vector<Digraph::Edge>> cycles;
  std::vector<std::pair<const FolderContent*, const FolderLink*>> edges;
  for (Digraph::Node node = 0; node < roots.size(); ++node) {
    const FolderContent& root = Access::content(roots[node]);
    for (const FolderLink& read : root.reads) {
      const auto other = nodes.find(read.path);
      if (other == nodes.end()) {
        fail({"the root ", root.path, " (", to_text(read.where), ") reads the root ", read.path,
              ", which is not in the project; add it with Project::add"});
      }
      if (other->second == node) cycles.push_back({static_cast<Digraph::Edge>(edges.size())});
      graph.add(node, other->second);
      edges.emplace_back(&root, &read);
    }
  }
  if (cycles.empty()) cycles = graph.cycles();
  if (!cycles.empty()) {
    std::string cycle;
    for (const Digraph::Edge edge : cycles.front()) {
      const auto [root, read] = edges[edge];
      cycle += joined({cycle.empty() ? "" : ", ", root->path, " reads ", read->path, " (",
                       to_text(read->where), ")"});
    }
    fail({"the roots cannot be applied in any order: ", cycle, "; remove one of these reads"});
  }
  // Without cycles, each root is a component of its own.
  const std::vector<std::uint32_t> places = graph.components();
  std::vector<std::string> paths(roots.size());
  for (std::size_t i = 0; i < roots.size(); ++i) paths[places[i]] = roots[i].path();
  return paths;
}

/// Returns the folder in which a project is saved, or nothing.
/// @param given The option `directory`: that folder, or the directory of one of the `roots`.
inline std::string saved_folder_of(const FolderContent& own, const std::vector<std::string>& roots,
                                   const std::string& given) {
  if (given.empty()) return own.saved_in;
  std::string folder = given;
  const std::string path = PathText((filesystem_path(given) / "").lexically_normal());
  for (const std::string& root : roots) {
    if (('/' + path).ends_with('/' + root + '/') &&
        system::type_of(path + root) == system::FileType::missing)
      folder = path.substr(0, path.size() - root.size() - 1);
  }
  return folder.empty() ? "." : folder;
}

/// All documents and files of a project by path, including those that connect its roots.
class Assembly {
 public:
  /// @param reader Reads the folder in which the project is saved. Its path may be empty.
  /// @throws Error if a folder is missing, if roots form a cycle, or if two files have one path.
  Assembly(const std::vector<Root>& roots, const std::vector<LocalModule>& modules,
           const FolderContent& own, const std::optional<Target>& target,
           const std::shared_ptr<FolderReader>& reader)
      : order_(root_order(roots)),
        target_(target),
        saved_in_(reader->folder()),
        handed_back_{own.handed_back} {
    std::map<std::string, const FolderContent*> folders;
    for (const Root& root : roots) claim_folder(folders, Access::content(root));
    for (const LocalModule& module : modules) claim_folder(folders, Access::content(module));
    for (const LocalModule& module : modules) modules_.insert(module.path());
    for (const auto& folder : folders) handed_back_.folders.insert(folder.second->path);
    if (!saved_in_.empty()) hand_written_.emplace(reader, handed_back_);
    add_folder(own);
    for (const auto& [path, file] : files_) loose_.insert(path);
    for (const auto& [path, document] : documents_) loose_.insert(path);
    for (const LocalModule& module : modules) add_folder(Access::content(module));
    for (const Root& root : roots) add_folder(Access::content(root));
    add_backends(roots);
    for (const Root& root : roots) add_remote_states(Access::content(root));
    add_requested_outputs(roots);
    for (const LocalModule& module : modules)
      add_scope_moves(Access::content(module), own.moved_scopes);
    for (const Root& root : roots) add_scope_moves(Access::content(root), own.moved_scopes);
  }

  /// Assembles a folder without those that it calls and reads.
  /// @param directory The option of that name.
  explicit Assembly(const FolderContent& folder, const std::string& directory = {})
      : order_{folder.path},
        saved_in_(saved_folder_of(folder, order_, directory)),
        handed_back_{folder.handed_back, {folder.path}} {
    if (!saved_in_.empty())
      hand_written_.emplace(std::make_shared<FolderReader>(saved_in_), handed_back_);
    for (const FolderLink& call : folder.calls) modules_.insert(call.path);
    add_folder(folder);
  }

  [[nodiscard]] const std::vector<std::string>& order() const noexcept { return order_; }
  /// Returns the folder in which the project is saved, or nothing.
  [[nodiscard]] const std::string& saved_in() const noexcept { return saved_in_; }
  /// Returns the other files there, or null unless the project is laid over them.
  [[nodiscard]] const HandWrittenFiles* hand_written() const noexcept {
    return hand_written_ ? &*hand_written_ : nullptr;
  }
  [[nodiscard]] const HandedBack& handed_back() const noexcept { return handed_back_; }
  [[nodiscard]] const std::optional<Target>& target() const noexcept { return target_; }
  /// Returns whether a file was added to the project itself, and not to a root or module.
  [[nodiscard]] bool is_loose(const std::string& path) const { return loose_.contains(path); }
  [[nodiscard]] const std::set<std::string>& modules() const noexcept { return modules_; }
  [[nodiscard]] bool has_module(const std::string& path) const { return modules_.contains(path); }
  [[nodiscard]] const std::map<std::string, Document, std::less<>>& documents() const noexcept {
    return documents_;
  }

  /// Returns `given`, or else the schemas that a folder or a document was loaded or conformed with,
  /// or null.
  [[nodiscard]] const Schemas* schemas_for(const Schemas* given) const {
    if (given != nullptr) return given;
    if (schemas_ != nullptr) return schemas_.get();
    for (const auto& entry : documents_)
      if (const Schemas* const schemas = supplied_schemas(entry.second)) return schemas;
    return nullptr;
  }

  /// Returns `options` with `schemas_for` theirs.
  template <class Options>
  [[nodiscard]] Options with_own_schemas(Options options) const {
    options.schemas = schemas_for(options.schemas);
    return options;
  }

  /// Returns the files that are not documents.
  [[nodiscard]] const FileContents& files() const noexcept { return files_; }

  /// Returns the backend of each root.
  [[nodiscard]] const std::vector<RootBackend>& backends() const noexcept { return backends_; }
  /// Returns the settings that readers did not get, for each backend that has any.
  [[nodiscard]] const std::map<const RootBackend*, std::vector<std::string>>& omitted_credentials()
      const noexcept {
    return omitted_;
  }

  /// Adds to `folder` what else Terraform will find in it: the files that the project or a folder
  /// further up puts there, and the hand-written ones.
  [[nodiscard]] FolderContent with_all_files(FolderContent folder) const {
    const std::string start = path_in(folder.path, "");
    const auto add = [&](const auto& all, auto& own) {
      for (auto at = all.lower_bound(start); at != all.end() && at->first.starts_with(start); ++at)
        if (at->first.find('/', start.size()) == std::string::npos)
          own.emplace(at->first.substr(start.size()), at->second);
    };
    add(documents_, folder.documents);
    add(files_, folder.files);
    for (const auto& [name, file] :
         hand_written_ ? hand_written_->in(folder.path) : FileContents()) {
      if (find_document(folder, name) != nullptr || folder.files.contains(name)) continue;
      // A link to a generated file shows the project's version of it.
      const std::string real = hand_written_->reader().without_links(start + name);
      if (const auto built = documents_.find(real); built != documents_.end()) {
        folder.documents.insert_or_assign(name, built->second);
      } else {
        folder.files.emplace(name, files_.contains(real) ? files_.at(real) : file);
      }
    }
    return folder;
  }

  /// Returns the folders that the `module` blocks of a folder name. A path may start with `..`.
  const std::set<std::string>& calls_of(const std::string& path) const {
    const auto [known, is_new] = calls_.try_emplace(path);
    if (!is_new) return known->second;
    FolderContent folder = with_all_files({path});
    std::erase_if(folder.files,
                  [](const auto& file) { return !may_call_local_module(file.second.text.str()); });
    for (const Document& file : configuration_of(folder, target_)) {
      for (const BlockView& call : file.modules()) {
        const std::string_view source = text_in(call.argument("source"));
        if (!is_local_source(source)) continue;
        const std::string& called = *known->second.insert(called_folder(path, source)).first;
        if (hand_written_) known->second.insert(hand_written_->reader().without_links(called));
      }
    }
    return known->second;
  }

  /// Returns `folders` and all that they call, at any depth.
  [[nodiscard]] std::set<std::string> with_called(std::vector<std::string> folders) const {
    // Links can give a folder any number of paths.
    constexpr std::size_t most_folders = 100'000;
    std::set<std::string> out;
    while (!folders.empty() && out.size() < most_folders) {
      const auto [path, is_new] = out.insert(std::move(folders.back()));
      folders.pop_back();
      if (is_new) folders.insert(folders.end(), calls_of(*path).begin(), calls_of(*path).end());
    }
    return out;
  }

  void add_document(const std::string& path, Document document) {
    claim(path);
    documents_.emplace(path, std::move(document));
  }

  /// Returns the folders in which a save records moves: the roots, and the modules whose
  /// configuration the program generates and does not copy.
  /// @pre The project is laid over a folder.
  [[nodiscard]] std::set<std::string> folders_for_moves() const {
    std::set<std::string> out;
    const auto add = [&](const std::string& path) {
      if (FileName(path).is_configuration() && has_module(folder_of(path)))
        out.insert(folder_of(path));
    };
    for (const auto& [path, document] : documents_) add(path);
    for (const auto& [path, content] : files_) add(path);
    for (const std::string& path : hand_written_->generated())
      if (is_moved_file(path)) add(path);
    for (const auto& [path, content] : files_)
      if (FileName(path).is_configuration() && (!content.source.empty() || is_moved_file(path)))
        out.erase(folder_of(path));
    std::erase_if(out, [&](const std::string& folder) {
      const std::string path = path_in(folder, moved_file);
      return hand_written_->reader().text(path) && !hand_written_->is_generated(path);
    });
    out.insert(order_.begin(), order_.end());
    return out;
  }

  /// Adds a recorded move to its folder. A converted one may have a `moved.tf.json` of its own.
  void add_move(const RecordedMove& move) {
    const std::string path = path_in(move.root, moved_file);
    if (!documents_.contains(path)) claim(path);
    documents_[path].add(block_of(move));
  }

  /// Calls `search` with the documents of each folder, and with what else its module declares. That
  /// is null for a folder that is no module, such as one with tests.
  void for_each_folder(
      FunctionRef<void(const std::string&, const std::vector<ModuleFile>&, const OtherFiles*)>
          search) const {
    std::map<std::string, std::vector<ModuleFile>> by_folder;
    for (const auto& [path, document] : documents_)
      by_folder[folder_of(path)].push_back({path, &document});
    for (const auto& [folder, files] : by_folder) {
      std::optional<std::vector<Document>> all;
      const auto is_declared = [&](const LeadingNames& start) {
        if (!all) all = configuration_of(with_all_files({folder}), target_);
        return std::ranges::any_of(*all,
                                   [&](const Document& file) { return declares(file, start); });
      };
      const OtherFiles others = is_declared;
      const bool is_module = has_module(folder) || std::ranges::contains(order_, folder);
      search(folder, files, is_module ? &others : nullptr);
    }
  }

  /// Throws `Error` for the first mistake in a module; see mistakes.hpp.
  void reject_mistakes(const SchemasOption& schemas = {}) const {
    for_each_folder([&](const std::string& folder, const std::vector<ModuleFile>& files,
                        const OtherFiles* others) {
      std::vector<const Document*> module;
      module.reserve(files.size());
      for (const ModuleFile& file : files) module.push_back(&*file.document);
      try {
        detail::reject_mistakes(module, others);
        for (const Document* const file : module) reject_emptied(*file, schemas);
      } catch (const Error& error) {
        fail({folder, ": ", error.what()});
      }
    });
  }

  /// Returns the bytes of every file.
  [[nodiscard]] FileContents render(const WriteOptions& options,
                                    bool with_source_maps = false) const {
    FileContents out = files_;
    for (const auto& [path, document] : documents_)
      render_into(out, path, options, with_source_maps);
    return out;
  }

  /// Adds the bytes of the document at `path` to `out`.
  void render_into(FileContents& out, const std::string& path, WriteOptions options,
                   bool with_source_map) const {
    const Document& document = documents_.at(path);
    if (const std::string& loss = DocumentAccess::loss(document); !loss.empty())
      fail({path, ": ", loss});
    options.override_file = options.override_file || is_override_name(path);
    out[path].is_rendered = true;
    try {
      out[path].text = FileText(text_in_syntax(document, options, file_syntax(path)));
    } catch (const Error& error) {
      fail({path, ": ", error.what()});
    }
    if (!with_source_map || holds_values(document.kind())) return;
    const std::string map = joined({path, source_map_suffix});
    if (!out.try_emplace(
                map, FileContent{FileText(source_map_text(document, path, out[path].text.str()))})
             .second)
      fail({"the project has a file ", map, ", which is the name of a source map"});
  }

 private:
  static void claim_folder(std::map<std::string, const FolderContent*>& folders,
                           const FolderContent& folder) {
    const auto [other, is_new] = folders.try_emplace(folded_path(folder.path), &folder);
    if (is_new) return;
    fail({"the directories ", other->second->path, " (", to_text(other->second->where), ") and ",
          folder.path, " (", to_text(folder.where),
          ") differ only in case, so some file systems make them one; rename one of them"});
  }

  void add_backends(const std::vector<Root>& roots) {
    backends_.reserve(roots.size());
    for (const Root& root : roots)
      roots_.emplace(root.path(),
                     &backends_.emplace_back(with_all_files(Access::content(root)), target_));
  }

  void add_folder(const FolderContent& folder) {
    if (schemas_ == nullptr) schemas_ = folder.schemas;
    for (const FolderLink& call : folder.calls) {
      if (modules_.contains(call.path)) continue;
      fail({folder.path, " (", to_text(call.where), ") calls the module ", call.path,
            ", which is not in the project; add it with Project::add"});
    }
    for (const auto& [name, document] : folder.documents)
      if (find_document(folder, name) != nullptr)
        add_document(path_in(folder.path, name), document);
    for (const auto& [name, file] : folder.files) {
      claim(path_in(folder.path, name));
      files_.emplace(path_in(folder.path, name), file);
    }
  }

  /// Reserves a path and its directories. Some file systems ignore case, so this does too.
  void claim(const std::string& path) {
    if (const std::string name = folded_path(path);
        name == manifest_file || name == journal_file || name == merge_file)
      fail({"a project cannot have a file named ", path, "; tfpp writes it"});
    for (std::size_t end = 0; end != std::string::npos;) {
      end = path.find('/', end + 1);
      const bool is_file = end == std::string::npos;
      const auto [other, is_new] =
          claims_.try_emplace(folded_path(path.substr(0, end)), path, is_file);
      if (is_new) continue;
      const bool is_same_directory = !is_file && !other->second.second &&
                                     other->second.first.compare(0, end, path, 0, end) == 0;
      if (is_same_directory) continue;
      if (const auto file = files_.find(path);
          file != files_.end() && !file->second.source.empty()) {
        fail({"the project writes ", path, " and also copies it from ", file->second.source,
              "; keep generated files out of what it copies. Hand-written files in a root's own "
              "directory need no copy"});
      }
      fail({"the project's files ", other->second.first, " and ", path,
            " cannot both exist on every file system; rename one of them"});
    }
  }

  void add_remote_states(const FolderContent& reader) {
    Document document;
    std::set<std::string_view> done;
    for (const FolderLink& read : reader.reads) {
      if (!done.insert(read.path).second) continue;
      const RootBackend& backend = *roots_.at(read.path);
      RemoteState state(reader, backend, read.where);
      document.add(state.block());
      if (!state.omitted().empty()) omitted_[&backend] = state.omitted();
    }
    if (!document.empty())
      add_document(path_in(reader.path, remote_state_file), std::move(document));
  }

  void add_scope_moves(const FolderContent& folder, const std::vector<MovedScope>& scopes) {
    if (scopes.empty()) return;
    Document moves = ScopeMoves(configuration_of(folder, target_),
                                configuration_of(with_all_files(folder), target_))
                         .for_all(scopes);
    if (!moves.empty()) add_document(path_in(folder.path, moved_scopes_file), std::move(moves));
  }

  void add_requested_outputs(const std::vector<Root>& roots) {
    // For each root that is read, its own files and then the requested outputs.
    std::map<std::string_view, std::vector<Document>> declared;
    for (const Root& reader : roots) {
      for (const auto& [path, output] : Access::content(reader).requests) {
        const auto [documents, is_new] = declared.try_emplace(path);
        if (is_new)
          (documents->second = configuration_of(roots_.at(path)->root(), target_)).emplace_back();
        if (!is_declared(output, path, documents->second)) documents->second.back().add(output);
      }
    }
    for (auto& [path, documents] : declared)
      if (!documents.back().empty())
        add_document(path_in(path, shared_outputs_file), std::move(documents.back()));
  }

  static bool is_declared(const tfpp::Output& output, std::string_view root,
                          const std::vector<Document>& documents) {
    for (const Document& document : documents) {
      const BlockView existing = document.find(joined({"output.", output.label(0)}));
      if (!existing) continue;
      if (equal_bodies(Access::store(existing), output, /*with_comments=*/false)) return true;
      fail({"the root ", root, " would have two different outputs named ", output.label(0),
            ", created at ", block_place(node_of(existing)), " and at ",
            block_place(store_of(output).node()), "; rename one of them"});
    }
    return false;
  }

  std::vector<std::string> order_{};
  std::optional<Target> target_{};
  std::shared_ptr<const Schemas> schemas_{};
  std::string saved_in_{};
  HandedBack handed_back_{};
  std::optional<HandWrittenFiles> hand_written_{};
  mutable std::map<std::string, std::set<std::string>> calls_{};
  std::vector<RootBackend> backends_{};
  std::map<std::string_view, const RootBackend*> roots_{};
  std::map<const RootBackend*, std::vector<std::string>> omitted_{};
  std::set<std::string> modules_{};
  std::set<std::string> loose_{};
  std::map<std::string, Document, std::less<>> documents_{};
  FileContents files_{};
  /// For each folded path, the file that needs it and whether it is that file itself.
  std::map<std::string, std::pair<std::string, bool>> claims_{};
};

/// Returns the files of `project`, which must outlive the result.
/// @param directory The option of that name.
Assembly assembly_of(const Project& project, const std::optional<Target>& target = {},
                     const std::string& directory = {});

}  // namespace detail
}  // namespace tfpp
