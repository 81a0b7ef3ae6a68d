// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstring>
#include <source_location>

/// A loaded block has no C++ location, so its head uses that space for the name of its file. Every
/// copy of the block then has the name too.
namespace tfpp::detail {

static_assert(sizeof(std::source_location) >= sizeof(const char*));
inline constexpr std::size_t loaded_file_offset = sizeof(Node) + offsetof(BlockHead, where);

/// Returns the name of the file that `block` was loaded from, or null. Use it only for messages:
/// two files can have the same name.
inline const char* loaded_file_of(BlockRef block) noexcept {
  const char* name = nullptr;
  if ((read_node(block.first_byte()).flags & BlockFlag::is_loaded) != 0)
    std::memcpy(&name, block.first_byte() + loaded_file_offset, sizeof name);
  return name;
}

/// Gives the block at offset `at` the origin `loaded`.
/// @param name the name of its file, which is never freed, or null
inline void mark_loaded(Tape& tape, std::size_t at, const char* name) noexcept {
  std::memcpy(tape.bytes_at(at + loaded_file_offset), &name, sizeof name);
  add_flag(tape.bytes_at(at), BlockFlag::is_loaded);
}

/// If `model` is loaded, marks the block at offset `at` as loaded from the same file.
inline void mark_loaded_like(Tape& tape, std::size_t at, BlockRef model) noexcept {
  if (model.origin() != Origin::loaded) return;
  mark_loaded(tape, at, loaded_file_of(model));
  if (!model.must_be_finished()) add_flag(tape.bytes_at(at), BlockFlag::may_be_unfinished);
}

}  // namespace tfpp::detail
