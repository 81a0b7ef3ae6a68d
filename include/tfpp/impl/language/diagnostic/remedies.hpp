// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

/// The advice in messages that names an option of the library. The command gives its own instead.
namespace tfpp::detail {

inline constexpr std::string_view target_remedy = "set WriteOptions::target";
inline constexpr std::string_view override_remedy = "set WriteOptions::override_file";
inline constexpr std::string_view environment_remedy =
    "To use the variable, set it in RunOptions::environment. To ignore it, list it there without a "
    "value.";

}  // namespace tfpp::detail
