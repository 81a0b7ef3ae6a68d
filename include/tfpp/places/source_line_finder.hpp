// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>

#include <cstddef>
#include <optional>
#include <source_location>
#include <string>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the C++ lines that built the blocks of a document after it has been written and loaded
/// again. Blocks are matched by type and labels, and then by order.
class SourceLineFinder {
 public:
  explicit SourceLineFinder(const Document& built) {
    for (const BlockView& block : built.blocks()) lines_[key(block)].push_back(block.where());
  }

  /// Returns one location for each top-level block of `loaded`.
  [[nodiscard]] std::vector<std::source_location> lines(const Document& loaded) const {
    std::unordered_map<std::string, std::size_t> counts;
    std::vector<std::source_location> out;
    for (const BlockView& block : loaded.blocks()) {
      const std::string name = key(block);
      const auto found = lines_.find(name);
      const std::size_t number = counts[name]++;
      const bool is_known = found != lines_.end() && number < found->second.size();
      out.push_back(is_known ? found->second[number] : std::source_location());
    }
    return out;
  }

 private:
  static std::string key(const BlockView& block) { return describe_block(block.node()); }

  std::unordered_map<std::string, std::vector<std::source_location>> lines_{};
};

/// Converts a C++ location to a range. Returns `nullopt` for the empty location of a loaded block.
inline std::optional<SourceRange> range_of(const std::source_location& line) {
  if (line.line() == 0) return std::nullopt;
  SourceRange range;
  range.file = line.file_name();
  range.start.line = range.end.line = line.line();
  range.start.column = range.end.column = 0;
  return range;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
