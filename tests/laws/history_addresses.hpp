// SPDX-License-Identifier: BSL-1.0
// Matches addresses and follows `moved` blocks for histories.test.cpp, without the library's help.
#pragma once

#include <fnmatch.h>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_histories_tests {

/// A module call or a resource in an address. Names and keys contain no dots or brackets.
struct Step {
  std::string block{};  ///< `module.x` or `terraform_data.a`
  std::string key{};    ///< `[0]`, `["k"]`, `[*]` or nothing

  [[nodiscard]] bool is_call() const { return block.starts_with("module."); }
  [[nodiscard]] bool names_instance() const { return !key.empty() && key != "[*]"; }

  friend auto operator<=>(const Step&, const Step&) = default;
};

struct Address {
  std::string root{};
  std::vector<Step> steps{};

  [[nodiscard]] std::string text() const {
    std::string out = root + ':';
    for (const Step& step : steps) out += (out.ends_with(':') ? "" : ".") + step.block + step.key;
    return out;
  }

  /// Whether `object` is at this address or inside it. A step without a key covers all instances.
  /// A long question has patterns such as `*.a_*`, which also match inside a module.
  [[nodiscard]] bool covers(const Address& object) const {
    if (root != object.root || steps.empty() || steps.size() > object.steps.size()) return false;
    const bool is_relative = steps.front().block.contains('*') && !steps.front().is_call();
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const Step& step = is_relative ? object.steps.back() : object.steps[i];
      if (fnmatch(steps[i].block.c_str(), step.block.c_str(), 0) != 0) return false;
      if (steps[i].names_instance() && steps[i].key != step.key) return false;
    }
    return true;
  }

  friend auto operator<=>(const Address&, const Address&) = default;
};

inline Address parse_address(std::string root, std::string_view text) {
  Address out{.root = std::move(root)};
  if (text == "terraform_data") text = "terraform_data.*";
  while (text.contains('.')) {
    const std::string_view step = text.substr(0, text.find('.', text.find('.') + 1));
    const std::string_view block = step.substr(0, step.find('['));
    out.steps.push_back({std::string(block), std::string(step.substr(block.size()))});
    text.remove_prefix(step.size() == text.size() ? step.size() : step.size() + 1);
  }
  return out;
}

/// A `moved` block. In the shared module, `is_in_module` is set and the addresses are relative.
struct Move {
  bool is_in_module = false;
  Address from{};
  Address to{};

  /// Returns the address of `object` after this move alone.
  [[nodiscard]] Address applied_to(const Address& object) const {
    if (is_in_module ? !object.steps.front().is_call() : from.root != object.root) return object;
    const std::size_t start = is_in_module ? 1 : 0;
    const std::size_t end = start + from.steps.size();
    if (end > object.steps.size()) return object;
    // If neither address ends with a key, the whole block moves and its instances keep their keys.
    const bool keeps_key = from.steps.back().key.empty() && to.steps.back().key.empty();
    for (std::size_t i = start; i < end; ++i) {
      Step step = object.steps[i];
      if (keeps_key && i + 1 == end) step.key.clear();
      if (step != from.steps[i - start]) return object;
    }
    Address out{.root = object.root};
    if (is_in_module) out.steps.push_back(object.steps.front());
    for (const Step& step : to.steps) out.steps.push_back(step);
    if (keeps_key) out.steps.back().key = object.steps[end - 1].key;
    for (std::size_t i = end; i < object.steps.size(); ++i) out.steps.push_back(object.steps[i]);
    return out;
  }
};

/// Returns `object` and each address to which a sequence of `moves` leads from it.
inline std::set<Address> reachable_from(const Address& object, const std::vector<Move>& moves) {
  std::set<Address> out{object};
  for (std::vector<Address> open{object}; !open.empty();) {
    const Address address = std::move(open.back());
    open.pop_back();
    for (const Move& move : moves) {
      Address next = move.applied_to(address);
      if (out.insert(next).second) open.push_back(std::move(next));
    }
  }
  return out;
}

}  // namespace laws_histories_tests
