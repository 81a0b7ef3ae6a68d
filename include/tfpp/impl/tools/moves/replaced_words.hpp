// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/compare/report/text_replacement.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the words in which two addresses differ: `cart` and `basket` for `a.cart_db` and
/// `a.basket_db`.
inline std::pair<std::string, std::string> replaced_words(std::string_view from,
                                                          std::string_view to) {
  const auto is_in_word = [](std::string_view text, std::size_t at) {
    return at < text.size() && is_letter_or_digit(text[at]);
  };
  auto start = static_cast<std::size_t>(std::ranges::mismatch(from, to).in1 - from.begin());
  while (start != 0 && is_in_word(from, start - 1)) --start;
  from.remove_prefix(start);
  to.remove_prefix(start);
  std::size_t end = 0;
  while (end < (std::min)(from.size(), to.size()) &&
         from[from.size() - end - 1] == to[to.size() - end - 1])
    ++end;
  while (end != 0 && is_in_word(from, from.size() - end)) --end;
  return {std::string(from.substr(0, from.size() - end)),
          std::string(to.substr(0, to.size() - end))};
}

/// The words that some renames have replaced.
class WordReplacements {
 public:
  void add(std::string_view from, std::string_view to) {
    auto [old, now] = replaced_words(from, to);
    if (!old.empty()) by_old_.try_emplace(std::move(old), std::move(now));
  }

  /// Returns `address` with each replacement that fits it.
  [[nodiscard]] std::set<std::string> applied_to(std::string_view address) const {
    constexpr std::size_t most_words = 24;
    std::vector<std::size_t> starts;
    std::set<std::string> out;
    for (std::size_t at = 0; at < address.size() && starts.size() <= most_words; ++at) {
      if (!is_letter_or_digit(address[at])) continue;
      if (at == 0 || !is_letter_or_digit(address[at - 1])) starts.push_back(at);
      if (at + 1 != address.size() && is_letter_or_digit(address[at + 1])) continue;
      for (const std::size_t start : starts) {
        const auto found = by_old_.find(address.substr(start, at + 1 - start));
        if (found != by_old_.end())
          out.insert(joined({address.substr(0, start), found->second, address.substr(at + 1)}));
      }
    }
    return out;
  }

 private:
  std::map<std::string, std::string, std::less<>> by_old_{};
};

}  // namespace tfpp::detail
