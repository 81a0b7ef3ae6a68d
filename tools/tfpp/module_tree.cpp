// SPDX-License-Identifier: BSL-1.0
#include "module_tree.hpp"

#include "directories.hpp"
#include <tfpp/impl/check/module/computed_sources.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
#include <filesystem>
#include <map>
#include <utility>

namespace tfpp_command {

namespace {

using tfpp::detail::ModuleFolders;

/// The calls among local modules, including those outside the given directories.
class CallGraph {
 public:
  CallGraph(const std::vector<std::string>& directories,
            const std::optional<tfpp::Target>& target) {
    for (const std::string& directory : directories) index_of(directory);
    given_ = nodes_.size();
    load_from(0, target);
    const std::size_t loaded = nodes_.size();
    const std::vector<bool> is_candidate = callers_of_computed_sources();
    for (std::size_t i = 0; i < given_; ++i)
      if (is_candidate[i] && !nodes_[i].is_called) follow_computed_sources(i, target);
    load_from(loaded, target);
    for (const GraphNode& node : nodes_) {
      for (const std::size_t called : node.computed_calls) nodes_[called].is_called = true;
      for (const std::size_t called : node.possible_calls) nodes_[called].is_called = true;
    }
  }

  [[nodiscard]] std::vector<TreeModule> modules() && {
    for (std::size_t i = 0; i < given_; ++i)
      if (!nodes_[i].is_called) make_root(i);
    for (std::size_t i = 0; i < given_; ++i)
      if (!nodes_[i].is_reached) make_root(i);
    std::vector<TreeModule> out;
    out.reserve(given_);
    for (std::size_t i = 0; i < given_; ++i) out.push_back(std::move(nodes_[i].module));
    return out;
  }

 private:
  struct GraphNode {
    TreeModule module;
    std::vector<std::size_t> calls{};
    /// The modules that computed sources, here or below, name if this module is the root.
    std::vector<std::size_t> computed_calls{};
    /// The modules whose path begins as an unknown source does.
    std::vector<std::size_t> possible_calls{};
    bool has_computed_source = false;
    bool loads = true;
    bool is_called = false;
    bool is_reached = false;
  };

  std::size_t index_of(const std::string& directory) {
    const auto [at, is_new] = indexes_.try_emplace(identity_of(directory), nodes_.size());
    if (is_new) nodes_.push_back({{directory}});
    return at->second;
  }

  void load_from(std::size_t first, const std::optional<tfpp::Target>& target) {
    // Loading a module can append to `nodes_`.
    for (std::size_t i = first; i < nodes_.size(); ++i) load(i, target);
  }

  void load(std::size_t index, const std::optional<tfpp::Target>& target) {
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(nodes_[index].module.directory, {.target = target});
    nodes_[index].loads = static_cast<bool>(loaded);
    for (const tfpp::LoadedFile& file : loaded.files()) {
      if (file.document.kind() != tfpp::FileKind::configuration)
        nodes_[index].module.has_files_of_a_root = true;
    }
    for (const tfpp::BlockView& call : loaded.partial().blocks("module")) {
      if (const tfpp::ValueReader value = call.get("source");
          value.exists() && tfpp::detail::may_refer_to_anything(tfpp::detail::node_of(value)))
        nodes_[index].has_computed_source = true;
      const std::string source = call.get("source").try_as<std::string>().value_or("");
      if (!tfpp::detail::is_local_source(source)) continue;
      const std::string path = ModuleFolders::path_of(loaded.path(), source);
      if (!is_directory_path(path)) continue;
      const std::size_t called = index_of(path);
      nodes_[index].calls.push_back(called);
      nodes_[called].is_called = true;
    }
  }

  /// Returns for each module whether it, or a module below it, may have a computed source.
  [[nodiscard]] std::vector<bool> callers_of_computed_sources() const {
    std::vector<std::vector<std::size_t>> callers(nodes_.size());
    std::vector<std::size_t> pending;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      for (const std::size_t called : nodes_[i].calls) callers[called].push_back(i);
      if (nodes_[i].has_computed_source) pending.push_back(i);
    }
    std::vector<bool> found(nodes_.size());
    while (!pending.empty()) {
      const std::size_t index = pending.back();
      pending.pop_back();
      if (!found[index])
        pending.insert(pending.end(), callers[index].begin(), callers[index].end());
      found[index] = true;
    }
    return found;
  }

  void follow_computed_sources(std::size_t root, const std::optional<tfpp::Target>& target) {
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(nodes_[root].module.directory, {.target = target});
    const tfpp::detail::CheckedModule module = tfpp::detail::checked_module(loaded, target);
    ModuleFolders folders(module);
    tfpp::detail::ComputedSourceWalk(folders).run(module);
    for (const auto& [call, source] : folders.computed_sources()) {
      const auto& [caller, name] = call;
      for (const std::string& text : source.texts) {
        const std::string path = ModuleFolders::path_of(caller->folder(), text);
        if (!tfpp::detail::is_local_source(text) || !is_directory_path(path)) continue;
        const std::size_t called = index_of(path);
        if (called != root) nodes_[root].computed_calls.push_back(called);
      }
      if (!source.has_unknown) continue;
      add_possible_calls(root, caller->folder(),
                         tfpp::detail::local_source_path(tfpp::detail::literal_start_of(
                             caller->find("module", {name}).get("source"))));
    }
  }

  void add_possible_calls(std::size_t root, const std::string& from, const std::string& start) {
    if (!tfpp::detail::is_local_source(start)) return;
    const std::size_t name = start.rfind('/') + 1;
    const std::filesystem::path parent = tfpp::detail::filesystem_path(
        identity_of(ModuleFolders::path_of(from, start.substr(0, name))));
    const std::string prefix =
        tfpp::PathText(parent / tfpp::detail::filesystem_path(start.substr(name)));
    for (auto at = indexes_.lower_bound(prefix);
         at != indexes_.end() && at->first.starts_with(prefix); ++at)
      if (at->second != root) nodes_[root].possible_calls.push_back(at->second);
  }

  void make_root(std::size_t root) {
    nodes_[root].is_reached = nodes_[root].module.is_checked_by_root = true;
    for (std::vector<std::size_t> pending{root}; !pending.empty();) {
      const GraphNode& caller = nodes_[pending.back()];
      pending.pop_back();
      const auto reach = [&](const std::vector<std::size_t>& calls, bool is_followed) {
        const bool is_checked = is_followed && caller.module.is_checked_by_root && caller.loads;
        for (const std::size_t index : calls) {
          GraphNode& called = nodes_[index];
          if (called.is_reached && (called.module.is_checked_by_root || !is_checked)) continue;
          called.is_reached = true;
          called.module.root = nodes_[root].module.directory;
          called.module.is_checked_by_root = is_checked;
          pending.push_back(index);
        }
      };
      reach(caller.calls, true);
      // The root's values may differ from the defaults of a module that it calls.
      reach(caller.computed_calls, &caller == &nodes_[root]);
      reach(caller.possible_calls, false);
    }
  }

  /// The given directories come first.
  std::vector<GraphNode> nodes_{};
  std::size_t given_ = 0;
  std::map<std::string, std::size_t> indexes_{};
};

}  // namespace

std::vector<TreeModule> module_tree(const std::vector<std::string>& directories,
                                    const std::optional<tfpp::Target>& target) {
  return CallGraph(directories, target).modules();
}

std::string identity_of(const std::string& path) { return ModuleFolders::identity_of(path); }

}  // namespace tfpp_command
