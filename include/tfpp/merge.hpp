// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/edit/override.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/format.hpp>

#include <source_location>
#include <string>
#include <vector>

/// Combines documents the way Terraform combines the files of a module. Provides `merge` for
/// ordinary files and `apply_override` for override files.
///
/// @see https://developer.hashicorp.com/terraform/language/files
namespace tfpp {

/// A declaration that `merge` skipped because the destination already has a conflicting one.
struct MergeConflict {
  /// The skipped declaration, such as `resource "aws_instance" "web"` or `locals value "x"`.
  std::string declaration{};
  /// The declaration that excludes it, such as `cloud` for `backend`. Empty for a duplicate.
  std::string conflicts_with{};
  /// The address of the block that contains the declaration in the source document.
  std::string address{};
  /// The C++ source locations of the block that was kept and of the block that was skipped.
  std::source_location existing{};
  std::source_location incoming{};
  /// Whether the two declarations are equal, in which case nothing was lost.
  bool identical = false;
  /// The files that the two blocks were loaded from. Empty for a block that was built in C++.
  std::string existing_file{};
  std::string incoming_file{};
  /// @private What the message says about the settings that the two were built from.
  std::string existing_settings{};
  /// @private
  std::string incoming_settings{};

  /// Describes the conflict in one sentence.
  ///
  ///     variable "env" is declared twice, at main.cpp:12 and at network.cpp:7
  [[nodiscard]] std::string message() const;
};

/// Prints `conflict.message()`.
///
///     std::cerr << conflict << '\n';
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const MergeConflict& conflict) {
  return detail::write_text(stream, conflict.message());
}

/// Appends the blocks and comments of `from` to `into` and returns the conflicts.
///
///     for (const MergeConflict& conflict : merge(all, network))
///       if (!conflict.identical) std::cerr << conflict.message() << '\n';
///
/// A block that conflicts with a declaration in `into` is skipped. In `locals` and `terraform`
/// blocks, only the conflicting item is skipped. For override files, use `apply_override` instead.
/// On average, takes time linear in the size of `from`.
///
/// @throws Error if the file kinds differ, or if the files contain values instead of blocks.
[[nodiscard]] std::vector<MergeConflict> merge(Document& into, const Document& from);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/merge.ipp>
#endif
