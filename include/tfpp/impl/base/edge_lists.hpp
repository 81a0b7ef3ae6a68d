// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <cstdint>
#include <utility>

namespace tfpp::detail {

/// The labeled edges of a directed graph whose nodes are numbered from 0. A node owns no memory, so
/// millions of them are cheap.
template <class Label>
class EdgeLists {
 public:
  /// Takes amortized constant time.
  /// @throws Error if there are more nodes or edges than 32 bits can number.
  void add(std::size_t from, std::size_t to, const Label& label) {
    if (from >= none || to >= none || edges_.size() >= none) fail({"the input is too large"});
    while (nodes_.size() <= from || nodes_.size() <= to) nodes_.push_back({});
    const auto id = static_cast<Id>(edges_.size());
    edges_.push_back({label, static_cast<Id>(from), static_cast<Id>(to),
                      std::exchange(nodes_[from].last_out, id),
                      std::exchange(nodes_[to].last_in, id)});
  }

  [[nodiscard]] bool has_edge_from(std::size_t node) const noexcept {
    return ends_of(node).last_out != none;
  }

  /// Calls `visit(to, label)` for each edge that starts at `node`, the latest first.
  template <class Visit>
  void for_each_from(std::size_t node, const Visit& visit) const {
    for (Id at = ends_of(node).last_out; at != none; at = edges_[at].earlier_out)
      visit(std::size_t{edges_[at].to}, edges_[at].label);
  }
  /// Calls `visit(from)` for each edge that ends at `node`.
  template <class Visit>
  void for_each_to(std::size_t node, const Visit& visit) const {
    for (Id at = ends_of(node).last_in; at != none; at = edges_[at].earlier_in)
      visit(std::size_t{edges_[at].from});
  }

 private:
  using Id = std::uint32_t;
  static constexpr Id none = UINT32_MAX;

  struct Ends {
    Id last_out = none;
    Id last_in = none;
  };
  struct Edge {
    Label label;
    Id from;
    Id to;
    Id earlier_out;
    Id earlier_in;
  };

  [[nodiscard]] Ends ends_of(std::size_t node) const noexcept {
    return node < nodes_.size() ? nodes_[node] : Ends();
  }

  PlainArray<Ends> nodes_{};
  PlainArray<Edge> edges_{};
};

}  // namespace tfpp::detail
