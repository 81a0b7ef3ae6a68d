// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>
#include <tfpp/load.hpp>

#include <cstddef>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Writes and reads the `moved.tf.json` of a root. After a git merge, that file may have moves that
/// the manifest lacks.
namespace tfpp::detail {

/// Returns the block for a move. Its comment has what the manifest knows besides the addresses.
inline Moved block_of(const RecordedMove& move) {
  return Moved(move.from, move.to, no_location)
      .comment(joined({"Version ", std::to_string(move.version), ": ", move.reason, "."}));
}

/// Returns whether git has left the markers of a merge conflict in `text`.
inline bool has_conflict(std::string_view text) noexcept {
  return text.starts_with("<<<<<<<") || text.contains("\n<<<<<<<");
}

/// Returns `text` with one side of each conflict.
/// @param side The sign of the marker that starts the side: `<` for ours, `=` for theirs.
inline std::string side_of_conflict(std::string_view text, char side) {
  constexpr std::size_t marker_size = 7;
  std::string out;
  char section = '>';
  for (const std::string_view line : text::lines_of(text)) {
    if (line.find_first_of("<|=>") == 0 && line.starts_with(std::string(marker_size, line[0]))) {
      section = line[0];
    } else if (section == '>' || section == side) {
      out += line;
    }
  }
  return out;
}

/// The moves in a `moved.tf.json`, from both sides of any conflict.
struct MovedFile {
  /// @param version For the blocks that were added by hand.
  MovedFile(const std::string& root, std::string_view text, unsigned version) {
    std::set<std::string> seen;
    for (const char side : {'<', '='}) {
      const Loaded file = load(side_of_conflict(text, side));
      has_errors = has_errors || !file;
      for (const BlockView& block : file.partial().blocks()) {
        RecordedMove move{
            {block.argument("from").try_as<std::string>().value_or(""),
             block.argument("to").try_as<std::string>().value_or(""), "added by hand"},
            root,
            version,
            /*is_merged=*/true};
        const auto from = InstanceAddress::parse(move.from);
        const auto to = InstanceAddress::parse(move.to);
        const bool is_move = block.row() == grammar::moved_block && from && to &&
                             from->is_module() == to->is_module();
        if (!is_move || !read_comment(block, move)) has_own_blocks = true;
        if (is_move && seen.insert(move.key()).second) moves.push_back(std::move(move));
      }
    }
  }

  /// Returns whether saves wrote all of it, on this branch or on another.
  [[nodiscard]] bool is_generated() const noexcept { return !has_errors && !has_own_blocks; }

  std::vector<RecordedMove> moves{};
  bool has_errors = false;
  /// Whether the file has a block that no save wrote.
  bool has_own_blocks = false;

 private:
  /// Reads the comment of `block_of`, or returns false.
  static bool read_comment(const BlockView& block, RecordedMove& move) {
    const std::vector<std::string> comments = block.comments();
    std::istringstream words(comments.empty() ? "" : comments.front());
    std::string first;
    unsigned version = 0;
    if (!(words >> first >> version) || first != "Version" || words.get() != ':') return false;
    move.version = version;
    std::getline(words >> std::ws, move.reason, '.');
    return true;
  }
};

}  // namespace tfpp::detail
