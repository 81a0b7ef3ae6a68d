// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/tools/moves/folder_entries.hpp>
#include <tfpp/impl/tools/moves/root_version.hpp>
#include <tfpp/impl/tools/moves/symbols.hpp>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Digests of the files that a root may read, by a pattern in which `*` stands for any text.
///
/// A `*` stays below the folder where it stands. A file elsewhere counts only if the values of a
/// variable file make its path known, as `keys = "../shared/prod.json"` does for `file(var.keys)`,
/// or if it is next to such a file.
class DataFiles {
 public:
  /// Returns the paths that the root reads with any of its variable files.
  using OfferedPaths = std::function<const std::set<std::string>&()>;

  /// @param version Must outlive this object.
  DataFiles(const RootVersion& version, OfferedPaths offered)
      : version_(version), offered_(std::move(offered)) {}

  /// Returns whether any pattern so far had a `*`.
  [[nodiscard]] bool has_computed_path() const noexcept { return has_computed_path_; }

  /// Returns a digest, with `ValueSymbol::unseen` if some of the files cannot be read.
  const std::string& digest_of(const std::string& pattern) {
    const auto [known, is_new] = digests_.try_emplace(pattern);
    if (is_new)
      known->second =
          version_.directory->path().empty() ? std::string{ValueSymbol::unseen} : search(pattern);
    return known->second;
  }

 private:
  /// The patterns that a search has yet to read. A template adds those of the files that it reads.
  using Pending = std::set<std::string>;

  std::string search(const std::string& pattern) {
    std::set<std::string> done;
    std::string out;
    read_.clear();
    for (Pending pending{pattern}; !pending.empty();) {
      const auto [next, is_new] = done.insert(*pending.begin());
      pending.erase(pending.begin());
      if (!is_new) continue;
      out += digest_of_matches(*next, pending);
      if (next->contains('*')) add_outside_files(*next, pending);
    }
    return out;
  }

  /// Adds the offered paths that end like `written`, but are outside the folder where it searches.
  void add_outside_files(const std::string& written, Pending& pending) {
    has_computed_path_ = true;
    const std::string pattern = normal_path(written);
    const std::string folder = pattern.substr(0, pattern.rfind('/', pattern.find('*')) + 1);
    for (const std::string& offered : offered_()) {
      const std::string path = normal_path(offered);
      const bool is_inside = path.starts_with(folder) && !path.starts_with(folder + "../");
      if (is_inside || !path.ends_with(pattern.substr(pattern.find_last_of("*/") + 1))) continue;
      pending.insert(path);
      add_neighbors(written, path, pending);
    }
  }

  /// Adds the files that `pattern` names if its last `*` stands for another name than in `path`.
  void add_neighbors(const std::string& pattern, const std::string& path, Pending& pending) const {
    const std::size_t star = pattern.rfind('*');
    const std::string end = pattern.substr(star + 1);
    const std::size_t slash = (std::min)(end.find('/'), end.size());
    // In `*/users.json`, the star is a whole path, and the folders next to it are unrelated.
    if (!path.ends_with(end) || (star == 0 && slash != end.size()) ||
        filesystem_path(path).has_root_path())
      return;
    const std::string folder = path.substr(0, path.rfind('/', path.size() - end.size() - 1) + 1);
    if (version_.fetch) version_.fetch(folder + '*');
    system::for_each_entry(in_root(folder), [&](std::string_view entry) {
      const std::string name(entry);
      const std::string other = folder + name + end.substr(slash);
      if (!name.ends_with(end.substr(0, slash)) || is_outside_digests(name) ||
          FileName(other).suffixes != nullptr || name == "README.md")
        return;
      if (version_.fetch) version_.fetch(other);
      const auto has_it = [path = normal_path(in_root(other))](const FileIndex::Digest& one) {
        return one->paths.contains(path);
      };
      if (system::type_of(in_root(other)) == system::FileType::regular &&
          std::ranges::none_of(read_, has_it))
        pending.insert(other);
    });
  }

  [[nodiscard]] std::string in_root(std::string_view path) const {
    return joined({version_.directory->path(), "/", path});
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
  /// @param end Calls that start there or later are left out.
  static void add_reads(std::string_view text, std::size_t end, std::set<std::string>& patterns) {
    for (const std::string_view call : {"file(", "fileset(", "fileexists("}) {
      for (std::size_t at = 0; (at = text.find(call, at)) < end;) {
        at += call.size();
        const std::string_view rest = text.substr(at).starts_with('"') ? text.substr(at + 1) : "";
        patterns.insert(pattern_in(rest));
      }
    }
  }

  /// Reads a file in pieces, because a wide pattern may match an archive of any size.
  static FilesDigest digested(const std::string& path) {
    constexpr std::size_t piece_size = 1U << 16U;
    constexpr std::size_t longest_call = 1U << 12U;
    // Decoding these formats gives the same value with any line ends.
    const bool is_decoded =
        grammar::has_word("csv json yaml yml", path.substr(path.rfind('.') + 1));
    const system::File file(system::open_for_reading(path));
    FilesDigest out;
    Fingerprint hash;
    std::string text;
    for (bool is_last = false; !is_last;) {
      int error = 0;
      std::string piece = read_piece(file, piece_size, error);
      if (error != 0) return {{ValueSymbol::unseen}};
      is_last = piece.size() < piece_size;
      if (is_decoded) std::erase(piece, '\r');
      hash.add(piece);
      text += piece;
      const std::size_t end =
          is_last ? text.size() : text.size() - (std::min)(text.size(), longest_call);
      add_reads(text, end, out.reads);
      text.erase(0, end);
    }
    out.text = hash.text();
    return out;
  }

  /// Adds the file at `path` to `all`, unless it is missing.
  void add_file(const std::string& path, FilesDigest& all) const {
    // A save's copies of a large file are links to it.
    std::error_code is_no_link;
    const std::filesystem::path target =
        std::filesystem::read_symlink(filesystem_path(path), is_no_link);
    FileIndex::Digest& known =
        version_.index->file(target.is_absolute() ? PathText(target) : PathText(normal_path(path)));
    if (known == nullptr && system::type_of(path) != system::FileType::regular) return;
    if (known == nullptr) known = std::make_shared<const FilesDigest>(digested(path));
    all.text += known->text;
    all.reads.insert(known->reads.begin(), known->reads.end());
    all.paths.insert(normal_path(path));
  }

  /// Counts some files as read by the current search, and returns their digest.
  std::string taken(const FileIndex::Digest& files, Pending& pending) {
    read_.push_back(files);
    pending.insert(files->reads.begin(), files->reads.end());
    return files->text;
  }

  std::string digest_of_matches(const std::string& pattern, Pending& pending) {
    // In `a/*/../b`, the star may stand for several names, so `b` may be at any depth.
    const std::size_t up = pattern.rfind("../");
    const bool climbs = up != std::string::npos && pattern.find('*') < up;
    const std::string path = normal_path(climbs ? '*' + pattern.substr(up + 2) : pattern);
    if (climbs && !pattern.starts_with('*')) pending.insert(normal_path(pattern));
    if (filesystem_path(path).has_root_path()) return {};
    if (path.contains('*')) return digest_of_many(path, pending);
    if (version_.fetch) version_.fetch(path);
    const auto file = std::make_shared<FilesDigest>();
    add_file(in_root(path), *file);
    std::string digest = taken(file, pending);
    if (!digest.empty() || !path.starts_with("../")) return digest;
    // An outside file that is missing here is another file once the root has moved.
    return normal_path(PathText(filesystem_path(version_.path_in_project) / filesystem_path(path)));
  }

  void fetch_many(const std::string& path, std::size_t fixed) const {
    if (!version_.fetch_below) return;
    if (!path.starts_with('*') || !path.ends_with('*'))
      return version_.fetch_below(path.starts_with('*') ? "" : "./" + path.substr(0, fixed),
                                  '*' + path.substr(path.find_last_of("*/") + 1));
    for (const char* data : {"*.json", "*.yaml", "*.yml", "*.csv", "*.txt", "*tpl"})
      version_.fetch_below({}, data);
    // A root at `.` may be the top of a repository, so its subfolders, such as `build/`, are not
    // copied.
    version_.path_in_project == "." ? version_.fetch("*") : version_.fetch_below("./", "*");
  }

  std::string digest_of_many(const std::string& path, Pending& pending) {
    const std::size_t fixed = path.rfind('/', path.find('*')) + 1;
    fetch_many(path, fixed);
    const bool is_anywhere = path == "*" || path.starts_with("*/");
    const std::string start = is_anywhere ? version_.top + '/' : in_root(path.substr(0, fixed));
    // A wide pattern also matches the configuration, which changes with each save.
    const bool seeks_configuration = path.find(".tf", fixed) != std::string::npos;
    const bool is_elsewhere = path.find_first_not_of("./") < fixed;
    // The unknown start of a path may lead out of the root.
    const bool reads_shared = path.starts_with('*') && !is_anywhere && version_.shared_files;
    FileIndex::Digest& known = version_.index->matches(start, path);
    if (known != nullptr && !reads_shared) return taken(known, pending);
    FilesDigest out;
    const auto add = [&](const std::string& folder, const std::set<std::string>& files) {
      for (const std::string& file : files) {
        const bool is_data = FileName(file).suffixes == nullptr || seeks_configuration;
        if ((!is_data && !is_elsewhere) || file.ends_with(source_map_suffix) ||
            (path == "*" && file.ends_with("README.md")) ||
            !matches_glob(path.substr(fixed), is_anywhere ? "./" + file : file))
          continue;
        out.text += file;
        if (is_data) add_file(folder + file, out);
      }
    };
    add(start, version_.index->files_in(start));
    if (reads_shared) add(version_.top + '/', version_.shared_files());
    out.text = ValueSymbol::digest_of(out.text);
    known = std::make_shared<const FilesDigest>(std::move(out));
    return taken(known, pending);
  }

  const RootVersion& version_;
  OfferedPaths offered_;
  bool has_computed_path_ = false;
  /// The files that the current search has digested.
  std::vector<FileIndex::Digest> read_{};
  std::map<std::string, std::string> digests_{};
};

}  // namespace tfpp::detail
