// SPDX-License-Identifier: BSL-1.0
#pragma once

// The temporary files `STEM.PID.N.tmp` that killed processes leave behind.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/system.hpp>

#include <charconv>
#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns the start of a file's name, short enough for the name of its temporary file.
inline std::string_view temporary_stem(std::string_view name) noexcept {
  std::size_t size = 200;
  if (name.size() <= size) return name;
  while (size != 0 && (static_cast<unsigned char>(name[size]) & 0xC0U) == 0x80U) --size;
  return name.substr(0, size);
}

/// Removes a suffix such as `.12` from `name` and returns its number, or returns -1.
inline long take_last_number(std::string_view& name) noexcept {
  const std::size_t dot = name.find_last_not_of("0123456789");
  if (dot == std::string_view::npos || name[dot] != '.') return -1;
  int number = -1;
  std::from_chars(name.data() + dot + 1, name.data() + name.size(), number);
  name = name.substr(0, dot);
  return number;
}

/// Removes the leftovers for which `is_own(STEM)`. Takes time linear in the size of the directory.
/// @param directory Empty, or a path that ends with a separator.
template <class IsOwn>
void remove_leftovers(const std::string& directory, const IsOwn& is_own) {
  constexpr std::string_view suffix = ".tmp";
  system::for_each_entry(directory.empty() ? "." : directory, [&](std::string_view entry) {
    if (!entry.ends_with(suffix)) return;
    std::string_view name = entry.substr(0, entry.size() - suffix.size());
    const long process = take_last_number(name) < 0 ? -1 : take_last_number(name);
    if (process > 0 && is_own(name))
      system::remove_if_abandoned(joined({directory, entry}), process);
  });
}

/// Removes the leftovers of one file.
inline void remove_leftovers_of(const std::string& directory, std::string_view stem) {
  remove_leftovers(directory, [&](std::string_view name) { return name == stem; });
}

}  // namespace tfpp::detail
