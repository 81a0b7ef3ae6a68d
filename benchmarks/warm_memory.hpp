// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <malloc.h>

namespace bench {

/// Stops the allocator from returning memory to the system, so that later runs measure the code and
/// not page faults.
inline void keep_memory_warm() {
  mallopt(M_MMAP_MAX, 0);
  mallopt(M_TRIM_THRESHOLD, 2'147'483'647);
}

}  // namespace bench
