// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/graph.hpp>
#include <tfpp/impl/load/places/document_places.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A directed graph of named objects, with an edge from each object to each of its dependencies.
class DependencyGraph {
 public:
  using Node = Digraph::Node;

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

  void add(std::string_view from, std::string_view to, const DocumentPart& part) {
    edges_.push_back({node(from), node(to), part});
  }

  /// Returns the edges of each cycle that `Digraph::cycles` finds. Linear.
  [[nodiscard]] std::vector<std::vector<Edge>> cycles() const {
    std::vector<std::vector<Edge>> out;
    for (const std::vector<Digraph::Edge>& cycle : digraph().cycles()) {
      out.emplace_back();
      for (const Digraph::Edge edge : cycle) out.back().push_back(edges_[edge]);
    }
    return out;
  }

  /// Returns whether there would be a cycle with the edges `more`. Linear.
  [[nodiscard]] bool has_cycle_with(const std::vector<Edge>& more) const {
    Digraph graph = digraph();
    for (const Edge& edge : more) graph.add(edge.from, edge.to);
    return !graph.cycles().empty();
  }

 private:
  [[nodiscard]] Digraph digraph() const {
    Digraph graph(names_.size());
    for (const Edge& edge : edges_) graph.add(edge.from, edge.to);
    return graph;
  }

  OffsetIndex numbers_{};
  std::string characters_{};
  /// The offset and size of each name in `characters_`.
  std::vector<std::pair<std::size_t, std::size_t>> names_{};
  std::vector<Edge> edges_{};
};

}  // namespace tfpp::detail
