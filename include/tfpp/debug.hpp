// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Lets a debugger print documents, blocks, values and expressions. Include it in one file of the
/// program, and load `tfpp_printers.py` in gdb. See docs/troubleshooting.md.

#include <tfpp/impl/base/compiler.hpp>

namespace tfpp::detail {

const char* debug_text(const char* type, const void* object) noexcept;

}  // namespace tfpp::detail

/// Returns the text of an `object` whose class has the name `type`, or why it has none. The text
/// lasts until this thread calls the function again. It is kept even if the program never calls it.
extern "C" TFPP_USED inline const char* tfpp_debug_text(const char* type,
                                                        const void* object) noexcept {
  return tfpp::detail::debug_text(type, object);
}

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/debug.ipp>
#endif
