// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/printable.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace tfpp {
namespace detail {

/// Escapes the control characters of a message, except for its line breaks and tabs.
inline std::string printable_message(std::string_view message) {
  std::string out;
  while (!message.empty()) {
    const std::size_t end = (std::min)(message.find_first_of("\n\t"), message.size());
    (out += text::printable(message.substr(0, end))) += message.substr(end, 1);
    message.remove_prefix((std::min)(end + 1, message.size()));
  }
  return out;
}

}  // namespace detail

namespace testing {

TFPP_INLINE Verdict::Verdict(bool passed,
                             std::string message)  // NOLINT(performance-unnecessary-value-param)
    : passed_(passed), message_(detail::printable_message(message)) {}

TFPP_INLINE Verdict Verdict::cannot_tell(std::string message) {
  Verdict out(false, std::move(message));
  out.undecided_ = true;
  return out;
}

TFPP_INLINE void Verdict::reject_condition() const {
  throw Error(message_ +
              "\na condition used this verdict, which is neither true nor false; to handle that "
              "case, test passed() or undecided()");
}

}  // namespace testing
}  // namespace tfpp
