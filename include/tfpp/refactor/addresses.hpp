// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Instance addresses, such as `module.a["x"].aws_instance.web[0]`, as `moved` blocks use them.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the lengths of the prefixes that a `moved` block can name, shortest first: each module
/// call, module instance, resource and resource instance.
inline std::vector<std::size_t> address_steps(std::string_view address) {
  std::vector<std::size_t> ends;
  for (std::size_t at = 0; at < address.size();) {
    if (address[at] == '[') {
      const bool is_quoted = address.substr(at).starts_with("[\"");
      for (at += is_quoted ? 2 : 1; at < address.size() && address[at] != (is_quoted ? '"' : ']');
           ++at)
        if (address[at] == '\\') ++at;
      at = std::min(address.size(), at + (is_quoted ? 2 : 1));
    } else {
      if (address[at] == '.') ++at;
      if (address.substr(at).starts_with("data.")) at += 5;
      const std::size_t dot = std::min(address.find('.', at), address.size());
      at = std::min(address.find_first_of(".[", dot + 1), address.size());
    }
    ends.push_back(at);
  }
  return ends;
}

/// Follows `moved` blocks.
class MoveChains {
 public:
  /// @param statements Pairs of `from` and `to`. `removed` has no `to`, and `import` no `from`.
  explicit MoveChains(const std::vector<std::pair<std::string, std::string>>& statements) {
    for (const auto& [from, to] : statements)
      if (!from.empty()) moves_.emplace(from, to);
  }

  /// Returns where an object ends up, or nothing if a `removed` block names it.
  [[nodiscard]] std::optional<std::string> destination(std::string address) const {
    std::vector<const std::string*> applied;
    for (bool has_moved = true; has_moved;) {
      has_moved = false;
      const std::vector<std::size_t> ends = address_steps(address);
      for (std::size_t i = ends.size(); i-- != 0 && !has_moved;) {
        const auto move = moves_.find(std::string_view(address).substr(0, ends[i]));
        if (move == moves_.end() ||
            std::find(applied.begin(), applied.end(), &move->first) != applied.end())
          continue;
        if (move->second.empty()) return std::nullopt;
        // With a key on one side only, the move is about a single instance.
        const bool has_key = ends[i] < address.size() && address[ends[i]] == '[';
        if (has_key && move->second.ends_with(']')) continue;
        address.replace(0, ends[i], move->second);
        applied.push_back(&move->first);
        has_moved = true;
      }
    }
    return address;
  }

 private:
  std::map<std::string, std::string, std::less<>> moves_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
