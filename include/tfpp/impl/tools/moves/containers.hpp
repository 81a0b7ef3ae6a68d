// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns `first`, followed by `second`.
template <class T>
std::vector<T> concatenated(std::vector<T> first, const std::vector<T>& second) {
  first.append_range(second);
  return first;
}

/// Returns the `pending` nodes of a graph, and all that they lead to. The graph may have cycles.
/// @param successors_of Is called once for each of these nodes.
template <class Node, class Successors>
std::set<Node> reachable(std::vector<Node> pending, const Successors& successors_of) {
  std::set<Node> out;
  while (!pending.empty()) {
    const auto [node, is_new] = out.insert(std::move(pending.back()));
    pending.pop_back();
    if (is_new) pending.append_range(successors_of(*node));
  }
  return out;
}

/// Returns the entry for a key, or an empty one.
template <class T>
T entry_of(const std::map<std::string, T>& entries, const std::string& key) {
  const auto found = entries.find(key);
  return found == entries.end() ? T() : found->second;
}

}  // namespace tfpp::detail
