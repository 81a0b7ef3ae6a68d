// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/places/document_places.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// A directed graph of named objects, with an edge from each object to each of its dependencies.
class DependencyGraph {
 public:
  using Node = std::uint32_t;

  /// A dependency, and the part of the document that causes it.
  struct Edge {
    Node from = 0;
    Node to = 0;
    DocumentPart part{};
  };

  /// Returns the node with this name, adding it if necessary. Constant time on average.
  Node node(std::string_view name) {
    const auto next = static_cast<Node>(names_.size());
    const Node known = numbers_.find_or_insert(
        text::hash(name), next, [&](Node other) { return this->name(other) == name; });
    if (known != OffsetIndex::none) return known;
    names_.emplace_back(characters_.size(), name.size());
    characters_.append(name);
    return next;
  }
  /// The result is valid until a node is added.
  [[nodiscard]] std::string_view name(Node node) const noexcept {
    return {characters_.data() + names_[node].first, names_[node].second};
  }

  [[nodiscard]] const std::vector<Edge>& edges() const noexcept { return edges_; }

  /// Adds an edge. Self-loops are ignored.
  void add(Node from, Node to, const DocumentPart& part) {
    if (from != to) edges_.push_back({from, to, part});
  }

  /// Returns one cycle per group of mutually dependent nodes: the edges of a shortest cycle through
  /// the group's first node. Linear.
  [[nodiscard]] std::vector<std::vector<Edge>> cycles() {
    sort_edges();
    const std::vector<Node> groups = find_groups();
    std::vector<std::size_t> sizes(names_.size());
    for (const Node group : groups) ++sizes[group];
    std::vector<bool> is_reported(names_.size());
    std::vector<std::vector<Edge>> out;
    for (Node first = 0; first < names_.size(); ++first) {
      const Node group = groups[first];
      if (sizes[group] < 2 || is_reported[group]) continue;
      is_reported[group] = true;
      out.push_back(shortest_cycle(first, groups));
    }
    return out;
  }

 private:
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  void sort_edges() {
    first_.assign(names_.size() + 1, 0);
    for (const Edge& edge : edges_) ++first_[edge.from + 1];
    for (std::size_t i = 1; i < first_.size(); ++i) first_[i] += first_[i - 1];
    std::vector<std::size_t> next = first_;
    std::vector<Edge> sorted(edges_.size());
    for (const Edge& edge : edges_) sorted[next[edge.from]++] = edge;
    edges_ = std::move(sorted);
  }

  /// Returns the strongly connected component of each node, using Tarjan's algorithm with an
  /// explicit stack.
  [[nodiscard]] std::vector<Node> find_groups() const {
    struct Call {
      Node node;
      std::size_t edge;
    };
    constexpr Node unseen = static_cast<Node>(-1);
    std::vector<Node> order(names_.size(), unseen);
    std::vector<Node> lowest(names_.size());
    std::vector<Node> groups(names_.size(), unseen);
    std::vector<Node> open;
    std::vector<Call> calls;
    Node next = 0;
    Node group = 0;
    const auto enter = [&](Node node) {
      order[node] = lowest[node] = next++;
      open.push_back(node);
      calls.push_back({node, first_[node]});
    };
    for (Node root = 0; root < names_.size(); ++root) {
      if (order[root] == unseen) enter(root);
      while (!calls.empty()) {
        Call& call = calls.back();
        const Node node = call.node;
        if (call.edge < first_[node + 1]) {
          const Node to = edges_[call.edge++].to;
          if (order[to] == unseen) {
            enter(to);
          } else if (groups[to] == unseen) {
            lowest[node] = std::min(lowest[node], order[to]);
          }
          continue;
        }
        calls.pop_back();
        if (!calls.empty())
          lowest[calls.back().node] = std::min(lowest[calls.back().node], lowest[node]);
        if (lowest[node] != order[node]) continue;
        for (Node member = unseen; member != node;) {
          member = open.back();
          open.pop_back();
          groups[member] = group;
        }
        ++group;
      }
    }
    return groups;
  }

  /// Searches breadth-first for a path from `first` back to itself within its group.
  [[nodiscard]] std::vector<Edge> shortest_cycle(Node first,
                                                 const std::vector<Node>& groups) const {
    std::unordered_map<Node, std::size_t> reached_by;
    std::vector<Node> queue = {first};
    std::size_t last = none;
    for (std::size_t i = 0; i < queue.size() && last == none; ++i) {
      for (std::size_t e = first_[queue[i]]; e < first_[queue[i] + 1]; ++e) {
        const Node to = edges_[e].to;
        if (groups[to] != groups[first]) continue;
        if (to == first) {
          last = e;
          break;
        }
        if (reached_by.try_emplace(to, e).second) queue.push_back(to);
      }
    }
    std::vector<Edge> out;
    for (std::size_t e = last; e != none;) {
      out.push_back(edges_[e]);
      const auto before = reached_by.find(edges_[e].from);
      e = before == reached_by.end() ? none : before->second;
    }
    std::reverse(out.begin(), out.end());
    return out;
  }

  OffsetIndex numbers_{};
  std::string characters_{};
  /// The offset and size of each name in `characters_`.
  std::vector<std::pair<std::size_t, std::size_t>> names_{};
  std::vector<Edge> edges_{};
  /// The first edge of each node.
  std::vector<std::size_t> first_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
