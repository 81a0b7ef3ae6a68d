// SPDX-License-Identifier: BSL-1.0
#include "module_tree.hpp"

#include "directories.hpp"
#include <tfpp/impl/features/check/module/call_graph.hpp>
#include <tfpp/impl/features/check/module/computed_sources.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
#include <filesystem>
#include <map>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::detail::ModuleFolders;

/// Finds the role of each module from the calls, including those outside the given directories.
class ModuleRoles {
 public:
  ModuleRoles(const std::vector<std::string>& directories,
              const std::optional<tfpp::Target>& target)
      : target_(target) {
    for (const std::string& directory : directories) {
      const std::size_t known = nodes_.size();
      std::string key = key_of(directory);
      if (nodes_.size() != known) given_.push_back(std::move(key));
    }
    const auto read = [this](const std::string& key) { return load(key); };
    for (const std::string& key : given_) graph_.add_from(key, read);
    const Modules candidates = graph_.with_callers(with_computed_source_);
    for (const std::string& key : given_)
      if (candidates.contains(key) && !graph_.is_called(key)) follow_computed_sources(key);
    for (const std::string& key : indirectly_called_) graph_.add_from(key, read);
  }

  [[nodiscard]] std::vector<TreeModule> modules() && {
    for (const std::string& key : given_)
      if (!graph_.is_called(key) && !indirectly_called_.contains(key)) make_root(key);
    for (const std::string& key : given_)
      if (!nodes_.at(key).is_reached) make_root(key);
    std::vector<TreeModule> out;
    out.reserve(given_.size());
    for (const std::string& key : given_) out.push_back(std::move(nodes_.at(key).module));
    return out;
  }

 private:
  using Modules = tfpp::detail::CallGraph::Modules;

  struct Node {
    TreeModule module;
    /// The modules that computed sources, here or below, name if this module is the root.
    Modules computed_calls{};
    /// The modules whose path begins as an unknown source does.
    Modules possible_calls{};
    bool loads = true;
    bool is_reached = false;
  };

  std::string key_of(const std::string& directory) {
    return nodes_.try_emplace(identity_of(directory), Node{{directory}}).first->first;
  }

  Modules load(const std::string& key) {
    Node& node = nodes_.at(key);
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(node.module.directory, {.target = target_});
    node.loads = static_cast<bool>(loaded);
    for (const tfpp::LoadedFile& file : loaded.files()) {
      if (file.document.kind() != tfpp::FileKind::configuration)
        node.module.has_files_of_a_root = true;
    }
    Modules called;
    for (const tfpp::BlockView& call : loaded.partial().blocks("module")) {
      if (const tfpp::ValueReader value = call.argument("source");
          value.exists() && tfpp::detail::may_refer_to_anything(tfpp::detail::node_of(value)))
        with_computed_source_.insert(key);
      add_local(loaded.path(), call.argument("source").try_as<std::string>().value_or(""), called);
    }
    return called;
  }

  void add_local(const std::string& from, const std::string& source, Modules& called) {
    if (!tfpp::detail::is_local_source(source)) return;
    const std::string path = ModuleFolders::path_of(from, source);
    if (is_directory_path(path)) called.insert(key_of(path));
  }

  void follow_computed_sources(const std::string& key) {
    Node& root = nodes_.at(key);
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(root.module.directory, {.target = target_});
    const tfpp::detail::CheckedModule module = tfpp::detail::checked_module(loaded, target_);
    ModuleFolders folders(module);
    tfpp::detail::ComputedSourceWalk(folders).run(module);
    for (const auto& [call, source] : folders.computed_sources()) {
      const auto& [caller, name] = call;
      for (const std::string& text : source.texts)
        add_local(caller->folder(), text, root.computed_calls);
      if (!source.has_unknown) continue;
      add_possible(caller->folder(),
                   tfpp::detail::local_source_path(tfpp::detail::literal_start_of(
                       caller->find("module", {name}).argument("source"))),
                   root.possible_calls);
    }
    for (Modules* called : {&root.computed_calls, &root.possible_calls}) {
      called->erase(key);
      indirectly_called_.insert(called->begin(), called->end());
    }
  }

  void add_possible(const std::string& from, const std::string& start, Modules& called) const {
    if (!tfpp::detail::is_local_source(start)) return;
    const std::size_t name = start.rfind('/') + 1;
    const std::filesystem::path parent = tfpp::detail::filesystem_path(
        identity_of(ModuleFolders::path_of(from, start.substr(0, name))));
    const std::string prefix =
        tfpp::PathText(parent / tfpp::detail::filesystem_path(start.substr(name)));
    for (auto at = nodes_.lower_bound(prefix); at != nodes_.end() && at->first.starts_with(prefix);
         ++at)
      called.insert(at->first);
  }

  void make_root(const std::string& root_key) {
    Node& root = nodes_.at(root_key);
    root.is_reached = root.module.is_checked_by_root = true;
    for (std::vector<std::string> pending{root_key}; !pending.empty();) {
      const std::string key = std::move(pending.back());
      pending.pop_back();
      const Node& caller = nodes_.at(key);
      const auto reach = [&](const Modules& calls, bool is_followed) {
        const bool is_checked = is_followed && caller.module.is_checked_by_root && caller.loads;
        for (const std::string& called_key : calls) {
          Node& called = nodes_.at(called_key);
          if (called.is_reached && (called.module.is_checked_by_root || !is_checked)) continue;
          called.is_reached = true;
          called.module.root = root.module.directory;
          called.module.is_checked_by_root = is_checked;
          pending.push_back(called_key);
        }
      };
      reach(graph_.calls_of(key), true);
      // The root's values may differ from the defaults of a module that it calls.
      reach(caller.computed_calls, key == root_key);
      reach(caller.possible_calls, false);
    }
  }

  std::optional<tfpp::Target> target_;
  tfpp::detail::CallGraph graph_{};
  /// By the identity of the directory, which also names a module in all the other members.
  std::map<std::string, Node> nodes_{};
  std::vector<std::string> given_{};
  Modules with_computed_source_{};
  Modules indirectly_called_{};
};

}  // namespace

std::vector<TreeModule> module_tree(const std::vector<std::string>& directories,
                                    const std::optional<tfpp::Target>& target) {
  return ModuleRoles(directories, target).modules();
}

std::string identity_of(const std::string& path) { return ModuleFolders::identity_of(path); }

}  // namespace tfpp_command
