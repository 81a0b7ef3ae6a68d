// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>

#include <cstddef>
#include <cstring>
#include <source_location>

/// A loaded block has no C++ location, so its head uses that space for the name of its file. Every
/// copy of the block then has the name too.
namespace tfpp {
inline namespace v1 {
namespace detail {

static_assert(sizeof(std::source_location) >= sizeof(const char*));
inline constexpr std::size_t loaded_file_offset = sizeof(Node) + offsetof(BlockHead, where);

/// Returns the name of the file that `block` was loaded from, or null.
inline const char* loaded_file_of(BlockRef block) noexcept {
  const char* name = nullptr;
  if ((read_node(block.first_byte()).flags & BlockFlag::has_file) != 0)
    std::memcpy(&name, block.first_byte() + loaded_file_offset, sizeof name);
  return name;
}

/// Gives the block at offset `at` a file `name` that is never freed. Does nothing for null.
inline void set_loaded_file(Tape& tape, std::size_t at, const char* name) noexcept {
  if (name == nullptr) return;
  std::memcpy(tape.bytes_at(at + loaded_file_offset), &name, sizeof name);
  add_flag(tape.bytes_at(at), BlockFlag::has_file);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
