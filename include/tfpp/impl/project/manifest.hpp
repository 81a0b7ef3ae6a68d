// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/paths.hpp>
#include <tfpp/load/json_value.hpp>
#include <tfpp/refactor/suggestions.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A `moved` block that an earlier save added.
struct RecordedMove : SuggestedMove {
  std::string root{};
  unsigned version = 0;
};

/// What earlier saves wrote into a folder.
struct Manifest {
  /// The fingerprints that each file may have. During a save, a file may be old or new.
  std::map<std::string, std::vector<std::string>, std::less<>> files{};
  std::vector<RecordedMove> moves{};
  /// For each root, if files that no save writes take part: a digest of its addresses and of what
  /// decides them.
  std::map<std::string, std::string> addresses{};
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
            " Restore it, or delete it and the generated files."});
    };
    if (!json) reject(problems[0].detail);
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
    for (const ObjectMember& root : json["addresses"].members())
      manifest.addresses.emplace(root.name, text_in(root.value));
    manifest.is_pending = is_true_in(json, "pending");
    return manifest;
  }

  [[nodiscard]] bool accepts(std::string_view path, const std::string& fingerprint) const {
    const auto file = files.find(path);
    return file != files.end() &&
           std::find(file->second.begin(), file->second.end(), fingerprint) != file->second.end();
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
    return JsonValue(json).json(Layout::pretty) + '\n';
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
