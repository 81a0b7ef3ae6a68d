// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Marks the definitions in `.ipp` files. By default each `.ipp` file is included by its header,
/// and its definitions are inline. With TFPP_SEPARATE_COMPILATION they are compiled once per
/// program, by the sources in `src/`.
#ifdef TFPP_SEPARATE_COMPILATION
#define TFPP_INLINE
#else
#define TFPP_INLINE inline
#endif

/// Marks a function of a hot path that the optimizer must inline. Without optimization, inlining
/// would only slow down the compiler.
#ifdef __OPTIMIZE__
#define TFPP_ALWAYS_INLINE [[gnu::always_inline]]
#else
#define TFPP_ALWAYS_INLINE
#endif
