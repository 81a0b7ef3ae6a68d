// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace tfpp::detail {

/// A directed graph of numbered nodes and edges. The caller keeps what the numbers stand for. All
/// algorithms take linear time, do not recurse, and follow nodes and edges in the order of their
/// numbers.
class Digraph {
 public:
  using Node = std::uint32_t;
  using Edge = std::uint32_t;

  explicit Digraph(std::size_t nodes) : first_out_(nodes, none), last_out_(nodes, none) {}

  /// Adds an edge. Edges are numbered from 0 in the order in which they are added.
  void add(Node from, Node to) {
    const auto edge = static_cast<Edge>(to_.size());
    (last_out_[from] == none ? first_out_[from] : next_out_[last_out_[from]]) = edge;
    last_out_[from] = edge;
    from_.push_back(from);
    to_.push_back(to);
    next_out_.push_back(none);
  }

  /// Returns the number of each node's strongly connected component. Components are numbered as a
  /// depth-first search finishes them (Tarjan's algorithm), so no edge leads to a higher number.
  [[nodiscard]] std::vector<std::uint32_t> components() const {
    std::vector<std::uint32_t> order(size(), none);
    std::vector<std::uint32_t> lowest(size());
    std::vector<std::uint32_t> out(size(), none);
    std::vector<Edge> unfollowed = first_out_;
    std::vector<Node> open;
    std::vector<Node> path;
    std::uint32_t entered = 0;
    std::uint32_t finished = 0;
    const auto enter = [&](Node node) {
      order[node] = lowest[node] = entered++;
      open.push_back(node);
      path.push_back(node);
    };
    for (Node root = 0; root < size(); ++root) {
      if (order[root] == none) enter(root);
      while (!path.empty()) {
        const Node node = path.back();
        if (const Edge edge = unfollowed[node]; edge != none) {
          unfollowed[node] = next_out_[edge];
          const Node to = to_[edge];
          if (order[to] == none) {
            enter(to);
          } else if (out[to] == none) {
            lowest[node] = (std::min)(lowest[node], order[to]);
          }
          continue;
        }
        path.pop_back();
        if (!path.empty()) lowest[path.back()] = (std::min)(lowest[path.back()], lowest[node]);
        if (lowest[node] != order[node]) continue;
        for (; out[node] == none; open.pop_back()) out[open.back()] = finished;
        ++finished;
      }
    }
    return out;
  }

  /// Returns one cycle per component of several nodes: the edges of a shortest cycle through its
  /// first node. Ignores edges from a node to itself.
  [[nodiscard]] std::vector<std::vector<Edge>> cycles() const {
    const std::vector<std::uint32_t> component = components();
    std::vector<std::uint32_t> unreported(size());
    for (const std::uint32_t each : component) ++unreported[each];
    std::vector<Edge> reached_by(size(), none);
    std::vector<std::vector<Edge>> out;
    for (Node first = 0; first < size(); ++first) {
      if (unreported[component[first]] < 2) continue;
      unreported[component[first]] = 0;
      out.push_back(shortest_cycle(first, component, reached_by));
    }
    return out;
  }

  /// Returns the nodes that no cycle leads to, each after those that lead to it, breadth-first.
  [[nodiscard]] std::vector<Node> topological_order() const {
    std::vector<std::uint32_t> waiting(size());
    for (const Node to : to_) ++waiting[to];
    std::vector<Node> out;
    for (Node node = 0; node < size(); ++node)
      if (waiting[node] == 0) out.push_back(node);
    for (std::size_t i = 0; i < out.size(); ++i) {
      for (Edge edge = first_out_[out[i]]; edge != none; edge = next_out_[edge])
        if (--waiting[to_[edge]] == 0) out.push_back(to_[edge]);
    }
    return out;
  }

 private:
  static constexpr std::uint32_t none = UINT32_MAX;

  [[nodiscard]] std::size_t size() const noexcept { return first_out_.size(); }

  /// Searches breadth-first for a path from `first` back to itself within its component.
  /// @param reached_by the edge over which the search reaches each node
  [[nodiscard]] std::vector<Edge> shortest_cycle(Node first,
                                                 const std::vector<std::uint32_t>& component,
                                                 std::vector<Edge>& reached_by) const {
    std::vector<Node> queue = {first};
    for (std::size_t i = 0; reached_by[first] == none; ++i) {
      for (Edge edge = first_out_[queue[i]]; edge != none; edge = next_out_[edge]) {
        const Node to = to_[edge];
        if (to == queue[i] || component[to] != component[first] || reached_by[to] != none) continue;
        reached_by[to] = edge;
        queue.push_back(to);
      }
    }
    std::vector<Edge> out = {reached_by[first]};
    while (from_[out.back()] != first) out.push_back(reached_by[from_[out.back()]]);
    std::ranges::reverse(out);
    return out;
  }

  // By node: the ends of the list of its outgoing edges.
  std::vector<Edge> first_out_;
  std::vector<Edge> last_out_;
  // By edge.
  std::vector<Node> from_{};
  std::vector<Node> to_{};
  std::vector<Edge> next_out_{};
};

}  // namespace tfpp::detail
