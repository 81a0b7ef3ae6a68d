// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/file_text.hpp>
#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/save/content_digest.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>
#include <tfpp/impl/tools/projects/save/manifest_version_1.hpp>
#include <tfpp/impl/tools/projects/save/moved_file.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns `text` with every line ending in `line_end`, as version control may check it out.
inline std::string with_line_ends(std::string_view text, std::string_view line_end) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t end = 0; (end = text.find('\n')) != std::string_view::npos;) {
    out.append(text.substr(0, end != 0 && text[end - 1] == '\r' ? end - 1 : end)) += line_end;
    text.remove_prefix(end + 1);
  }
  out += text;
  return out;
}

/// Returns the `ContentDigest` of a file, whatever its line ends.
inline std::string content_digest(std::string_view path, const FileText& text) {
  return ContentDigest::of(load(with_line_ends(text.str(), "\n"), {.name = std::string(path)}));
}

/// The `Manifest::layout_mark` of each file whose layout a save keeps.
using LayoutMarks = std::map<std::string, std::string>;

/// An error whose remedy includes a save with `ProjectOptions::overwrite_edits`.
class TFPP_VISIBLE NeedsOverwrite : public Error {
 public:
  using Error::Error;
};

/// What earlier saves wrote into a folder.
struct Manifest {
  /// The fingerprints that each file may have. During a save, a file may be old or new.
  std::map<std::string, std::vector<std::string>, std::less<>> files{};
  History history{};
  /// Whether a save has started and not finished.
  bool is_pending = false;
  /// Each save notes the `checksum` of all its files on one file that it changes. A single entry
  /// for the whole manifest would make any two branches conflict.
  std::map<std::string, std::string, std::less<>> checksums{};
  /// The `checksum` of the files, as they were read.
  std::string stored_checksum{};

  [[nodiscard]] std::string checksum() const {
    std::string all;
    for (const auto& [path, fingerprints] : files) {
      all += path;
      for (const std::string& one : fingerprints) all += one;
    }
    return joined({checksum_start, fingerprint(all)});
  }
  /// Returns whether no save wrote these files together, because Git has merged two manifests.
  [[nodiscard]] bool is_merged() const {
    return !checksums.empty() &&
           !std::ranges::contains(checksums | std::views::values, stored_checksum);
  }
  /// Notes the checksum of a save that follows `last`.
  void add_checksum(const Manifest& last) {
    std::string changed;
    for (const auto& [path, fingerprints] : files) {
      const auto earlier = last.files.find(path);
      if (earlier == last.files.end() || earlier->second != fingerprints) {
        if (changed.empty()) changed = path;
      } else if (const auto own = last.checksums.find(path); own != last.checksums.end()) {
        checksums.insert(*own);
      }
    }
    if (!files.empty() && checksum() != last.stored_checksum)
      checksums[changed.empty() ? files.begin()->first : changed] = checksum();
  }

  /// Returns an empty manifest if there is no text.
  /// @throws Error if the text is damaged.
  static Manifest parse(const std::optional<std::string>& text, const std::string& path) {
    Manifest manifest;
    if (!text) return manifest;
    Diagnostics problems;
    std::string rest = *text;
    std::string blocks = take_blocks(rest);
    const JsonValue json = parse_json_object(rest, path, problems);
    const auto reject = [&](std::string_view reason) {
      fail({"cannot read the manifest ", path, ": ", reason,
            " Restore it, because it has the recorded moves."});
    };
    if (!json.exists() && has_conflict(*text))
      fail({"cannot read the manifest ", text::printable(path),
            ": it has a merge conflict. Run the generator, which prints the steps."});
    if (!json.exists()) reject(problems[0].detail);
    const auto version = count_in(json, "version");
    if ((version != 1 && version != 2) || !json["files"].is_object())
      reject("Its format is unknown; a later release may have written it.");
    for (const ObjectMember& file : json["files"].members()) {
      // The manifest may come from anyone, and its files get deleted.
      const auto fingerprints = file.value.try_as<std::vector<std::string>>();
      if (!is_project_path(file.name) || !fingerprints)
        reject(joined({"The entry \"", file.name, "\" is not valid."}));
      std::vector<std::string>& own = manifest.files[std::string(file.name)];
      own = fingerprints.value_or(std::vector<std::string>());
      if (own.empty() || !own.back().starts_with(checksum_start)) continue;
      manifest.checksums.emplace(file.name, own.back());
      own.pop_back();
    }
    manifest.stored_checksum = manifest.checksum();
    try {
      manifest.history =
          version == 1 ? digests_of_version_1(json) : digests_in(json, std::move(blocks));
      manifest.history.deleted = table_in<Deletions>(json, "deleted");
      manifest.history.originals = table_in<std::string>(json, "originals");
      for (auto& [root, own] : table_in<std::vector<std::string>>(json, "hand_written_blocks"))
        manifest.history.hand_written_blocks[root] = {own.begin(), own.end()};
      for (const ValueReader root : json["former_roots"])
        manifest.history.former_roots.insert(root.as<std::string>());
    } catch (const Error& error) {
      reject(joined({"An entry is not valid: ", error.what(), "."}));
    }
    manifest.history.moves = moves_in(json["moves"]);
    manifest.history.missing_moves = moves_in(json["missing_moves"]);
    manifest.is_pending = is_true_in(json, "pending");
    return manifest;
  }

  /// Returns the files on our side of a manifest with a merge conflict. This reads lines, because
  /// Git may leave an entry twice, or without its comma.
  static std::set<std::string> files_in_conflict(std::string_view conflict) {
    constexpr std::string_view start = "    \"";
    const std::string ours = side_of_conflict(conflict, '<');
    std::set<std::string> out;
    bool is_in_files = false;
    for (std::string_view line : text::lines_of(ours)) {
      if (line.starts_with("  \"")) is_in_files = line.starts_with("  \"files\"");
      if (!is_in_files || !line.starts_with(start)) continue;
      line = line.substr(start.size(), line.find("\":") - start.size());
      if (is_project_path(line)) out.emplace(line);
    }
    return out;
  }

  [[nodiscard]] bool accepts(std::string_view path, const std::string& fingerprint) const {
    const auto file = files.find(path);
    return file != files.end() && std::ranges::contains(file->second, fingerprint);
  }

  /// Returns what stands among the fingerprints of a file whose layout is kept, such as
  /// `content 5d0e from 91c2`. While both digests hold, the file needs no edit.
  /// @param content The file's `content_digest`.
  /// @param fresh Its document, written afresh.
  static std::string layout_mark(const std::string& content, const FileText& fresh) {
    return joined({layout_mark_start, content, " from ", fresh.digest()});
  }
  /// Returns nothing if a file has no such mark, or may have several.
  [[nodiscard]] std::string layout_mark_of(std::string_view path) const {
    const auto file = files.find(path);
    if (is_pending || file == files.end() || file->second.size() != 2) return {};
    return file->second[0].starts_with(layout_mark_start) ? file->second[0] : "";
  }

  /// Returns whether a save wrote `text`, apart from its line ends, and if so restores those. If
  /// that save kept the layout, any layout will do.
  bool restore_generated(std::string_view path, FileText& text) const {
    if (accepts(path, text.digest())) return true;
    if (text.str().contains('\0')) return false;
    for (const std::string_view line_end : {"\n", "\r\n"}) {
      const FileText generated(with_line_ends(text.str(), line_end));
      if (!accepts(path, generated.digest())) continue;
      text = generated;
      return true;
    }
    const auto has = [file = files.find(path), this](std::string_view start) {
      return file != files.end() && std::ranges::any_of(file->second, [&](const auto& one) {
               return one.starts_with(start);
             });
    };
    const std::string content = has(layout_mark_start) ? content_digest(path, text) : "";
    return !content.empty() && has(joined({layout_mark_start, content}));
  }

  /// Without digests, the text is of version 1, which earlier releases can read too.
  [[nodiscard]] std::string text() const {
    Object json{{"//", "The files that tfpp generated here. Keep this file with them."},
                {"version", history.follows_edits || !history.hand_written.empty() ? 2 : 1}};
    if (is_pending) json.set("pending", true);
    auto entries = files;
    for (const auto& [path, own] : checksums) entries[path].push_back(own);
    json.set("files", entries);
    if (!history.originals.empty()) json.set("originals", history.originals);
    if (!history.moves.empty()) json.set("moves", json_of(history.moves));
    if (!history.missing_moves.empty()) json.set("missing_moves", json_of(history.missing_moves));
    if (!history.deleted.empty()) json.set("deleted", history.deleted);
    if (history.follows_edits) json.set("blocks", Object{});
    if (history.follows_edits && !history.blocks.files().empty())
      json.set("variable_files", history.blocks.files());
    if (!history.states.empty()) json.set("states", json_of(history.states));
    if (!history.hand_written.empty()) json.set("hand_written", json_of(history.hand_written));
    if (!history.hand_written_blocks.empty())
      json.set("hand_written_blocks", history.hand_written_blocks);
    if (!history.former_roots.empty()) json.set("former_roots", history.former_roots);
    std::string out = JsonValue(json).json(Layout::pretty) + '\n';
    if (history.follows_edits)
      out.replace(out.find(blocks_key) + blocks_key.size(), 2, history.blocks.json());
    return out;
  }

 private:
  static constexpr std::string_view blocks_key = "\n  \"blocks\": ";
  static constexpr std::string_view layout_mark_start = "content ";
  static constexpr std::string_view checksum_start = "saved with ";

  template <class T>
  static ByRoot<T> table_in(const JsonValue& json, std::string_view name) {
    return json[name].exists() ? json[name].as<ByRoot<T>>() : ByRoot<T>();
  }

  static std::vector<RecordedMove> moves_in(const ValueReader& list) {
    std::vector<RecordedMove> out;
    for (const ValueReader move : list) {
      out.push_back({{string_in(move, "from"), string_in(move, "to"), string_in(move, "reason")},
                     string_in(move, "root"),
                     static_cast<unsigned>(count_in(move, "version"))});
    }
    return out;
  }

  static List<> json_of(const std::vector<RecordedMove>& moves) {
    List<> list;
    for (const RecordedMove& move : moves) {
      list.add({{"root", move.root},
                {"from", move.from},
                {"to", move.to},
                {"reason", move.reason},
                {"version", move.version}});
    }
    return list;
  }

  static History digests_of_version_1(const JsonValue& json) {
    History out{.follows_edits = json["addresses"].exists()};
    ByRoot<SharedDigests> blocks;
    for (const char* name : {"hand_written_addresses", "addresses"})
      for (const auto& [root, table] : table_in<TextTable>(json, name))
        blocks[root] = std::make_shared<BlockDigests>(migrated_blocks(root, table));
    out.blocks = RecordedBlocks(std::move(blocks));
    for (const auto& [root, table] : table_in<TextTable>(json, "states"))
      out.states[root] = migrated_states(table);
    for (const auto& [root, table] : table_in<TextTable>(json, "hand_written"))
      out.hand_written[root] = migrated_states(table);
    out.is_migrated = out.follows_edits || !out.hand_written.empty();
    return out;
  }

  /// Takes the digests out of a text that is laid out as `text` writes it, and returns them.
  static std::string take_blocks(std::string& text) {
    constexpr std::string_view last_line = "\n  }";
    const std::size_t key = text.find(joined({blocks_key, "{\n"}));
    const std::size_t end = text.find(last_line, key);
    if (end == std::string::npos) return {};
    const std::size_t start = key + blocks_key.size();
    std::string out = text.substr(start, end + last_line.size() - start);
    text.replace(start, out.size(), "{}");
    return out;
  }

  /// @param blocks The result of `take_blocks`.
  static History digests_in(const JsonValue& json, std::string blocks) {
    History out{.follows_edits = json["blocks"].exists(),
                .states = states_in(json, "states"),
                .hand_written = states_in(json, "hand_written")};
    if (!out.follows_edits) return out;
    out.blocks = {blocks.empty() ? RecordedBlocks::indented(json["blocks"]) : std::move(blocks),
                  table_in<RecordedBlocks::Files::mapped_type>(json, "variable_files")};
    return out;
  }

  static ByRoot<StateDigests> states_in(const JsonValue& json, std::string_view name) {
    ByRoot<StateDigests> out;
    for (auto& [root, states] : table_in<std::vector<TextTable>>(json, name)) {
      for (TextTable& one : states) {
        const bool is_outside = one.contains("outside_file");
        out[root].insert({one[is_outside ? "outside_file" : "file"], is_outside, one["location"],
                          one["workspaces"]});
      }
    }
    return out;
  }

  static ByRoot<std::vector<TextTable>> json_of(const ByRoot<StateDigests>& roots) {
    ByRoot<std::vector<TextTable>> out;
    for (const auto& [root, states] : roots) {
      for (const StateDigest& one : states) {
        out[root].push_back({{"location", one.location}, {"workspaces", one.workspaces}});
        if (!one.file.empty())
          out[root].back()[one.is_outside ? "outside_file" : "file"] = one.file;
      }
    }
    return out;
  }
};

}  // namespace tfpp::detail
