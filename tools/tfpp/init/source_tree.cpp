// SPDX-License-Identifier: BSL-1.0
#include "source_tree.hpp"

#include "../outcome.hpp"
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/project/copied_files.hpp>
#include <tfpp/impl/project/paths.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform/program.hpp>

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <optional>
#include <sstream>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

namespace fs = std::filesystem;
using tfpp::detail::joined;

bool is_within(const fs::path& path, const fs::path& folder) {
  return tfpp::PathText(path / "").starts_with(tfpp::PathText(folder / ""));
}

/// Asks Git which files it ignores.
class GitRules {
 public:
  /// Returns whether Git ignores the file at `real`, which is below `top`.
  bool ignores(const fs::path& real, const fs::path& top) {
    // Git does not look into a repository inside another, such as a submodule.
    fs::path folder = top;
    for (const fs::path& part : real.lexically_relative(top)) {
      if (asked_.insert(folder).second) ask(folder, folder == top);
      folder /= part;
      if (ignored_.contains(folder)) return true;
    }
    return false;
  }

  [[nodiscard]] bool is_forced(const fs::path& real) const { return forced_.contains(real); }

 private:
  void ask(const fs::path& folder, bool is_top) {
    bool is_in_repository = exists(folder / ".git");
    for (fs::path above = folder; is_top && !is_in_repository && above.has_relative_path();)
      is_in_repository = exists((above = above.parent_path()) / ".git");
    if (!is_in_repository && !exists(folder / ".gitignore")) return;
    // The rules of a repository that ignores the whole tree say nothing about its files.
    if (is_in_repository && git(folder, {"check-ignore", "-q", "."}).status != 0) {
      list(folder, {"ls-files", "--others"}, ignored_);
      list(folder, {"ls-files", "--cached"}, forced_);
    } else if (!tfpp::detail::is_in_any(folder.string() + '/', covered_)) {
      const tfpp::TemporaryDirectory empty;
      git(empty.path(), {"init", "--quiet"});
      list(folder,
           {"--git-dir", (empty.path() / ".git").string(), "--work-tree=.", "ls-files", "--others"},
           ignored_);
    }
    covered_.insert(folder.string());
  }

  static tfpp::CommandOutput git([[maybe_unused]] const fs::path& folder,
                                 [[maybe_unused]] const std::vector<std::string>& words) {
#ifdef _WIN32
    throw CommandError(
        "cannot tell which files Git ignores, and those may hold secrets, because tfpp cannot run "
        "git on Windows; "
        "convert in WSL, or convert a copy of the committed files that is outside any repository "
        "and has no .gitignore");
#else
    if (tfpp::detail::find_on_path("git").empty())
      throw CommandError("cannot tell which files of " + folder.string() +
                         " Git ignores, and those may hold secrets; install git");
    return tfpp::TerraformProgram("git", {"-c", "core.fsmonitor=false"}).run(words, folder);
#endif
  }

  static void list(const fs::path& folder, std::vector<std::string> words,
                   std::set<fs::path>& paths) {
    words.insert(words.end(), {"--ignored", "--exclude-standard", "-z"});
    const tfpp::CommandOutput output = git(folder, words);
    if (output.status != 0)
      throw CommandError(joined({"cannot tell which files of ", folder.string(),
                                 " Git ignores: ", output.err.substr(0, output.err.find('\n'))}));
    std::istringstream names(output.out);
    for (std::string name; std::getline(names, name, '\0');)
      paths.insert(folder / name.substr(0, name.find_last_not_of('/') + 1));
  }

  std::set<fs::path> asked_{};
  /// The folders for which Git has answered.
  std::set<std::string> covered_{};
  std::set<fs::path> ignored_{};
  std::set<fs::path> forced_{};
};

/// Returns whether the directory of a zip archive has an entry `tfplan`.
bool is_plan_archive(std::string_view zip) {
  constexpr std::string_view entry = "PK\1\2";
  constexpr std::size_t name_size = 28;
  constexpr std::size_t name = 46;
  for (auto at = zip.find(entry); at != std::string_view::npos && at + name < zip.size();
       at = zip.find(entry, at + 1))
    if (zip[at + name_size] == 6 && zip.substr(at + name).starts_with("tfplan")) return true;
  return false;
}

/// Recognizes states and plans by their names or their contents.
std::optional<Omission> as_state_or_plan(const std::string& name, const fs::path& file) {
  if (tfpp::detail::FileName(name).suffixes != nullptr) return std::nullopt;
  std::string start(300, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  if (tfpp::detail::is_state_text(start) ||
      (name.find(".tfstate") != std::string::npos && tfpp::detail::is_state(name, file.string())))
    return Omission::state;
  const bool is_shown_as_json = start.starts_with('{') &&
                                start.find("\"format_version\"") != std::string::npos &&
                                start.find("\"terraform_version\"") != std::string::npos;
  if (is_shown_as_json || ('.' + name).ends_with(".tfplan") ||
      (start.starts_with("PK\3\4") && is_plan_archive(tfpp::detail::copied_text(file.string()))))
    return Omission::plan;
  return std::nullopt;
}

class TreeReader {
 public:
  TreeReader(fs::path top, fs::path project)
      : tree_{std::move(top)}, project_(std::move(project)) {}

  [[nodiscard]] SourceTree read() && {
    add_folder(".", tree_.top);
    return std::move(tree_);
  }

 private:
  void add_folder(const std::string& folder, const fs::path& real_folder) {
    open_.insert(real_folder);
    for (const std::string& name : tfpp::detail::sorted_entries(real_folder.string())) {
      if (name == "." || name == "..") continue;
      const std::string path = tfpp::detail::path_in(folder, name);
      std::error_code error;
      const fs::path real = canonical(real_folder / filesystem_path(name), error);
      if (real == project_) continue;
      if (const std::optional<Omission> reason = omission_of(path, real)) {
        tree_.left_out.emplace(path, *reason);
      } else if (is_directory(real)) {
        add_folder(path, real);
      } else {
        tree_.files.insert(path);
        if (git_.is_forced(real)) tree_.forced.insert(path);
      }
    }
    open_.erase(real_folder);
  }

  /// @param real Empty for a link that leads nowhere.
  std::optional<Omission> omission_of(const std::string& path, const fs::path& real) {
    const std::string name = filesystem_path(path).filename().string();
    if (tfpp::detail::is_tool_data(name)) return Omission::tool_data;
    // With mingw-w64, `canonical` follows no link, so its target may be outside the tree.
    if (real.empty() || is_other(real) || open_.contains(real) ||
        tfpp::detail::system::is_link(tfpp::PathText(real)))
      return Omission::unusable;
    if (!tree_.contains(real)) return Omission::outside;
    for (const fs::path& part : real.lexically_relative(tree_.top))
      if (tfpp::detail::is_tool_data(part.string())) return Omission::tool_data;
    // An ignored folder is read too, because it may hold a state that must move.
    if (is_directory(real))
      return tfpp::detail::is_state(name, real.string()) ? std::optional(Omission::state)
                                                         : std::nullopt;
    if (const auto secret = as_state_or_plan(name, real)) return secret;
    if (git_.ignores(tree_.top / filesystem_path(path), tree_.top) || git_.ignores(real, tree_.top))
      return Omission::ignored;
    return tfpp::detail::is_project_path(path) ? std::nullopt : std::optional(Omission::unusable);
  }

  SourceTree tree_;
  fs::path project_;
  GitRules git_{};
  /// The folders that are being read. A link to one of them would never end.
  std::set<fs::path> open_{};
};

}  // namespace

std::string SourceTree::shown(const std::string& path) const {
  const fs::path file = path == "." ? top : top / filesystem_path(path);
  const fs::path here = fs::current_path();
  return tfpp::PathText(is_within(file, here) ? file.lexically_relative(here) : file);
}

std::string SourceTree::path_of(const std::filesystem::path& file) const {
  return file.empty() ? ""
                      : tfpp::PathText(absolute(file).lexically_normal().lexically_relative(top));
}

bool SourceTree::contains(const std::filesystem::path& real) const { return is_within(real, top); }

bool SourceTree::has_files_in(const std::string& folder) const {
  const auto first = files.lower_bound(folder + '/');
  return first != files.end() && first->starts_with(folder + '/');
}

bool is_module_file(const std::string& path) {
  return tfpp::detail::FileName(path).is_configuration() && path[path.rfind('/') + 1] != '.';
}

SourceTree read_source_tree(const std::string& directory, const std::filesystem::path& project) {
  if (!fs::is_directory(filesystem_path(directory)))
    throw CommandError(directory + " is not a directory; pass the folder of the Terraform code");
  const fs::path top = fs::canonical(filesystem_path(directory));
  const fs::path real_project = weakly_canonical(absolute(project));
  if (is_within(real_project, top) && exists(project) && !is_empty(project))
    throw CommandError(joined({project.string(), " holds files of ", directory,
                               ", which must stay as they are; choose a new directory"}));
  return TreeReader(top, real_project).read();
}

std::string omissions_of(const SourceTree& tree) {
  constexpr std::string_view reasons[] = {
      "a state",
      "a plan",
      "the data of a tool",
      "Git ignores it",
      "a link that leads outside",
      "a link that cannot be followed, a special file, or a name with : or \\"};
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
