// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string_view>

/// Names that stand in expressions for a while, and must not reach a file.
namespace tfpp::detail {

/// What all marks contain. It starts with the letter U+01C2, because every document is searched for
/// it, and a search for a rare byte is quick.
inline constexpr std::string_view any_mark = "\xC7\x82tfpp_";
/// Starts the suffix that `Scope::inner` and `Scope::outer` give a name until the scope adds it.
inline constexpr std::string_view scope_mark = "_\xC7\x82tfpp_scope_";
/// Starts the name of a loop variable until its loop is complete.
inline constexpr std::string_view loop_mark = "_\xC7\x82tfpp_loop_";

}  // namespace tfpp::detail
