// SPDX-License-Identifier: BSL-1.0
#include "module_tree.hpp"

#include "directories.hpp"
#include <tfpp/check/module/folders.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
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
    // Loading a module can append to `nodes_`.
    for (std::size_t i = 0; i < nodes_.size(); ++i) load(i, target);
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
  struct Node {
    TreeModule module;
    std::vector<std::size_t> calls{};
    bool loads = true;
    bool is_called = false;
    bool is_reached = false;
  };

  std::size_t index_of(const std::string& directory) {
    const auto [at, is_new] = indexes_.try_emplace(identity_of(directory), nodes_.size());
    if (is_new) nodes_.push_back({{directory}});
    return at->second;
  }

  void load(std::size_t index, const std::optional<tfpp::Target>& target) {
    const tfpp::LoadedDirectory loaded =
        tfpp::load_directory(nodes_[index].module.directory, {.target = target});
    nodes_[index].loads = static_cast<bool>(loaded);
    for (const tfpp::LoadedFile& file : loaded.files()) {
      if (file.document.kind() != tfpp::FileKind::configuration)
        nodes_[index].module.has_files_of_a_root = true;
    }
    for (const tfpp::BlockView& call : loaded->blocks("module")) {
      const std::string source = call.get("source").try_as<std::string>().value_or("");
      if (!ModuleFolders::is_local(source)) continue;
      const std::string path = ModuleFolders::path_of(loaded.path(), source);
      if (!is_directory_path(path)) continue;
      const std::size_t called = index_of(path);
      nodes_[index].calls.push_back(called);
      nodes_[called].is_called = true;
    }
  }

  void make_root(std::size_t root) {
    nodes_[root].is_reached = nodes_[root].module.is_checked_by_root = true;
    for (std::vector<std::size_t> pending{root}; !pending.empty();) {
      const Node& caller = nodes_[pending.back()];
      pending.pop_back();
      for (const std::size_t index : caller.calls) {
        Node& called = nodes_[index];
        if (std::exchange(called.is_reached, true)) continue;
        called.module.root = nodes_[root].module.directory;
        called.module.is_checked_by_root = caller.module.is_checked_by_root && caller.loads;
        pending.push_back(index);
      }
    }
  }

  /// The given directories come first.
  std::vector<Node> nodes_{};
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
