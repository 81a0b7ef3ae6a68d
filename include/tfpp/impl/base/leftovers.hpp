// SPDX-License-Identifier: BSL-1.0
#pragma once

// The temporary files `STEM.PID.N.tmp` that killed processes leave behind.

#include <tfpp/error.hpp>
#include <tfpp/impl/base/system.hpp>

#include <cstddef>
#include <cstdint>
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
  const std::string_view digits = name.substr(dot + 1);
  if (digits.empty() || digits.size() > 9) return -1;
  long number = 0;
  for (const char digit : digits) number = number * 10 + (digit - '0');
  name = name.substr(0, dot);
  return number;
}

/// Removes the leftovers for which `is_own(STEM)`. Returns the number of directory entries, and is
/// linear in it.
/// @param directory Empty, or a path that ends with a separator.
template <class IsOwn>
std::size_t remove_leftovers(const std::string& directory, const IsOwn& is_own) {
  constexpr std::string_view suffix = ".tmp";
  std::size_t entries = 0;
  system::for_each_entry(directory.empty() ? "." : directory, [&](std::string_view entry) {
    ++entries;
    if (!entry.ends_with(suffix)) return;
    std::string_view name = entry.substr(0, entry.size() - suffix.size());
    const long process = take_last_number(name) < 0 ? -1 : take_last_number(name);
    if (process > 0 && is_own(name))
      system::remove_if_abandoned(joined({directory, entry}), process);
  });
  return entries;
}

/// What a listing of a large directory showed. Names are stored as hashes, so that there is no
/// destructor, and saving still works while the program exits.
struct LeftoverListing {
  static constexpr std::size_t capacity = 8;

  static std::uint64_t hash(std::string_view name) noexcept {
    std::uint64_t value = 1;
    for (const char c : name) value = value * 1000003U + static_cast<unsigned char>(c);
    return value;
  }

  std::uint64_t directory = 0;
  /// The number of saves that may still rely on this listing.
  std::size_t uses = 0;
  /// Other files that had leftovers.
  std::uint64_t stems[capacity] = {};
};

/// Removes the leftovers of one file, in amortized constant time: a listing serves one later save
/// for each 16 entries beyond the first 64.
inline void remove_leftovers_of(const std::string& directory, std::string_view stem) {
  thread_local LeftoverListing recent[LeftoverListing::capacity];
  LeftoverListing fresh{LeftoverListing::hash(directory)};
  LeftoverListing* slot = recent;
  for (LeftoverListing& listing : recent) {
    if (listing.uses < slot->uses || listing.directory == fresh.directory) slot = &listing;
    if (listing.directory == fresh.directory) break;
  }
  const bool is_known = slot->directory == fresh.directory;
  bool is_clean = is_known && slot->uses != 0;
  const std::uint64_t own = LeftoverListing::hash(stem);
  for (const std::uint64_t other : slot->stems) is_clean = is_clean && other != own;
  if (is_clean) {
    --slot->uses;
    return;
  }
  std::size_t others = 0;
  const std::size_t entries = remove_leftovers(directory, [&](std::string_view name) {
    if (name != stem)
      fresh.stems[others++ % LeftoverListing::capacity] = LeftoverListing::hash(name);
    return name == stem;
  });
  fresh.uses = entries > 64 ? (entries - 64) / 16 : 0;
  if (is_known || fresh.uses != 0) *slot = fresh;
}

}  // namespace tfpp::detail
