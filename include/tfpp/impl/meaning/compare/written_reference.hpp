// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/identifier.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The first steps of what may be a reference, in JSON or native text that need not parse.
class WrittenReference {
 public:
  /// Calls `found(const WrittenReference&)` for each name that does not follow a dot. Linear.
  template <class Found>
  static void for_each_in(std::string_view source, const Found& found) {
    std::string_view last;
    std::string_view before_last;
    for (std::size_t at = 0; at < source.size();) {
      if (!text::may_start_identifier(source[at])) {
        at += source[at] == '\\' ? 2U : 1U;
        continue;
      }
      const std::size_t end = (std::max)(text::identifier_end(source, at), at + 1);
      if (at == 0 || source[at - 1] != '.') {
        const bool follows_in = last == "in" && last.data() + last.size() + 1 == source.data() + at;
        found(WrittenReference(source.substr(at), follows_in ? before_last : ""));
      }
      before_last = std::exchange(last, source.substr(at, end - at));
      at = end;
    }
  }

  /// Returns the number of steps, or the most that are kept.
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  /// Returns the name at a step, or nothing for a key, a splat or a missing step.
  [[nodiscard]] std::string_view operator[](std::size_t step) const noexcept {
    return names_[step];
  }
  /// Returns whether the first name is that of a function.
  [[nodiscard]] bool is_call() const noexcept { return is_call_; }
  /// Returns the variable for its elements if it is the whole collection of a `for` expression.
  [[nodiscard]] std::string_view loop_variable() const noexcept { return loop_variable_; }

 private:
  /// @param variable The name before `in`, if it follows that word.
  WrittenReference(std::string_view rest, std::string_view variable) noexcept {
    names_[0] = take(rest, text::identifier_end(rest, 0));
    is_call_ = rest.starts_with('(');
    while (size_ < most_steps && take_step(rest)) ++size_;
    if (rest.starts_with(':')) loop_variable_ = variable;
  }

  bool take_step(std::string_view& rest) noexcept {
    if (rest.starts_with('[')) {
      const std::size_t end = rest.find_first_of("[]", 1);
      if (end == std::string_view::npos || rest[end] == '[') return false;
      take(rest, end + 1);
    } else if (take(rest, rest.starts_with('.') ? 1 : 0).empty() || rest.empty()) {
      return false;
    } else if (text::may_start_identifier(rest[0])) {
      names_[size_] = take(rest, text::identifier_end(rest, 0));
    } else {
      take(rest, rest.find_first_not_of("*0123456789"));
    }
    return true;
  }

  /// Removes `size` bytes and the white space after them, and returns the former.
  static std::string_view take(std::string_view& rest, std::size_t size) noexcept {
    const std::string_view taken = rest.substr(0, size);
    rest.remove_prefix(taken.size());
    while (!rest.empty()) {
      const std::size_t escape = rest[0] == '\\' && rest.size() > 1 ? 1 : 0;
      if (std::string_view(escape == 1 ? "nrt" : " \n\r\t").find(rest[escape]) ==
          std::string_view::npos)
        break;
      rest.remove_prefix(escape + 1);
    }
    return taken;
  }

  /// Enough for `data.terraform_remote_state.name[key].outputs.name`.
  static constexpr std::size_t most_steps = 6;
  std::string_view names_[most_steps]{};
  std::size_t size_ = 1;
  std::string_view loop_variable_{};
  bool is_call_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
