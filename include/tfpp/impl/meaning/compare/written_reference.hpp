// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/identifier.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The first steps of what may be a reference, in JSON or native text that need not parse.
class WrittenReference {
 public:
  /// Calls `found(const WrittenReference&)` for each name that does not follow a dot. Linear.
  template <class Found>
  static void for_each_in(std::string_view source, const Found& found) {
    for (std::size_t at = 0; at < source.size();) {
      if (!text::may_start_identifier(source[at])) {
        at += source[at] == '\\' ? 2U : 1U;
        continue;
      }
      if (at == 0 || source[at - 1] != '.') found(WrittenReference(source.substr(at)));
      at = (std::max)(text::identifier_end(source, at), at + 1);
    }
  }

  /// Returns the name at a step, or nothing for a key, a splat or a missing step.
  [[nodiscard]] std::string_view operator[](std::size_t step) const noexcept {
    return names_[step];
  }
  /// Returns whether the first name is that of a function.
  [[nodiscard]] bool is_call() const noexcept { return is_call_; }

 private:
  explicit WrittenReference(std::string_view rest) noexcept {
    names_[0] = take(rest, text::identifier_end(rest, 0));
    is_call_ = rest.starts_with('(');
    for (std::size_t step = 1; step < most_steps; ++step) {
      if (rest.starts_with('[')) {
        const std::size_t end = rest.find_first_of("[]", 1);
        if (end == std::string_view::npos || rest[end] == '[') return;
        take(rest, end + 1);
      } else if (take(rest, rest.starts_with('.') ? 1 : 0).empty() || rest.empty()) {
        return;
      } else if (text::may_start_identifier(rest[0])) {
        names_[step] = take(rest, text::identifier_end(rest, 0));
      } else {
        take(rest, (std::min)(rest.find_first_not_of("*0123456789"), rest.size()));
      }
    }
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
  bool is_call_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
