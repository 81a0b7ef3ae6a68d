// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/secrets/secret_templates.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/install_advice.hpp>
#include <tfpp/impl/features/check/module/source_address.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/module_tree.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reads the modules that a directory calls, and keeps them alive.
class ModuleReader {
 public:
  /// @param held has the modules; if it is null, they are read from the disk
  explicit ModuleReader(const LoadedDirectory& root, const HeldSubject* held = nullptr)
      : held_(held),
        values_(root.files()),
        on_disk_(held == nullptr ? root.path()
                                 : saved_directory_of(held->files().saved_in, root.path())) {
    if (held == nullptr || !on_disk_.empty()) {
      // Only the settings of the root are needed to load its modules.
      Document settings;
      DocumentAccess::source(settings).schemas = DocumentAccess::source(root.partial()).schemas;
      const LoadedDirectory& empty = settings_.emplace(on_disk_, std::move(settings),
                                                       std::vector<LoadedFile>(), Diagnostics());
      folders_.emplace(root_.emplace(checked_module(empty, target_of(root))));
    }
    TreeNode& top = tree_.nodes.emplace_back(
        TreeNode{.directory = &root, .is_held = held != nullptr, .calls = 1});
    top.scope.files = &values_;
    visit(top, 0);
    // A module is finished before each of its callers.
    for (std::size_t i = finished_.size(); i-- > 0;) {
      for (TreeNode* child : finished_[i]->children)
        child->calls = (std::min)(child->calls + finished_[i]->calls, most_calls);
    }
  }
  ModuleReader(const ModuleReader&) = delete;
  ModuleReader& operator=(const ModuleReader&) = delete;
  ~ModuleReader() = default;

  static std::shared_ptr<const ModuleTree> read(const LoadedDirectory& root,
                                                const HeldSubject* held = nullptr) {
    const auto reader = std::make_shared<const ModuleReader>(root, held);
    return {reader, &reader->tree_};
  }

 private:
  using TreeNode = ModuleTree::TreeNode;

  static constexpr std::size_t most_depth = 100;
  /// Keeps the sums from overflowing.
  static constexpr std::uint64_t most_calls = std::uint64_t{1} << 32U;

  static std::optional<Target> target_of(const LoadedDirectory& directory) {
    if (directory.files().empty()) return std::nullopt;
    return DocumentAccess::source(directory.files().front().document).target;
  }

  /// Returns why some blocks of the module may be missing, or an empty string.
  static std::string problem_of(const ModuleFolder& folder) {
    for (const Diagnostic& diagnostic : folder.diagnostics()) {
      if (diagnostic.severity == Severity::error)
        return joined({diagnostic.range.file, " does not load: ", diagnostic.summary, " in line ",
                       std::to_string(diagnostic.range.start.line)});
      if (diagnostic.violates(rules::ignored_file))
        return joined({diagnostic.range.file, " was not read; choose OpenTofu as the target"});
    }
    const std::vector<LoadedFile>& files = folder.directory().files();
    const bool has_configuration = std::ranges::any_of(files, [](const LoadedFile& file) {
      return file.document.kind() == FileKind::configuration;
    });
    if (has_configuration) return {};
    return joined({folder.directory().path(), " has no Terraform files that can be read"});
  }

  void visit(TreeNode& node, std::size_t depth) {
    const auto index = BlockIndex::of(node.directory->partial());
    for (const BlockView& call : index->calls()) {
      const std::string address = node.prefix + call.address();
      const std::string problem = follow(node, call, address, depth);
      if (problem.empty()) continue;
      const std::string line = text::printable(
          joined({address, held_ != nullptr ? HeldSubject::in_folder(tree_.root()) : "",
                  " was left out: ", problem}));
      tree_.left_out.add(line);
      if (!node.is_remote && may_call_local_module(call)) tree_.local_left_out.add(line);
    }
    node.is_finished = true;
    finished_.push_back(&node);
  }

  /// Adds the module that `call` refers to, or returns why it cannot.
  std::string follow(TreeNode& caller, const BlockView& call, std::string_view address,
                     std::size_t depth) {
    const std::string source = call.argument("source").try_as<std::string>().value_or("");
    const std::string& from = caller.directory->path();
    const std::string key = joined({caller.key, call.label(0)});
    const bool is_local = is_local_source(source);
    // The source is not shown, because a URL may hold credentials.
    if (from.empty() || (!is_local && !is_remote_source(source)))
      return "its source is not a local directory";
    const bool is_held = is_local && caller.is_held;
    std::string path;
    if (is_local) {
      path = is_held ? called_folder(from, source) : ModuleFolders::path_of(from, source);
    } else if (std::string problem = find_installed(key, call, path); !problem.empty()) {
      return problem;
    }
    const HeldSubject::Folder* const held = is_held ? held_->find(path) : nullptr;
    if (is_held && held == nullptr)
      return joined({path, " is not part of the subject; add both to a Project, and test that"});
    const ModuleFolder* const read = held != nullptr ? nullptr : folders_->find(path);
    if (held == nullptr && read == nullptr) return joined({"there is no directory ", path});
    const LoadedDirectory* const folder = held != nullptr ? &held->directory : &read->directory();
    if (const auto known = known_.find(folder); known != known_.end()) {
      if (!known->second->is_finished) return "it calls itself";
      caller.children.push_back(known->second);
      caller.scope.add_call(call, known->second->scope);
      return {};
    }
    if (std::string problem = held != nullptr ? held->problem : problem_of(*read); !problem.empty())
      return problem;
    if (depth == most_depth) return "modules are nested more than 100 deep";
    TreeNode& child =
        tree_.nodes.emplace_back(TreeNode{.directory = folder,
                                          .prefix = joined({address, "."}),
                                          .key = key + '.',
                                          .is_held = is_held,
                                          .is_remote = caller.is_remote || !is_local});
    known_.emplace(folder, &child);
    caller.children.push_back(&child);
    caller.scope.add_call(call, child.scope);
    visit(child, depth + 1);
    return {};
  }

  /// Looks for the installed copy of a remote module, and sets `path` to its directory.
  /// @return the reason why the module cannot be read, if it was not found
  std::string find_installed(const std::string& key, const BlockView& call, std::string& path) {
    std::string reason = "its module is not installed";
    if (!on_disk_.empty()) {
      if (!manifest_) manifest_.emplace(on_disk_);
      const std::string_view version = text_in(call.argument("version"));
      ModuleManifest::Found found = manifest_->find(key, text_in(call.argument("source")),
                                                    is_version_constraint(version) ? version : "");
      if (!found.directory.empty()) path = ModuleFolders::path_of(on_disk_, found.directory);
      if (!path.empty() && folders_->find(path) != nullptr) return {};
      if (path.empty()) reason = std::move(found.reason);
    }
    const bool is_for_opentofu = root_ && root_->is_for_opentofu();
    return joined({"its source is not a local directory, and ", reason, ". ",
                   held_ != nullptr ? advice_to_install(is_for_opentofu,
                                                        SavedRoot{tree_.root().path(), on_disk_})
                                    : "Run: " + install_command(is_for_opentofu, on_disk_)});
  }

  const HeldSubject* held_;
  RootValues values_;
  /// The directory in which `init` has run for the root, or nothing.
  std::string on_disk_;
  std::optional<ModuleManifest> manifest_{};
  std::optional<LoadedDirectory> settings_{};
  std::optional<CheckedModule> root_{};
  std::optional<ModuleFolders> folders_{};
  ModuleTree tree_{};
  std::unordered_map<const LoadedDirectory*, TreeNode*> known_{};
  std::vector<TreeNode*> finished_{};
};

/// See `ModuleTrees::templates`.
inline SourcesByPath secret_templates_of(const HeldFiles* held) {
  const auto templates = std::make_shared<SecretTemplates>();
  // A template that is kept by hand is only on the disk.
  const auto on_disk = [held](const std::string& path) {
    const bool is_in_folder = held != nullptr && !held->saved_in.empty();
    return is_in_folder && !filesystem_path(path).has_root_path()
               ? saved_directory_of(held->saved_in, path)
               : path;
  };
  if (held != nullptr)
    for (const auto& [path, text] : held->texts) templates->add_file(on_disk(path), text.str());
  return [=](const std::string& path) { return SecretSources{templates->test_for(on_disk(path))}; };
}

inline ModuleTrees::ModuleTrees(const LoadedDirectory& directory)
    : all{ModuleReader::read(directory)}, templates([] { return secret_templates_of(nullptr); }) {}

inline ModuleTrees::ModuleTrees(const HeldSubject& held)
    : templates([&held] { return secret_templates_of(&held.files()); }) {
  for (const std::string& path : held.files().folders)
    if (const HeldSubject::Folder* folder = held.find(path))
      all.push_back(ModuleReader::read(folder->directory, &held));
}

}  // namespace tfpp::detail
