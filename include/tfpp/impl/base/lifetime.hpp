// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Marks a parameter, or `*this`, that the return value refers to. Clang warns if the result
/// outlives it. Repeat it on a definition outside the class. Do not mark a result that can outlive
/// the object, because the object is a handle or shares its data with its copies.
#if defined(__clang__)
#define TFPP_LIFETIMEBOUND [[clang::lifetimebound]]
#else
#define TFPP_LIFETIMEBOUND
#endif
