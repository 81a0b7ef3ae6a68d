// SPDX-License-Identifier: BSL-1.0
#include "tree_needs.hpp"

#include "../needed_files.hpp"
#include "../outcome.hpp"
#include "../terminal.hpp"
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>

#include <filesystem>
#include <iostream>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

class NeedTracer {
 public:
  NeedTracer(const SourceTree& tree, TreeFolders& folders) : tree_(tree), folders_(folders) {}

  [[nodiscard]] TreeNeeds run() && {
    for (const auto& [path, folder] : folders_)
      if (folder.role != FolderRole::module) trace(path, path);
    // The source of a call may be computed.
    for (const auto& [path, folder] : folders_)
      if (folder.roots.empty()) trace(path, path);
    for (const auto& [path, reason] : tree_.left_out) {
      if (tfpp::detail::FileName(path).suffixes != nullptr ||
          path.ends_with(tfpp::detail::dependency_lock_file))
        miss(path, reason, tree_.shown(path), tfpp::detail::folder_of(path));
    }
    if (!tree_.is_in_place) require_inside();
    return std::move(out_);
  }

 private:
  /// Something that a copy of the tree would lack.
  struct Outside {
    std::string line{};
    /// A folder that holds it.
    fs::path holder{};
    std::string root{};
  };

  void require_inside() {
    std::set<std::string> converted;
    for (const auto& [path, folder] : folders_)
      if (!folder.converted.empty()) converted.insert(folder.roots.begin(), folder.roots.end());
    fs::path common = tree_.top;
    std::set<std::string> lines;
    for (const Outside& one : outside_) {
      const bool matters =
          converted.contains(one.root) ||
          (folders_.contains(one.root) && !folders_.at(one.root).converted.empty());
      (matters ? lines : out_.outside).insert(one.line);
      while (matters && !is_within(one.holder, common)) common = common.parent_path();
    }
    if (lines.empty()) return;
    for (const std::string& line : lines) print_line(std::cerr, line);
    throw CommandError(joined({"the code needs modules or files outside ", tree_.shown("."),
                               "; pass --in-place, or --from ",
                               tfpp::detail::shell_word(tfpp::PathText(common))}));
  }

  void trace(const std::string& path, const std::string& root) {
    const auto folder = folders_.find(path);
    if (folder == folders_.end() || !folder->second.roots.insert(root).second) return;
    for (const tfpp::LoadedDirectory& module : folder->second.versions) {
      for (const NeededPath& needed : paths_in_use(module, tree_.shown(root))) {
        const fs::path real = weakly_canonical(absolute(needed.path));
        const std::string inside = tree_.path_of(tree_.is_in_place ? real : needed.path);
        if (!tree_.contains(real) && exists(needed.path) && !needed.is_written)
          leave(real, needed.place, root);
        if (needed.is_module) trace(inside, root);
        // A path that is all computed could be any file.
        if (!needed.is_module && (needed.pattern != "*" || inside != root))
          need(inside, needed, root);
      }
      // A way out of the tree and back in depends on the name of its folder.
      for (const tfpp::BlockView& call : module.partial().modules())
        stay_inside(path, call.argument("source"), root, /*is_source=*/true);
      for (const tfpp::BlockView& settings : module.partial().blocks("terraform"))
        if (const tfpp::BlockView backend = settings.static_block("backend");
            backend.label(0) == "local" && path == root)
          add_state(root, backend.argument("path"), out_.absolute_states);
      for (const tfpp::BlockView& state : module.partial().blocks("data"))
        if (state.argument("backend").try_as<std::string>() == "local")
          add_state(root, tfpp::detail::if_literal(state.argument("config"))["path"],
                    out_.absolute_reads);
    }
  }

  void add_state(const std::string& root, const tfpp::ValueReader& value,
                 std::map<std::string, std::string>& absolute) {
    const std::string path = value.try_as<std::string>().value_or("");
    if (!filesystem_path(path).has_root_path())
      return stay_inside(root, value, root, /*is_source=*/false);
    absolute.emplace(tfpp::PathText(weakly_canonical(filesystem_path(path))), tree_.shown(root));
  }

  void stay_inside(const std::string& folder, const tfpp::ValueReader& value,
                   const std::string& root, bool is_source) {
    const std::string way = value.try_as<std::string>().value_or("");
    const fs::path path = (filesystem_path(folder) / filesystem_path(way)).lexically_normal();
    if (*path.begin() != ".." || (is_source && !exists(tree_.top / path))) return;
    fs::path above = tree_.top;
    for (const fs::path& part : path)
      if (part == "..") above = above.parent_path();
    outside_.push_back({joined({tree_.shown(folder), ": needs ", way}), above, root});
  }

  void need(const std::string& path, const NeededPath& needed, const std::string& root) {
    const std::string start = tfpp::detail::path_in(path, "");
    const auto matches = [&](const std::string& file) {
      return file == path ||
             (file.starts_with(start) &&
              tfpp::detail::matches_glob(needed.pattern.empty() ? "*" : needed.pattern,
                                         std::string_view(file).substr(start.size())));
    };
    const auto is_near = [&](const std::string& file) {
      return path == "." || file.starts_with(path);
    };
    const std::string first = path == "." ? "" : path;
    if (needed.is_written) {
      for (auto at = tree_.files.lower_bound(first); at != tree_.files.end() && is_near(*at); ++at)
        if (matches(*at)) out_.written.emplace(*at, needed.place);
    }
    for (auto at = tree_.left_out.lower_bound(first);
         at != tree_.left_out.end() && is_near(at->first); ++at)
      if (matches(at->first)) miss(at->first, at->second, needed.place, root);
  }

  void miss(const std::string& path, Omission reason, const std::string& place,
            const std::string& root) {
    if (reason == Omission::outside) leave(canonical(tree_.file(path)), place, root);
    if (reason == Omission::ignored || reason == Omission::secret || reason == Omission::encrypted)
      out_.missed.insert(path);
  }

  void leave(const fs::path& real, const std::string& place, const std::string& root) {
    outside_.push_back({joined({place, ": needs ", tfpp::PathText(real)}), real, root});
  }

  const SourceTree& tree_;
  TreeFolders& folders_;
  TreeNeeds out_{};
  std::vector<Outside> outside_{};
};

}  // namespace

TreeNeeds trace_needs(const SourceTree& tree, TreeFolders& folders) {
  return NeedTracer(tree, folders).run();
}

}  // namespace tfpp_command
