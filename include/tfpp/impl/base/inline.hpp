// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

/// Marks the definitions in `.ipp` files. By default each `.ipp` file is included by its header,
/// and its definitions are inline. With TFPP_SEPARATE_COMPILATION they are compiled once per
/// program, by the sources in `src/`.
///
/// A virtual function needs it on its declaration too. Otherwise g++ emits the class's vtable, and
/// all code that the vtable reaches, in every file that includes the definition.
#ifdef TFPP_SEPARATE_COMPILATION
#define TFPP_INLINE
#else
#define TFPP_INLINE inline
#endif
