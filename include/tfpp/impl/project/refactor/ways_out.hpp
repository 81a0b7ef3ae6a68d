// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/files/load/parse_value.hpp>
#include <tfpp/impl/project/refactor/variable_files.hpp>
#include <tfpp/impl/project/refactor/written_ways.hpp>
#include <tfpp/load_directory.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where the unknown part of a path may lead: to each module that a root calls, and along each
/// `..` in the values of the root and those modules. In a pattern, `*` stands for any text.
class WaysOut {
 public:
  explicit WaysOut(const RootVersion& version) : is_in_project_(version.shared_files) {
    const OfferedValues offered(version);
    WrittenWays written;
    for (const auto& file : offered.by_file())
      for (const auto& [name, value] : file.second) written.add_input(name, value);
    add_module(*version.directory, {}, written);
    const std::string root = version.directory->path() + '/';
    add_data(root);
    // Links can give a folder any number of paths.
    for (std::size_t next = 0; next < modules_.size() && next < most_guesses; ++next) {
      const std::string module = modules_[next];
      add_module(load_directory(root + module, {.target = version.target}), module, written);
    }
    ways_.merge(written.ways());
    if (!is_in_project_) add_outside_data(root);
  }

  /// Returns false if `guesses` would return too many.
  [[nodiscard]] bool can_guess() const noexcept {
    return modules_.size() <= most_guesses && starts_.size() * ways_.size() <= most_guesses;
  }

  /// Returns patterns for the files that `pattern` names if its first `*` leads elsewhere.
  [[nodiscard]] std::set<std::string> guesses(const std::string& pattern) const {
    const std::size_t star = pattern.find('*');
    const std::string before = pattern.substr(0, star);
    const std::string after = pattern.substr(star + 1);
    std::set<std::string> out;
    if (!before.empty() && !before.ends_with('/')) return out;
    // Any folder above the root can be cut out of its absolute path.
    if (has_absolute_path_ && before.empty() && after.starts_with('/') &&
        !after.starts_with("/*")) {
      for (std::string up = ".."; up.size() < longest_climb; up += "/..") out.insert(up + after);
    }
    for (const std::string& start : before.empty() ? starts_ : std::set{before}) {
      if (before.empty() && !start.empty()) out.insert(start + pattern);
      if (before.empty()) out.insert(joined({start, ".", after}));
      for (const std::string& way : ways_) add_guesses(out, start, way, before, after);
    }
    return out;
  }

 private:
  static constexpr std::size_t most_guesses = 10'000;
  static constexpr std::size_t longest_climb = 48;

  /// @param before The part of the pattern before its first `*`.
  /// @param after The rest after it.
  void add_guesses(std::set<std::string>& out, const std::string& start, const std::string& way,
                   std::string_view before, const std::string& after) const {
    const bool is_anywhere = before.empty() || before == "./";
    // A way that only climbs takes in a whole tree. A project is compared as one anyway.
    if (only_climbs(way) && (is_in_project_ || !is_anywhere) &&
        (after.empty() || way.back() == '*'))
      return;
    // The steps up in a pattern are among the ways, and are not taken twice.
    if (only_climbs(way) && !is_anywhere && only_climbs(before)) return;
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
  void add_module(const LoadedDirectory& module, const std::string& path, WrittenWays& written) {
    for (const BlockView& call : module->modules()) {
      const std::string called = WrittenWays::called_by(call, path);
      if (!called.empty() && seen_.insert(called).second) modules_.push_back(called);
    }
    for (const LoadedFile& file : module.files()) {
      const std::string& text = DocumentAccess::source(file.document).text;
      if (text.find("path.module") != std::string::npos) starts_.insert(path);
      has_absolute_path_ = has_absolute_path_ || text.find("path.cwd") != std::string::npos ||
                           text.find("abspath(") != std::string::npos;
    }
    written.add_module(path, *module);
  }

  /// Returns JSON without the escapes that some programs write for `/` and for letters beyond
  /// ASCII.
  static std::string unescaped(const std::string& text) {
    if (text.find('\\') == std::string::npos) return text;
    constexpr grammar::Reading reading = grammar::Reading::literal_data;
    const ParsedValue parsed = parse_value(text, reading);
    return parsed ? ValueReader(parsed.value(), {{}, {}, reading}).json() : text;
  }

  /// A data file may list others.
  void add_list(const std::string& file) {
    constexpr std::uintmax_t longest_note = 4096;
    const std::filesystem::path path = filesystem_path(file).lexically_normal();
    std::error_code unknown_size;
    const bool may_list =
        is_decoded(file) || file.ends_with(".txt") || file.ends_with("tpl") ||
        (!file.ends_with(".md") && std::filesystem::file_size(path, unknown_size) <= longest_note);
    if (!may_list || FileName(file).suffixes != nullptr || !lists_.emplace(PathText(path)).second)
      return;
    int error = 0;
    const std::string text = unescaped(read_file(file, error));
    for (const std::string& way : ways_in(text)) {
      const bool is_data = is_decoded(way) || way.ends_with(".txt") || way.back() == '*';
      if (is_decoded(file) || text.starts_with(way) || (is_data && !only_climbs(way)))
        ways_.insert(way);
    }
  }

  void add_data(const std::string& folder) {
    if (!lists_.emplace(PathText(filesystem_path(folder).lexically_normal())).second) return;
    for (const std::string& file : files_below(folder)) add_list(folder + file);
  }

  /// Reads the files and folders that the ways name, until those name no others.
  void add_outside_data(const std::string& root) {
    for (std::set<std::string> done; done.size() != ways_.size() && can_guess();) {
      for (const std::string& way : std::set(ways_)) {
        if (!done.insert(way).second || only_climbs(way)) continue;
        const std::string folder = way.back() == '*' ? way.substr(0, way.rfind('/')) : way;
        for (const std::string& start : starts_) {
          const std::string file = joined({root, start, way});
          if (system::type_of(file) == system::FileType::regular) add_list(file);
          if (!only_climbs(folder)) add_data(joined({root, start, folder, "/"}));
        }
      }
    }
  }

  bool is_in_project_;
  std::vector<std::string> modules_{};
  std::set<std::string> seen_{};
  /// The data files and folders that have been searched for ways.
  std::set<std::string> lists_{};
  bool has_absolute_path_ = false;
  /// The root, and the modules that use their own path.
  std::set<std::string> starts_{""};
  std::set<std::string> ways_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
