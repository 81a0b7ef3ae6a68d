// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/graph.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <utility>
#include <vector>

namespace digraph_tests {

using tfpp::detail::Digraph;
using Numbers = std::vector<std::uint32_t>;

Digraph graph_of(std::size_t nodes,
                 std::initializer_list<std::pair<Digraph::Node, Digraph::Node>> edges) {
  Digraph graph(nodes);
  for (const auto& [from, to] : edges) graph.add(from, to);
  return graph;
}

BOOST_AUTO_TEST_SUITE(digraph)

BOOST_AUTO_TEST_CASE(components_follow_those_that_they_lead_to) {
  BOOST_TEST((graph_of(4, {{0, 3}, {0, 1}, {1, 2}, {2, 1}}).components() == Numbers{2, 1, 1, 0}));
  BOOST_TEST(Digraph(0).components().empty());
}

BOOST_AUTO_TEST_CASE(each_component_gives_its_shortest_cycle_but_no_loop) {
  const Digraph graph =
      graph_of(6, {{0, 0}, {0, 1}, {1, 2}, {2, 0}, {1, 0}, {2, 3}, {4, 3}, {3, 4}, {5, 5}});
  BOOST_TEST((graph.cycles() == std::vector<Numbers>{{1, 4}, {7, 6}}));
}

BOOST_AUTO_TEST_CASE(a_long_cycle_needs_no_recursion) {
  constexpr Digraph::Node size = 200'000;
  Digraph graph(size);
  for (Digraph::Node node = 0; node < size; ++node) graph.add(node, (node + 1) % size);
  BOOST_TEST(graph.cycles().at(0).size() == size);
}

BOOST_AUTO_TEST_CASE(the_topological_order_omits_what_a_cycle_leads_to) {
  const Digraph graph = graph_of(6, {{2, 0}, {1, 2}, {0, 3}, {3, 4}, {4, 3}, {4, 5}});
  BOOST_TEST((graph.topological_order() == Numbers{1, 2, 0}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace digraph_tests
