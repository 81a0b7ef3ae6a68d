// SPDX-License-Identifier: BSL-1.0
#pragma once

// The system's headers, and the one call that every file needs. system.hpp has the others.

#include <fcntl.h>
#include <sys/stat.h>

#ifdef _WIN32
#include <io.h>
#include <process.h>
#else
#include <dirent.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <unistd.h>

#include <climits>
#endif

#include <cstddef>
#include <cstdint>

namespace tfpp::detail::system {

/// Asks for huge pages behind a large buffer, if the system has them. They save most of the page
/// faults, which otherwise take a third of the time for a large document.
inline void prefer_huge_pages([[maybe_unused]] void* buffer,
                              [[maybe_unused]] std::size_t size) noexcept {
#ifdef MADV_HUGEPAGE
  // The last huge page, of 2 MiB, may stay almost empty.
  constexpr std::size_t smallest = 4U << 20U;
  if (size < smallest) return;
  const auto address = reinterpret_cast<std::uintptr_t>(buffer);
  const std::size_t in_page = address % static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  ::madvise(reinterpret_cast<void*>(address - in_page), size + in_page, MADV_HUGEPAGE);
#endif
}

}  // namespace tfpp::detail::system
