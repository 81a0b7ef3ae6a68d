// SPDX-License-Identifier: BSL-1.0
#include "git.hpp"

#include "../outcome.hpp"
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/temporary_directory.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <sstream>
#include <string_view>
#include <system_error>

namespace tfpp_command {
namespace {

using Words = std::vector<std::string>;

tfpp::CommandOutput git([[maybe_unused]] const fs::path& folder,
                        [[maybe_unused]] const Words& words) {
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
  // A hook or a script may have set these for another directory.
  tfpp::RunOptions options;
  for (const char* name : {"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_LITERAL_PATHSPECS"})
    options.environment.push_back({name, std::nullopt});
  return tfpp::TerraformProgram("git", {"-c", "core.fsmonitor=false", "-c", "core.quotePath=false"})
      .run(words, folder, options);
#endif
}

/// Returns the parts of Git's answer. The status 1 only means that nothing matched.
Words answer_of_git(const fs::path& folder, const Words& words, char separator = '\0') {
  const tfpp::CommandOutput output = git(folder, words);
  if (output.status > 1)
    throw CommandError(joined({"cannot tell which files of ", tfpp::PathText(folder),
                               " Git ignores: ", output.err.substr(0, output.err.find('\n'))}));
  Words parts;
  std::istringstream text(output.out);
  for (std::string part; std::getline(text, part, separator);) parts.push_back(part);
  return parts;
}

/// Likewise for a command that ends with `paths`, of which a command line holds only some.
Words answer_for_paths(const fs::path& folder, const Words& words, const Words& paths,
                       char separator = '\0') {
  constexpr std::size_t batch = 400;
  Words parts;
  for (std::size_t first = 0; first < paths.size(); first += batch) {
    Words command = words;
    command.emplace_back("--");
    for (std::size_t i = first; i < paths.size() && i < first + batch; ++i)
      command.push_back("./" + paths[i]);
    parts.append_range(answer_of_git(folder, command, separator));
  }
  return parts;
}

/// Lets Git apply the rules of a folder that is in no repository.
class BorrowedRepository {
 public:
  BorrowedRepository() { git(empty_.path(), {"init", "--quiet"}); }

  [[nodiscard]] Words command(const Words& words) const {
    Words all{"--git-dir", (empty_.path() / ".git").string(), "--work-tree=."};
    all.insert(all.end(), words.begin(), words.end());
    return all;
  }

 private:
  tfpp::TemporaryDirectory empty_{};
};

/// Such a file lists what to keep, as in a home directory, and says nothing about a tree below.
bool ignores_everything(const fs::path& rules) {
  int error = 0;
  const std::string text = tfpp::detail::read_file(tfpp::PathText(rules), error);
  return std::ranges::any_of(tfpp::detail::text::lines_of(text), [](std::string_view line) {
    return line.contains('*') && line.find_first_not_of("*/ \r\n") == std::string_view::npos;
  });
}

}  // namespace

bool GitRules::ignores(const fs::path& real, const fs::path& top) {
  // Git does not look into a repository inside another, such as a submodule.
  fs::path folder = top;
  for (const fs::path& part : real.lexically_relative(top)) {
    if (asked_.insert(folder).second) ask(folder, folder == top);
    folder /= part;
    if (ignored_.contains(folder)) return true;
  }
  return false;
}

void GitRules::ask(const fs::path& folder, bool is_top) {
  const auto list = [&](const Words& words) {
    std::set<fs::path> paths;
    for (const std::string& name : answer_of_git(folder, words))
      paths.insert(folder / name.substr(0, name.find_last_not_of('/') + 1));
    return paths;
  };
  const Words ignored{"ls-files", "--others", "--ignored", "--exclude-standard", "-z"};
  const bool is_in_repository = is_top ? !repository_of(folder).empty() : exists(folder / ".git");
  const std::vector<fs::path> outer = is_top ? rule_files_above(folder) : std::vector<fs::path>();
  if (!is_in_repository && !exists(folder / ".gitignore") && outer.empty()) return;
  if (is_in_repository && git(folder, {"check-ignore", "-q", "."}).status != 0) {
    ignored_.merge(list(ignored));
    tracked_.merge(list({"ls-files", "--cached", "-z"}));
  } else if (!tfpp::detail::is_in_any(folder.string() + '/', covered_)) {
    // The tree is in no repository, or in one that ignores it as a whole. The rules above it still
    // say which names are secret, but not which configuration is wanted.
    const BorrowedRepository borrowed;
    ignored_.merge(list(borrowed.command(ignored)));
    for (const fs::path& rules : outer) {
      if (ignores_everything(rules)) continue;
      for (const fs::path& path : list(borrowed.command(
               {"ls-files", "--others", "--ignored", "-z", "--exclude-from=" + rules.string()})))
        if (!tfpp::detail::FileName(path.string()).is_configuration()) ignored_.insert(path);
    }
  }
  covered_.insert(folder.string());
}

fs::path repository_of(const fs::path& folder) {
  std::error_code error;
  for (fs::path at = folder;; at = at.parent_path()) {
    if (exists(at / ".git", error)) return at;
    if (!at.has_relative_path()) return {};
  }
}

std::vector<fs::path> rule_files_above(const fs::path& folder) {
  const fs::path top = repository_of(folder);
  std::vector<fs::path> files;
  for (fs::path at = folder; at != top && at.has_relative_path();)
    files.push_back((at = at.parent_path()) / ".gitignore");
  if (!top.empty()) files.push_back(top / ".git/info/exclude");
  std::error_code error;
  std::erase_if(files, [&](const fs::path& file) { return !is_regular_file(file, error); });
  return files;
}

std::map<IgnoreRule, std::vector<std::string>> rules_that_hide(
    const fs::path& folder, const std::vector<std::string>& paths) {
  const fs::path top = repository_of(folder);
  std::optional<BorrowedRepository> borrowed;
  const Words words{"check-ignore", "--verbose"};
  std::map<IgnoreRule, std::vector<std::string>> out;
  // A line is FILE:NUMBER:RULE, a tab, and the path.
  for (const std::string& line : answer_for_paths(
           folder, top.empty() ? borrowed.emplace().command(words) : words, paths, '\n')) {
    const std::size_t tab = line.rfind("\t./");
    const std::size_t file = line.find(':');
    const std::size_t rule = line.find(':', file + 1) + 1;
    if (tab == std::string::npos || line[rule] == '!') continue;
    out[{(top.empty() ? folder : top) / filesystem_path(line.substr(0, file)),
         line.substr(rule, tab - rule)}]
        .push_back(line.substr(tab + 3));
  }
  return out;
}

std::set<std::string> filtered_files(const fs::path& folder,
                                     const std::vector<std::string>& paths) {
  std::set<std::string> out;
  if (repository_of(folder).empty()) return out;
  // Each file has three parts: its path, the attribute, and the value.
  const Words parts = answer_for_paths(folder, {"check-attr", "-z", "filter"}, paths);
  for (std::size_t i = 2; i < parts.size(); i += 3)
    if (!tfpp::grammar::has_word("lfs unset unspecified", parts[i])) out.insert(paths.at(i / 3));
  return out;
}

std::set<std::string> files_with_added_returns(const fs::path& folder,
                                               const std::vector<std::string>& paths) {
  std::set<std::string> out;
  if (repository_of(folder).empty()) return out;
  for (const std::string& line :
       answer_for_paths(folder, {"--literal-pathspecs", "ls-files", "--eol", "-z"}, paths))
    if (line.starts_with("i/lf ") && !line.contains(" w/lf "))
      out.insert(line.substr(line.find('\t') + 1));
  return out;
}

}  // namespace tfpp_command
