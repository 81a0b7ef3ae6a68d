// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

/// The connection to the optional target `tfpp::functions`.
///
/// Each header of this folder declares what the evaluator needs from one outside library, as an
/// abstract class that uses only standard types. A file in `src/functions/` implements it. Those
/// files use nothing else of tfpp, so they serve header-only and compiled programs alike.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The implementation of `Library`, or null if the program does not link it. A function marked
/// `TFPP_AT_START` sets it.
template <class Library>
TFPP_VISIBLE inline const Library* linked = nullptr;

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
