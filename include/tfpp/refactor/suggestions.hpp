// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/output.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/diagnostic.hpp>

#include <source_location>
#include <string>
#include <vector>

namespace tfpp {
inline namespace v1 {

/// A `moved` block that keeps an object from being destroyed and created again.
struct SuggestedMove {
  /// The address of a resource, a module, or one instance of either.
  std::string from{};
  std::string to{};
  /// The evidence, such as `same content`.
  std::string reason{};

  /// Compares all members.
  friend bool operator==(const SuggestedMove&, const SuggestedMove&) = default;
};

/// An object that seems to have moved, but for which the evidence does not decide where.
struct RefusedMove {
  std::string from{};
  /// Up to ten new addresses that it may have.
  std::vector<std::string> candidates{};
  std::string reason{};
};

/// The result of `suggest_moves`.
///
///     const MoveSuggestions found = suggest_moves(before, after);
///     std::cout << found;
///     after.add(found.blocks());
struct MoveSuggestions {
  std::vector<SuggestedMove> moves{};
  std::vector<RefusedMove> refused{};
  /// The errors of a version that does not load. Nothing is suggested then.
  Diagnostics diagnostics{};

  /// Returns the moves as blocks for the root module, each with its reason as a comment.
  ///
  ///     after.add(suggest_moves(before, after).blocks());
  ///     // "moved": {"//": "same content", "from": "aws_vpc.a", "to": "aws_vpc.main"}
  [[nodiscard]] std::vector<Moved> blocks(
      const std::source_location& where = std::source_location::current()) const {
    std::vector<Moved> out;
    for (const SuggestedMove& move : moves)
      out.emplace_back(move.from, move.to, where).comment(move.reason);
    return out;
  }

  /// Returns one line for each move and each refusal: `aws_vpc.a -> aws_vpc.main (same content)`.
  [[nodiscard]] std::string text() const {
    std::string out = diagnostics.text();
    for (const SuggestedMove& move : moves)
      out += detail::joined({move.from, " -> ", move.to, " (", move.reason, ")\n"});
    for (const RefusedMove& move : refused) {
      out += detail::joined(
          {move.from, " is not moved, because ", move.reason, "; write a moved block to"});
      for (const std::string& candidate : move.candidates)
        out += detail::joined({&candidate == move.candidates.data() ? " " : " or ", candidate});
      out += '\n';
    }
    return out;
  }

  /// Prints `text()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const MoveSuggestions& suggestions) {
    return detail::write_text(stream, suggestions.text());
  }
};

}  // namespace v1
}  // namespace tfpp
