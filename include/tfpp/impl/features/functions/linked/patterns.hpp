// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// How the name in `\p{NAME}` is looked up: as before Go 1.25, or as since.
enum class ClassNames : std::uint8_t { exact, loose };

/// What Go makes of a regular expression.
struct PatternFacts {
  /// Why the pattern is invalid, and the part that is at fault. Empty unless it certainly is.
  std::string_view error{};
  std::string culprit{};
  /// True if the pattern is beyond the library's limits, so that nothing else is known.
  bool is_undecided = false;
  /// The name of each capture group, which may be empty or repeat.
  std::vector<std::string> groups{};
  /// Whether matches depend on the version of Unicode, through `\p` or the flag `i`.
  bool uses_unicode_tables = false;
  /// The number of instructions. A search takes at most that many steps for each byte.
  std::size_t size = 0;

  [[nodiscard]] bool is_valid() const noexcept { return error.empty() && !is_undecided; }
};

/// A compiled regular expression.
class CompiledPattern {
 public:
  [[nodiscard]] virtual const PatternFacts& facts() const = 0;
  /// Finds the first match that starts at or after the offset `from`.
  /// @param parts receives the match and then each group. A group that took no part has null data.
  /// @pre `facts().is_valid()`, and `subject.data()` is not null.
  virtual bool find(std::string_view subject, std::size_t from,
                    std::vector<std::string_view>& parts) const = 0;

 protected:
  ~CompiledPattern() = default;
};

/// Regular expressions with the syntax and the matches of Go's package `regexp`.
class PatternLibrary {
 public:
  /// Compiles a pattern, or finds it among the recent ones. The result is valid until this thread
  /// compiles again.
  /// @param work grows by the effort, in steps of an `EvaluationBudget`
  virtual const CompiledPattern& compile(std::string_view pattern, ClassNames names,
                                         std::size_t& work) const = 0;

 protected:
  ~PatternLibrary() = default;
};

}  // namespace tfpp::detail
