// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/load_directory.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where the unknown part of a path may lead: to each module that a root calls, and along each
/// `..` in the root, those modules and its variable files. In a pattern, `*` stands for any text.
class WaysOut {
 public:
  explicit WaysOut(const RootVersion& version) : is_in_project_(version.shared_files) {
    const OfferedValues offered(version);
    for (const auto& file : offered.by_file())
      for (const auto& [name, value] : file.second) add_ways(value ? value.json() : "", {});
    add_module(*version.directory, {});
    // Links can give a folder any number of paths.
    for (std::size_t next = 0; next < modules_.size() && next < most_guesses; ++next) {
      const std::string module = modules_[next];
      add_module(load_directory(joined({version.directory->path(), "/", module}),
                                {.target = version.target}),
                 module);
    }
  }

  /// Returns whether `guesses` would return too much.
  [[nodiscard]] bool are_too_many() const noexcept {
    return modules_.size() > most_guesses || starts_.size() * ways_.size() > most_guesses;
  }

  /// Returns patterns for the files that `pattern` names if its first `*` leads elsewhere.
  [[nodiscard]] std::set<std::string> guesses(const std::string& pattern) const {
    const std::size_t star = pattern.find('*');
    const std::string before = pattern.substr(0, star);
    const std::string after = pattern.substr(star + 1);
    const bool is_anywhere = before.empty() || before == "./";
    std::set<std::string> out;
    if (!before.empty() && !before.ends_with('/')) return out;
    for (const std::string& start : before.empty() ? starts_ : std::set{before}) {
      if (before.empty() && !start.empty()) out.insert(start + pattern);
      for (const std::string& way : ways_) {
        // A way that only climbs takes in a whole tree. A project is compared as one anyway.
        const bool only_climbs = way.find_first_not_of("./*") == std::string::npos;
        if (only_climbs && (is_in_project_ || !is_anywhere) && (after.empty() || way.back() == '*'))
          continue;
        out.insert(joined({start, way, after}));
        if (matches_glob('*' + after, way)) out.insert(start + way);
        if (is_anywhere && !(only_climbs && is_in_project_))
          out.insert(joined({start, way, "/*", after}));
      }
    }
    return out;
  }

 private:
  static constexpr std::size_t most_guesses = 10'000;

  /// @param path Its path from the root, with a final `/`.
  void add_module(const LoadedDirectory& module, const std::string& path) {
    std::set<std::string, std::less<>> sources;
    for (const BlockView& call : module->modules()) {
      const std::string_view source = *sources.emplace(text_in(call.get("source"))).first;
      const std::string called =
          PathText(filesystem_path(joined({path, source, "/"})).lexically_normal());
      if (ModuleFolders::is_local(source) && seen_.insert(called).second)
        modules_.push_back(called);
    }
    for (const LoadedFile& file : module.files()) {
      const std::string& text = DocumentAccess::source(file.document).text;
      if (text.find("path.module") != std::string::npos) starts_.insert(path);
      add_ways(text, sources);
    }
  }

  void add_ways(std::string_view text, const std::set<std::string, std::less<>>& except) {
    if (text.find("dirname(") != std::string_view::npos) ways_.emplace("..");
    for (std::size_t at = 0, end = 0; (at = text.find("..", end)) != std::string_view::npos;) {
      end = (std::min)(text.find_first_of("\"$%\\ \n", at), text.size());
      const std::string way(text.substr(at, end - at));
      const bool is_open = text.substr(end).starts_with('$') || text.substr(end).starts_with('%');
      const bool is_step = way.starts_with("../") ||
                           (way == ".." && at != 0 && (text[at - 1] == '"' || text[at - 1] == '/'));
      if (is_step && !except.contains(way) && !belongs_to_tool(way))
        ways_.insert(is_open ? way + '*' : way);
    }
  }

  bool is_in_project_;
  std::vector<std::string> modules_{};
  std::set<std::string> seen_{};
  /// The root, and the modules that use their own path.
  std::set<std::string> starts_{""};
  std::set<std::string> ways_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
