// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/fingerprint.hpp>
#include <tfpp/impl/project/paths.hpp>
#include <tfpp/load/json_value.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A `moved` block that an earlier save added.
struct RecordedMove : SuggestedMove {
  std::string root{};
  unsigned version = 0;

  [[nodiscard]] std::string key() const { return joined({root, "\n", from, "\n", to}); }
};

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

/// What earlier saves wrote into a folder.
struct Manifest {
  /// The fingerprints that each file may have. During a save, a file may be old or new.
  std::map<std::string, std::vector<std::string>, std::less<>> files{};
  std::vector<RecordedMove> moves{};
  /// By root and block: a digest of its instances, as the last save with moves saw them.
  std::map<std::string, std::map<std::string, std::string>> addresses{};
  /// By root and address: the version that deleted an object, which older states still have.
  std::map<std::string, std::map<std::string, unsigned>> deleted{};
  /// By root and file for `-backend-config`: a digest of its state's location, as the last save
  /// with moves saw it. Later saves without moves add theirs, one per line.
  std::map<std::string, std::map<std::string, std::string>> states{};
  /// Likewise for the hand-written roots that any save has seen. One that is gone stays until a
  /// generated root takes its place.
  std::map<std::string, std::map<std::string, std::string>> hand_written{};
  /// Like `addresses`, for the hand-written roots, as the last save saw them.
  std::map<std::string, std::map<std::string, std::string>> hand_written_addresses{};
  /// Whether a save has started and not finished.
  bool is_pending = false;

  /// Returns an empty manifest if there is no text.
  /// @throws Error if the text is damaged.
  static Manifest parse(const std::optional<std::string>& text, const std::string& path) {
    Manifest manifest;
    if (!text) return manifest;
    Diagnostics problems;
    const JsonValue json = parse_json_object(*text, path, problems);
    const auto reject = [&](std::string_view reason) {
      fail({"cannot read the manifest ", path, ": ", reason,
            " Restore it, because it has the recorded moves. After a merge, keep the moves of both "
            "sides."});
    };
    if (!json)
      reject(text->find("<<<<<<<") == std::string::npos
                 ? problems[0].detail
                 : "It has the markers of a merge conflict.");
    if (count_in(json, "version") != 1 || !json["files"].is_object())
      reject("Its format is unknown.");
    for (const ObjectMember& file : json["files"].members()) {
      // The manifest may come from anyone, and its files get deleted.
      const auto fingerprints = file.value.try_as<std::vector<std::string>>();
      if (!is_project_path(file.name) || !fingerprints)
        reject(joined({"The entry \"", file.name, "\" is not valid."}));
      manifest.files.emplace(file.name, fingerprints.value_or(std::vector<std::string>()));
    }
    for (const ValueReader move : json["moves"]) {
      manifest.moves.push_back(
          {{string_in(move, "from"), string_in(move, "to"), string_in(move, "reason")},
           string_in(move, "root"),
           static_cast<unsigned>(count_in(move, "version"))});
    }
    const auto read = [&]<class Map>(std::string_view name, Map& out) {
      const std::optional<Map> found = json[name] ? json[name].template try_as<Map>() : Map();
      if (!found) reject(joined({"The entry \"", name, "\" is not valid."}));
      out = found.value_or(Map());
    };
    read("addresses", manifest.addresses);
    read("deleted", manifest.deleted);
    read("states", manifest.states);
    read("hand_written", manifest.hand_written);
    read("hand_written_addresses", manifest.hand_written_addresses);
    manifest.is_pending = is_true_in(json, "pending");
    return manifest;
  }

  [[nodiscard]] bool accepts(std::string_view path, const std::string& fingerprint) const {
    const auto file = files.find(path);
    return file != files.end() &&
           std::find(file->second.begin(), file->second.end(), fingerprint) != file->second.end();
  }

  /// Returns whether a save wrote `text`, apart from its line ends, and if so restores those.
  bool restore_generated(std::string_view path, std::string& text) const {
    if (accepts(path, fingerprint(text))) return true;
    if (text.find('\0') != std::string::npos) return false;
    for (const std::string_view line_end : {"\n", "\r\n"}) {
      std::string generated = with_line_ends(text, line_end);
      if (!accepts(path, fingerprint(generated))) continue;
      text = std::move(generated);
      return true;
    }
    return false;
  }

  [[nodiscard]] std::string text() const {
    Object json{{"//", "The files that tfpp generated here. Keep this file with them."},
                {"version", 1}};
    if (is_pending) json.set("pending", true);
    json.set("files", files);
    List<> list;
    for (const RecordedMove& move : moves) {
      list.add({{"root", move.root},
                {"from", move.from},
                {"to", move.to},
                {"reason", move.reason},
                {"version", move.version}});
    }
    if (!moves.empty()) json.set("moves", list);
    if (!addresses.empty()) json.set("addresses", addresses);
    if (!deleted.empty()) json.set("deleted", deleted);
    if (!states.empty()) json.set("states", states);
    if (!hand_written.empty()) json.set("hand_written", hand_written);
    if (!hand_written_addresses.empty()) json.set("hand_written_addresses", hand_written_addresses);
    return JsonValue(json).json(Layout::pretty) + '\n';
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
