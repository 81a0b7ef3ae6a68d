// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>

/// What the shared libraries of a program have once, unless the linker keeps them apart.
namespace tfpp {
inline namespace v1 {
namespace detail {
class OpenIterator;
}  // namespace detail

// A version script that hides a namespace must hide this and the tables together.
namespace grammar {

/// Internal. The number of loops that this thread is currently building.
TFPP_VISIBLE inline constinit thread_local std::size_t open_loops = 0;
/// Internal. The iterator of the `dynamic` block whose content this thread is building.
TFPP_VISIBLE inline constinit thread_local const detail::OpenIterator* innermost_iterator = nullptr;

/// Internal. Never called. The grammar names it, so that every object file with the grammar defines
/// this state too. Then `--exclude-libs` hides both or neither, and a block with the same grammar
/// is known to be built with the same state.
inline void name_binary_state(const void** addresses) noexcept {
  addresses[0] = &open_loops;
  addresses[1] = static_cast<const void*>(&innermost_iterator);
}

}  // namespace grammar

namespace detail {
using grammar::innermost_iterator;
using grammar::open_loops;
}  // namespace detail
}  // namespace v1
}  // namespace tfpp
