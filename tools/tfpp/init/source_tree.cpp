// SPDX-License-Identifier: BSL-1.0
#include "source_tree.hpp"

#include "../files.hpp"
#include "../outcome.hpp"
#include "git.hpp"
#include "secret_files.hpp"
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/copied_files.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>

#include <cerrno>
#include <cstddef>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

class TreeReader {
 public:
  TreeReader(SourceTree tree, fs::path project)
      : tree_(std::move(tree)), project_(std::move(project)) {}

  [[nodiscard]] SourceTree read() && {
    add_folder(".", tree_.top);
    // In place, only a configuration file goes anywhere else.
    std::vector<std::string> taken;
    for (const std::string& path : tree_.files)
      if (!tree_.is_in_place || is_module_file(path)) taken.push_back(path);
    for (const auto& [path, reason] : tree_.left_out)
      if (reason == Omission::state && tree_.tracked.contains(path)) taken.push_back(path);
    for (const std::string& path : filtered_files(tree_.top, taken)) {
      // A state still moves, but must not be committed in clear.
      tree_.files.contains(path) ? tree_.leave_out(path, Omission::encrypted)
                                 : void(tree_.encrypted_states.insert(path));
    }
    return std::move(tree_);
  }

 private:
  void add_folder(const std::string& folder, const fs::path& real_folder) {
    std::set<std::string> names;
    if (!tfpp::detail::system::for_each_entry(
            tfpp::PathText(real_folder), [&](std::string_view name) { names.emplace(name); })) {
      if (folder == ".") tfpp::detail::fail_file("read", tree_.shown(folder), errno);
      return tree_.leave_out(folder, Omission::unreadable);
    }
    open_.insert(real_folder);
    for (const std::string& name : names) {
      if (name == "." || name == "..") continue;
      const std::string path = tfpp::detail::path_in(folder, name);
      std::error_code error;
      const fs::path entry = real_folder / filesystem_path(name);
      const fs::path real = is_symlink(entry, error) ? canonical(entry, error) : entry;
      // In place, a link to a folder shows nothing that is not also elsewhere.
      if (real == project_ || (tree_.is_in_place && real != entry && is_directory(real, error)))
        continue;
      if (const std::optional<Omission> reason = omission_of(path, real)) {
        tree_.left_out.emplace(path, *reason);
      } else if (is_directory(real)) {
        add_folder(path, real);
      } else {
        tree_.files.insert(path);
        if (real != tree_.file(path)) tree_.links.insert(path);
      }
    }
    open_.erase(real_folder);
  }

  /// @param real Empty for a link that leads nowhere.
  std::optional<Omission> omission_of(const std::string& path, const fs::path& real) {
    const std::string name = path.substr(path.rfind('/') + 1);
    if (tfpp::detail::is_tool_data(name)) return Omission::tool_data;
    std::error_code error;
    const fs::file_status kind = status(real, error);
    if (error && !real.empty()) return Omission::unreadable;
    // With mingw-w64, `canonical` follows no link, so its target may be outside the tree.
    if (real.empty() || is_other(kind) || open_.contains(real) ||
        tfpp::detail::system::is_link(tfpp::PathText(real)))
      return Omission::unusable;
    if (!tree_.contains(real)) return Omission::outside;
    for (const fs::path& part : real.lexically_relative(tree_.top))
      if (tfpp::detail::is_tool_data(part.string())) return Omission::tool_data;
    // An ignored folder is read too, because it may hold a state that must move.
    if (is_directory(kind))
      return tfpp::detail::is_state(name, tfpp::PathText(real))
                 ? std::optional(state_folder(path, real))
                 : std::nullopt;
    const bool is_ignored =
        git_.ignores(tree_.file(path), tree_.top) || git_.ignores(real, tree_.top);
    if (git_.tracks(real)) tree_.tracked.insert(path);
    if (const auto secret = tree_.is_in_place ? std::nullopt : as_state_or_plan(name, real))
      return secret;
    if (is_ignored) return Omission::ignored;
    if (!tree_.is_in_place && !git_.tracks(real) && is_usual_secret(name, real))
      return Omission::secret;
    return tfpp::detail::is_project_path(path) ? std::nullopt : std::optional(Omission::unusable);
  }

  /// Notes whether Git tracks the state of any workspace in Terraform's folder for them.
  Omission state_folder(const std::string& path, const fs::path& real) {
    std::error_code error;
    for (const fs::directory_entry& workspace : fs::directory_iterator(real, error)) {
      const fs::path state = workspace.path() / tfpp::detail::default_state_file;
      if (!git_.ignores(state, tree_.top) && git_.tracks(state)) tree_.tracked.insert(path);
    }
    return Omission::state;
  }

  SourceTree tree_;
  fs::path project_;
  GitRules git_{};
  /// The folders that are being read. A link to one of them would never end.
  std::set<fs::path> open_{};
};

}  // namespace

std::filesystem::path SourceTree::file(const std::string& path) const {
  return path == "." ? top : top / filesystem_path(path);
}

std::string SourceTree::shown(const std::string& path) const {
  const fs::path here = fs::current_path();
  return tfpp::PathText(is_within(file(path), here) ? file(path).lexically_relative(here)
                                                    : file(path));
}

std::string SourceTree::path_of(const std::filesystem::path& file) const {
  return file.empty() ? ""
                      : tfpp::PathText(absolute(file).lexically_normal().lexically_relative(top));
}

std::string SourceTree::path_of_option(const std::string& given) const {
  const fs::path written = (absolute(filesystem_path(given)) / "").lexically_normal().parent_path();
  std::error_code error;
  fs::path place = weakly_canonical(written.parent_path(), error) / written.filename();
  if (is_directory(written, error) && !contains(place)) place = canonical(written);
  if (!exists(place, error) || !contains(place))
    place = (top / filesystem_path(given) / "").lexically_normal().parent_path();
  return tfpp::PathText(place.lexically_relative(top));
}

bool SourceTree::contains(const std::filesystem::path& real) const { return is_within(real, top); }

bool SourceTree::has_files_in(const std::string& folder) const {
  const auto first = files.lower_bound(folder + '/');
  return first != files.end() && first->starts_with(folder + '/');
}

void SourceTree::leave_out(const std::string& path, Omission reason) {
  left_out.emplace(path, reason);
  files.erase(std::string(path));
}

bool is_within(const fs::path& path, const fs::path& folder) {
  return tfpp::PathText(path / "").starts_with(tfpp::PathText(folder / ""));
}

SourceTree read_source_tree(const fs::path& top, const fs::path& project, bool is_in_place) {
  return TreeReader({top, is_in_place}, project).read();
}

std::string omissions_of(const SourceTree& tree) {
  constexpr std::string_view reasons[] = {
      "a state",
      "a plan",
      "the data of a tool",
      "Git ignores it",
      "a link that leads outside",
      "a link that cannot be followed, a special file, or a name with : or \\",
      "it cannot be read",
      "it holds a secret, and Git does not track it",
      "a Git filter encrypts it"};
  std::map<std::string, std::string_view> shown;
  for (const auto& [path, reason] : tree.left_out) {
    std::size_t end = reason == Omission::ignored ? path.find('/') : std::string::npos;
    while (end != std::string::npos && tree.has_files_in(path.substr(0, end)))
      end = path.find('/', end + 1);
    shown.emplace(end == std::string::npos ? path : path.substr(0, end + 1),
                  reasons[static_cast<std::size_t>(reason)]);
  }
  std::string out;
  for (const auto& [path, reason] : shown)
    out += joined({"  ", tfpp::detail::text::printable(path), " (", reason, ")\n"});
  return out;
}

}  // namespace tfpp_command
