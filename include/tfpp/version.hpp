// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

// The only definition of the library version. The build system parses these three lines.
#define TFPP_VERSION_MAJOR 0
#define TFPP_VERSION_MINOR 14
#define TFPP_VERSION_PATCH 0

#define TFPP_QUOTE(x) #x
#define TFPP_DOTTED(x, y, z) TFPP_QUOTE(x) "." TFPP_QUOTE(y) "." TFPP_QUOTE(z)

/// The version of tfpp, as a string and as macros for the preprocessor.
namespace tfpp {

/// The library version as a string, such as "1.2.3".
inline constexpr std::string_view version =
    TFPP_DOTTED(TFPP_VERSION_MAJOR, TFPP_VERSION_MINOR, TFPP_VERSION_PATCH);

}  // namespace tfpp

#undef TFPP_DOTTED
#undef TFPP_QUOTE
