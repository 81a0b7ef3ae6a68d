// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/load_directory.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a path has the suffix of a format that Terraform can decode.
inline bool is_decoded(std::string_view path) noexcept {
  return grammar::has_word("csv json yaml yml", path.substr(path.rfind('.') + 1));
}

/// Returns each path in `text` that has `..`, starting at the first `..`.
inline std::set<std::string> ways_in(std::string_view text) {
  std::set<std::string> out;
  for (std::size_t at = 0, end = 0; (at = text.find("..", end)) != std::string_view::npos;) {
    end = (std::min)(text.find_first_of("\"'$%\\, \r\n", at), text.size());
    const std::string way(text.substr(at, end - at));
    const bool is_open = text.substr(end).starts_with('$') || text.substr(end).starts_with('%');
    const bool is_step = way.starts_with("../") ||
                         (way == ".." && at != 0 && (text[at - 1] == '"' || text[at - 1] == '/'));
    if (is_step && !belongs_to_tool(way)) out.insert(is_open ? way + '*' : way);
  }
  return out;
}

/// Where the unknown part of a path may lead: to each module that a root calls, and along each
/// `..` in the files of the root and those modules. In a pattern, `*` stands for any text.
class WaysOut {
 public:
  explicit WaysOut(const RootVersion& version) : is_in_project_(version.shared_files) {
    const OfferedValues offered(version);
    for (const auto& file : offered.by_file())
      for (const auto& [name, value] : file.second) ways_.merge(ways_in(value ? value.json() : ""));
    add_module(*version.directory, {});
    add_data(version.directory->path() + '/');
    // Links can give a folder any number of paths.
    for (std::size_t next = 0; next < modules_.size() && next < most_guesses; ++next) {
      const std::string module = modules_[next];
      add_module(load_directory(joined({version.directory->path(), "/", module}),
                                {.target = version.target}),
                 module);
    }
  }

  /// Returns false if `guesses` would miss a way, or return too many.
  [[nodiscard]] bool can_guess(const std::string& pattern) const noexcept {
    if (adds_steps_up_ && !is_in_project_ && pattern.starts_with('*') &&
        pattern.find("../") == std::string::npos)
      return false;
    return modules_.size() <= most_guesses && starts_.size() * ways_.size() <= most_guesses;
  }

  /// Returns patterns for the files that `pattern` names if its first `*` leads elsewhere.
  [[nodiscard]] std::set<std::string> guesses(const std::string& pattern) const {
    const std::size_t star = pattern.find('*');
    const std::string before = pattern.substr(0, star);
    const std::string after = pattern.substr(star + 1);
    std::set<std::string> out;
    if (!before.empty() && !before.ends_with('/')) return out;
    for (const std::string& start : before.empty() ? starts_ : std::set{before}) {
      if (before.empty() && !start.empty()) out.insert(start + pattern);
      if (before.empty()) out.insert(joined({start, ".", after}));
      for (const std::string& way : ways_) add_guesses(out, start, way, before, after);
    }
    return out;
  }

 private:
  static constexpr std::size_t most_guesses = 10'000;

  static bool only_climbs(std::string_view way) noexcept {
    return way.find_first_not_of("./*") == std::string_view::npos;
  }

  /// @param before The part of the pattern before its first `*`.
  /// @param after The rest after it.
  void add_guesses(std::set<std::string>& out, const std::string& start, const std::string& way,
                   std::string_view before, const std::string& after) const {
    const bool is_anywhere = before.empty() || before == "./";
    // A way that only climbs takes in a whole tree. A project is compared as one anyway.
    if (only_climbs(way) && (is_in_project_ || !is_anywhere) &&
        (after.empty() || way.back() == '*'))
      return;
    out.insert(joined({start, way, after}));
    if (matches_glob('*' + after, way) || (before.empty() && way.back() == '*'))
      out.insert(start + way);
    if (is_anywhere && !(only_climbs(way) && is_in_project_))
      out.insert(joined({start, way, "/*", after}));
    // Another value, or a function, may replace the last name.
    const std::string folder = way.substr(0, way.rfind('/'));
    if (!before.empty() || only_climbs(folder)) return;
    out.insert(joined({start, folder, "/*",
                       after.empty() && is_decoded(way) ? way.substr(way.rfind('.')) : after}));
  }

  /// @param path Its path from the root, with a final `/`.
  void add_module(const LoadedDirectory& module, const std::string& path) {
    std::set<std::string> sources;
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
      if (text.find("dirname(") != std::string::npos) ways_.emplace("..");
      adds_steps_up_ = adds_steps_up_ || text.find("dirname(dirname(") != std::string::npos ||
                       text.find("\"..\"") != text.rfind("\"..\"");
      for (const std::string& way : ways_in(text))
        if (!sources.contains(way)) ways_.insert(way);
    }
  }

  /// A data file may list others.
  void add_data(const std::string& root) {
    for (const std::string& file : files_below(root)) {
      int error = 0;
      if (!is_decoded(file)) continue;
      for (const std::string& way : ways_in(read_file(root + file, error)))
        if (is_decoded(way)) ways_.insert(way);
    }
  }

  bool is_in_project_;
  /// Whether a path may be put together from several steps up.
  bool adds_steps_up_ = false;
  std::vector<std::string> modules_{};
  std::set<std::string> seen_{};
  /// The root, and the modules that use their own path.
  std::set<std::string> starts_{""};
  std::set<std::string> ways_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
