// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/testing/verdict.hpp>

#include <cstdio>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Prints a verdict that passes with a warning, because test frameworks show only those that fail.
inline testing::Verdict with_warning_shown(testing::Verdict verdict) {
  if (verdict && verdict.message().find("\nwarning: ") != std::string::npos)
    static_cast<void>(std::fputs(("tfpp: " + verdict.message() + '\n').c_str(), stderr));
  return verdict;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
