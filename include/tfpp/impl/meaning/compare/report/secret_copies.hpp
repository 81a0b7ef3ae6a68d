// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/meaning/compare/report/reported_value.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Hides the strings of two values that repeat a hidden string of either. A password may have moved
/// to a member with a harmless name, or be a part of a command next to it.
class SecretCopies {
 public:
  static void hide(ReportedValue& before, ReportedValue& after) {
    SecretCopies copies;
    copies.collect(before);
    copies.collect(after);
    if (copies.starts_.empty()) return;
    copies.hide_in(before);
    copies.hide_in(after);
  }

 private:
  using Kind = ReportedValue::Kind;
  /// A shorter secret counts only as a whole string, because it could be a part of any word.
  static constexpr std::size_t shortest_part = 6;
  /// Searching only for the start of each secret keeps the time linear.
  static constexpr std::size_t longest_start = 32;

  void collect(const ReportedValue& value) {
    for (const std::string_view line : text::lines_of(value.hidden_strings)) {
      const std::string_view start = text::without_newline(line).substr(0, longest_start);
      if (start.empty()) continue;
      starts_.insert(std::string(start));
      has_size_[start.size()] = true;
    }
    for (const ReportedValue& part : value.parts) collect(part);
  }

  [[nodiscard]] bool has_copy(std::string_view text) const {
    if (starts_.contains(std::string(text))) return true;
    for (std::size_t size = shortest_part; size <= longest_start; ++size) {
      for (std::size_t at = 0; has_size_[size] && at + size <= text.size(); ++at)
        if (starts_.contains(std::string(text.substr(at, size)))) return true;
    }
    return false;
  }

  void hide_in(ReportedValue& value) const {
    for (ReportedValue& part : value.parts) hide_in(part);
    const bool is_printed_whole = value.kind == Kind::conditional || value.kind == Kind::composite;
    if (is_printed_whole && value.has_secret()) value.hide();
    if (value.kind == Kind::text && has_copy(value.text)) value.hide();
  }

  std::set<std::string> starts_{};
  bool has_size_[longest_start + 1] = {};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
