// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/tape.hpp>

#include <string_view>

namespace tfpp::detail {

/// A constant text whose copies share one buffer. It spares `tfpp.hpp` the cost of <memory>.
class SharedText {
 public:
  explicit SharedText(std::string_view text) {
    Tape tape;
    tape.append(text.data(), text.size());
    share_ = tape.share();
    text_ = {tape.bytes_at(0), tape.size()};
  }

  [[nodiscard]] std::string_view view() const noexcept { return text_; }

 private:
  TapeShare share_{};
  std::string_view text_{};
};

}  // namespace tfpp::detail
