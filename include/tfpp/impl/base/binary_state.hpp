// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>

/// What the shared libraries of a program have once, unless the linker keeps them apart.
namespace tfpp {
namespace detail {
class OpenIterator;

/// Where one binary keeps the variables below for this thread.
struct BinaryState {
  std::size_t* open_loops;
  const OpenIterator** innermost_iterator;
};
}  // namespace detail

// A version script that hides a namespace must hide this and the tables together.
namespace grammar {

/// The number of loops that this thread is currently building.
TFPP_VISIBLE inline constinit thread_local std::size_t open_loops = 0;
/// The iterator of the `dynamic` block whose content this thread is building.
TFPP_VISIBLE inline constinit thread_local const detail::OpenIterator* innermost_iterator = nullptr;

/// @private
/// Each row of the grammar points to this, so that every object file with the grammar
/// defines this state too, and `--exclude-libs` hides both or neither.
inline detail::BinaryState binary_state() noexcept { return {&open_loops, &innermost_iterator}; }

}  // namespace grammar

namespace detail {
using grammar::open_loops;
}  // namespace detail
}  // namespace tfpp
