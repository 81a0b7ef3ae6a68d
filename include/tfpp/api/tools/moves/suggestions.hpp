// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/changes.hpp>
#include <tfpp/diagnostic.hpp>

#include <source_location>
#include <string>
#include <vector>

namespace tfpp {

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

/// An object that seems to have moved, but that gets no `moved` block: the evidence does not decide
/// where it went, or Terraform would reject the block.
struct RefusedMove {
  std::string from{};
  /// Up to ten new addresses that it may have.
  std::vector<std::string> candidates{};
  std::string reason{};
  /// What to do, if writing the block is no solution.
  std::string remedy{};
};

/// An object, a module or a file that needs attention before the new version is applied.
struct MoveWarning {
  /// Its address in the earlier version, or the name of the file. `[*]` stands for unknown keys.
  std::string address{};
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
  /// The objects that Terraform would destroy in spite of `moves`, including the refused ones.
  std::vector<MoveWarning> lost{};
  /// What could not be compared, so that objects may be destroyed that `lost` does not list.
  std::vector<MoveWarning> unknown{};

  /// Returns the moves as blocks for the root module, each with its reason as a comment.
  ///
  ///     after.add(suggest_moves(before, after).blocks());
  ///     // "moved": {"//": "same content", "from": "aws_vpc.a", "to": "aws_vpc.main"}
  [[nodiscard]] std::vector<Moved> blocks(
      const std::source_location& where = std::source_location::current()) const;

  /// Returns one line for each entry, such as `aws_vpc.a -> aws_vpc.main (same content)`.
  [[nodiscard]] std::string text() const;

  /// Prints `text()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const MoveSuggestions& suggestions) {
    return detail::write_text(stream, suggestions.text());
  }
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/moves/suggestions.ipp>
#endif
