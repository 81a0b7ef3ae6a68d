// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/characters.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tfpp::detail::functions::formatting {

/// One placeholder of `format`: `%`, flags, width, `.precision`, `[position]` and a letter.
class Verb {
 public:
  /// Reads the verb at the start of `rest`, which is a percent sign.
  explicit Verb(std::string_view rest) : rest_(rest) {
    while (at_ < rest_.size() && std::string_view("0#-+ ").contains(rest_[at_])) ++at_;
    flags_ = rest_.substr(1, at_ - 1);
    width_ = read_number();
    if (take('.')) precision_ = read_number();
    const bool has_bracket = take('[');
    if (has_bracket && !rest_.substr(at_).starts_with('0')) position_ = read_number();
    const bool is_closed = !has_bracket || (position_ != 0 && take(']'));
    if (at_ == rest_.size()) return;
    if (is_closed) letter_ = rest_[at_];
    at_ += strings::character_at(rest_, at_).length;
  }

  /// Returns the verb as written, or up to its first wrong character.
  [[nodiscard]] std::string_view written() const noexcept { return rest_.substr(0, at_); }
  /// Returns the last character, or 0 if the verb is incomplete.
  [[nodiscard]] char letter() const noexcept { return letter_; }
  [[nodiscard]] bool is_one_of(std::string_view letters) const noexcept {
    return letters.contains(letter_);
  }
  [[nodiscard]] bool has_flag(char flag) const noexcept { return flags_.contains(flag); }
  [[nodiscard]] std::uint64_t width() const noexcept { return width_; }
  [[nodiscard]] std::optional<std::uint64_t> precision() const noexcept { return precision_; }
  /// Returns the number of the value, from 1, or 0 for the one after the previous value.
  [[nodiscard]] std::uint64_t position() const noexcept { return position_; }
  /// Returns true if a number is so long that it may wrap around in Terraform.
  [[nodiscard]] bool overflows() const noexcept { return overflows_; }

 private:
  bool take(char wanted) noexcept {
    const bool is_there = at_ < rest_.size() && rest_[at_] == wanted;
    if (is_there) ++at_;
    return is_there;
  }

  std::uint64_t read_number() noexcept {
    std::uint64_t number = 0;
    for (; at_ < rest_.size() && rest_[at_] >= '0' && rest_[at_] <= '9'; ++at_) {
      overflows_ = overflows_ || number >= 100'000'000'000'000'000;
      if (!overflows_) number = number * 10 + static_cast<std::uint64_t>(rest_[at_] - '0');
    }
    return number;
  }

  std::string_view rest_;
  std::size_t at_ = 1;
  std::string_view flags_{};
  std::uint64_t width_ = 0;
  std::optional<std::uint64_t> precision_{};
  std::uint64_t position_ = 0;
  char letter_ = 0;
  bool overflows_ = false;
};

}  // namespace tfpp::detail::functions::formatting
