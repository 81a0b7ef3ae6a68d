// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace tfpp::detail {

/// One change in a report, or a line such as `~ policy:` that names the changes below it.
struct ReportItem {
  /// The path that the first line has.
  std::string path{};
  /// The lines, wrapped and safe to print.
  std::string lines{};
  /// What follows the first line in parentheses.
  std::vector<std::string> notes{};
  /// The two versions of a changed text. They are empty for any other change, and for a secret.
  std::string before{};
  std::string after{};
  bool is_heading = false;
  /// The hash of the innermost element of a list that it is in, or 0.
  std::uint64_t element_hash = 0;
};

/// Returns whether an item is indented below a heading.
inline bool is_below(const ReportItem& item, const ReportItem& heading) noexcept {
  return item.lines.find_first_not_of(' ') > heading.lines.find_first_not_of(' ');
}

/// The part of a report about one block or local value.
struct ReportSection {
  enum class Kind : std::uint8_t { changed, added, removed, renamed };
  /// What the compared files say about the object of a renamed block.
  enum class Move : std::uint8_t {
    not_needed,
    missing,
    destroyed,  ///< A `removed` block destroys it.
    unfit,      ///< Its moves lead to keys that the new block cannot have.
    removed,    ///< A `removed` block takes it out of the state.
    in_parts,
    whole,
    other_keys,  ///< The whole block moves, but a key may be gone.
  };

  /// It is empty for the values and comments of the file itself.
  std::string address{};
  Kind kind = Kind::changed;
  /// False if the first item starts with the address, as `~ local.a: 1 -> 2` does.
  bool has_address_line = true;
  LeanVector<ReportItem> items{};
  /// The type of a block that only one version has, such as `resource aws_instance`.
  std::string type{};
  /// The C++ line that built the block, if the report names those.
  std::string location{};

  // The rest describes a rename.
  std::string old_address{};
  /// The parts of the two addresses that differ.
  std::string old_name{};
  std::string name{};
  bool is_certain = false;
  Move move = Move::not_needed;

  /// Returns whether Terraform destroys the object of the old address.
  [[nodiscard]] bool loses_object() const noexcept {
    return move == Move::missing || move == Move::destroyed || move == Move::unfit;
  }
};

/// The part of a report about one file, or about the whole configuration of a module.
struct ReportedFile {
  /// What a list of addresses calls the file. It is empty if the report is about nothing else.
  std::string name{};
  /// The line above the changes, with its newline. It may be empty.
  std::string heading{};
  std::size_t indentation = 0;
  /// Whether the heading takes the place of the line `~ file`.
  bool replaces_file_line = false;
  bool is_created_or_removed = false;
  LeanVector<ReportSection> sections{};
  /// Finished lines, for a change that is not about blocks.
  std::string text{};
  /// Whether it stands for all files of a module, as one of several.
  bool is_directory = false;
};

/// What a report says, before the changes that many blocks share are combined.
using Report = LeanVector<ReportedFile>;

}  // namespace tfpp::detail
