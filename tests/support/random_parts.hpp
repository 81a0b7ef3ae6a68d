// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp_test {

/// Selects the optional parts of a random input, in generation order.
///
/// An omitted part is still generated and then discarded. The random sequence stays the same, so a
/// large failing input can be shrunk.
class Parts {
 public:
  Parts() = default;
  /// @param left_out whether to omit each part; parts past the end are kept
  explicit Parts(std::vector<bool> left_out) : left_out_(std::move(left_out)) {}

  /// Returns whether to keep the next part.
  [[nodiscard]] bool next() {
    const std::size_t part = count_++;
    return part >= left_out_.size() || !left_out_[part];
  }
  /// Returns the number of parts so far.
  [[nodiscard]] std::size_t count() const noexcept { return count_; }

 private:
  std::vector<bool> left_out_{};
  std::size_t count_ = 0;
};

/// Omits as many parts as possible while `fails(left_out)` is true, first in groups and then one at
/// a time. Calls `fails` at most `most` times.
template <class Fails>
std::vector<bool> shrink(std::size_t parts, const Fails& fails, std::size_t most = 2000) {
  std::vector<bool> left_out(parts, false);
  std::size_t asked = 0;
  for (std::size_t step = parts; step > 0; step /= 2) {
    bool any = true;
    while (any) {
      any = false;
      for (std::size_t first = 0; first < parts; first += step) {
        std::vector<bool> more = left_out;
        for (std::size_t part = first; part < first + step && part < parts; ++part)
          more[part] = true;
        if (more == left_out) continue;
        if (++asked > most) return left_out;
        if (!fails(more)) continue;
        left_out = std::move(more);
        any = true;
      }
    }
  }
  return left_out;
}

}  // namespace tfpp_test
