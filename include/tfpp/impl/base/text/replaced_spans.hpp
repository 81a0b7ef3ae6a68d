// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail::text {

/// Replaces parts of a text, from left to right.
class ReplacedSpans {
 public:
  /// @param text Must outlive this object.
  explicit ReplacedSpans(std::string_view text) noexcept : text_(text) {}

  /// @pre `end` is not 0, and the span starts at or after the end of the previous one.
  void replace(std::size_t begin, std::size_t end, std::string_view replacement) {
    out_.append(text_, done_, begin - done_).append(replacement);
    done_ = end;
  }

  /// Returns the new text, or nothing if no span was replaced.
  [[nodiscard]] std::optional<std::string> result() && {
    if (done_ == 0) return std::nullopt;
    return std::move(out_.append(text_.substr(done_)));
  }

 private:
  std::string_view text_;
  std::string out_{};
  std::size_t done_ = 0;
};

}  // namespace tfpp::detail::text
