// SPDX-License-Identifier: BSL-1.0
#pragma once

// compat/ keeps programs written for release 0.1 compiling. Such a program defines TFPP_API_0_1,
// which `find_package(tfpp 0.1)` does for it. The macro changes no layout and no symbol.

#ifdef TFPP_API_0_1
#define TFPP_DEPRECATED(replacement)
#define TFPP_RENAMED(now, before) before
#else
/// Marks a name of release 0.1. A program that asks for that release gets no warning.
#define TFPP_DEPRECATED(replacement) [[deprecated("use " replacement)]]
/// The name of a data member that release 0.1 spelled differently. A second member would break
/// structured bindings and positional initializers, so the member has one name or the other.
#define TFPP_RENAMED(now, before) now
#endif
