// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/project/refactor/symbols.hpp>
#include <tfpp/impl/project/refactor/ways_out.hpp>

#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Digests of the files that a root may read, by a pattern in which `*` stands for any text.
class DataFiles {
 public:
  /// @param version Must outlive this object.
  explicit DataFiles(const RootVersion& version) noexcept : version_(version) {}

  /// Returns a digest, with `ValueSymbol::unseen` if some of the files cannot be read.
  const std::string& digest_of(const std::string& pattern) {
    const auto [known, is_new] = digests_.try_emplace(pattern);
    if (is_new)
      known->second =
          version_.directory->path().empty() ? std::string{ValueSymbol::unseen} : search(pattern);
    return known->second;
  }

 private:
  /// The state of the search for one pattern.
  struct Search {
    /// The patterns that remain, including those of the files that templates read.
    std::set<std::string> pending{};
    /// The digest of each file that has been read, by its normal path.
    std::map<std::string, std::string> read{};
    /// The files that a pattern names without a guess.
    std::set<std::string> named{};
    /// Whether the current guess has found another file than those.
    bool has_other = false;
  };

  std::string search(const std::string& pattern) {
    Search all{{pattern}};
    std::set<std::string> done;
    std::set<std::string> guessed;
    std::string out;
    while (!all.pending.empty()) {
      const auto [next, is_new] = done.insert(*all.pending.begin());
      all.pending.erase(all.pending.begin());
      if (!is_new) continue;
      out += digest_of_matches(*next, all, /*is_guess=*/false);
      if (next->find('*') == std::string::npos) continue;
      if (!ways_) ways_.emplace(version_);
      if (!ways_->can_guess()) return out + ValueSymbol::unseen;
      for (const std::string& guess : ways_->guesses(*next)) {
        all.has_other = false;
        std::string digest = digest_of_matches(guess, all, /*is_guess=*/true);
        if (all.has_other) guessed.insert(std::move(digest));
      }
    }
    for (const std::string& digest : guessed) out += digest;
    return out;
  }

  /// Returns a pattern for the quoted path that `rest` starts with, after its opening quote.
  static std::string pattern_in(std::string_view rest) {
    const std::string_view path = rest.substr(0, rest.find('"'));
    const std::string_view start = path.substr(0, path.find_first_of("$%\\"));
    const bool is_only_argument = rest.substr(path.size()).starts_with("\")");
    if (start.empty()) return "*";
    if (is_only_argument && start == path) return std::string(path);
    const std::string_view end = path.substr(path.rfind('}') + 1);
    const bool has_plain_end =
        is_only_argument && end.find_first_of("$%\\") == std::string_view::npos;
    return joined({start, "*", has_plain_end ? end : std::string_view()});
  }

  /// Adds a pattern for each file that `text` reads if it is a template.
  static void add_reads(std::string_view text, std::set<std::string>& patterns) {
    bool has_unknown_start = false;
    for (const std::string_view call : {"file(", "fileset(", "fileexists("}) {
      for (std::size_t at = 0; (at = text.find(call, at)) != std::string_view::npos;) {
        at += call.size();
        const std::string_view rest = text.substr(at).starts_with('"') ? text.substr(at + 1) : "";
        const std::string pattern = pattern_in(rest);
        has_unknown_start = has_unknown_start || pattern == "*";
        patterns.insert(pattern);
      }
    }
    if (has_unknown_start) patterns.merge(ways_in(text));
  }

  /// Returns nothing for a missing file.
  static std::string digest_of_file(const std::string& path, Search& all, bool is_guess) {
    if (system::type_of(path) != system::FileType::regular) return {};
    const auto [known, is_new] =
        all.read.try_emplace(PathText(filesystem_path(path).lexically_normal()));
    if (!is_guess) all.named.insert(known->first);
    all.has_other = all.has_other || !all.named.contains(known->first);
    if (!is_new) return known->second;
    int error = 0;
    std::string text = read_file(path, error);
    if (error != 0) return known->second = {ValueSymbol::unseen};
    if (is_decoded(path)) std::erase(text, '\r');
    add_reads(text, all.pending);
    return known->second = fingerprint(text);
  }

  /// @param is_guess If so, only the data files that exist add to the result.
  std::string digest_of_matches(const std::string& pattern, Search& all, bool is_guess) const {
    // What is unknown may have any number of names, so `..` after it may lead anywhere.
    const std::size_t up = pattern.rfind("../");
    const bool climbs = up != std::string::npos && pattern.find('*') < up;
    const std::string path = PathText(
        filesystem_path(climbs ? '*' + pattern.substr(up + 2) : pattern).lexically_normal());
    if (climbs && !is_guess && !pattern.starts_with('*'))
      all.pending.emplace(PathText(filesystem_path(pattern).lexically_normal()));
    if (filesystem_path(path).has_root_path()) return {};
    if (path.find('*') != std::string::npos) return digest_of_many(path, all, is_guess);
    if (version_.fetch) version_.fetch(path);
    std::string digest =
        digest_of_file(joined({version_.directory->path(), "/", path}), all, is_guess);
    if (!digest.empty() || is_guess || !path.starts_with("../")) return digest;
    // A file that cannot be seen is another one if the root has moved.
    return PathText(
        (filesystem_path(version_.path_in_project) / filesystem_path(path)).lexically_normal());
  }

  void fetch_many(const std::string& path, std::size_t fixed) const {
    if (!version_.fetch_below) return;
    if (!path.starts_with('*') || !path.ends_with('*'))
      return version_.fetch_below(path.starts_with('*') ? "" : "./" + path.substr(0, fixed),
                                  '*' + path.substr(path.find_last_of("*/") + 1));
    for (const char* data : {"*.json", "*.yaml", "*.yml", "*.csv", "*.txt", "*tpl"})
      version_.fetch_below({}, data);
    // The top of a project may be that of a repository, with a build below it.
    version_.path_in_project == "." ? version_.fetch("*") : version_.fetch_below("./", "*");
  }

  /// Returns false for a folder above the root that is too high to hold its data. Any string may
  /// climb that far, and a search would read the whole machine.
  [[nodiscard]] bool may_be_in_repository(const std::string& folder) const {
    std::error_code error;
    const auto is_checked_out = [&](std::filesystem::path at) {
      for (; at.has_relative_path(); at = at.parent_path())
        if (std::filesystem::exists(at / ".git", error)) return true;
      return false;
    };
    const std::filesystem::path real = std::filesystem::canonical(filesystem_path(folder), error);
    if (is_checked_out(
            std::filesystem::canonical(filesystem_path(version_.directory->path()), error)))
      return is_checked_out(real);
    return real.parent_path().has_relative_path();
  }

  std::string digest_of_many(const std::string& path, Search& all, bool is_guess) const {
    const std::size_t fixed = path.rfind('/', path.find('*')) + 1;
    fetch_many(path, fixed);
    const bool is_anywhere = path == "*" || path.starts_with("*/");
    const std::string start =
        is_anywhere ? version_.top + '/'
                    : joined({version_.directory->path(), "/", path.substr(0, fixed)});
    const bool only_guesses_depth = is_guess && only_climbs(path.substr(0, fixed));
    if (only_guesses_depth && !may_be_in_repository(start)) return {};
    // A wide pattern also matches the configuration, which changes with each save.
    const bool seeks_configuration = path.find(".tf", fixed) != std::string::npos;
    const bool is_elsewhere = !is_guess && path.find_first_not_of("./") < fixed;
    std::string out;
    const auto add = [&](const std::string& folder, const std::set<std::string>& files) {
      for (const std::string& file : files) {
        const bool is_data = FileName(file).suffixes == nullptr || seeks_configuration;
        if ((!is_data && !is_elsewhere) || file.ends_with(source_map_suffix) ||
            ((path == "*" || is_guess) && file.ends_with("README.md")) ||
            !matches_glob(path.substr(fixed), is_anywhere ? "./" + file : file))
          continue;
        const std::string digest = is_data ? digest_of_file(folder + file, all, is_guess) : "";
        // A guess may climb above the folder whose name differs between the two versions.
        const std::size_t name = only_guesses_depth ? file.rfind('/') + 1 : 0;
        if (!is_guess || !digest.empty()) out.append(file, name).append(digest);
      }
    };
    add(start, files_below(start));
    // The unknown start of a path may lead out of the root.
    if (path.starts_with('*') && !is_anywhere && version_.shared_files)
      add(version_.top + '/', version_.shared_files());
    return is_guess && out.empty() ? out : ValueSymbol::digest_of(out);
  }

  const RootVersion& version_;
  std::optional<WaysOut> ways_{};
  std::map<std::string, std::string> digests_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
