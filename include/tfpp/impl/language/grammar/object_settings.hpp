// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>

#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether this is an argument of a backend whose value is an object. A program may add it
/// with `block`, and must then find that block again after the file is written and loaded.
constexpr bool is_object_setting(grammar::Reading reading, std::string_view name) noexcept {
  return reading == grammar::Reading::backend_argument &&
         grammar::has_word("assume_role assume_role_with_web_identity endpoints", name);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
