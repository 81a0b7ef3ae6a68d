// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/features/check/module/reference_graph.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace reference_graph_tests {

using tfpp::detail::DependencyGraph;

std::string edges_of(const std::string& json) {
  const tfpp::Loaded loaded = tfpp::load(json);
  const DependencyGraph graph = tfpp::detail::reference_graph_of(*loaded);
  std::string out;
  for (const DependencyGraph::Edge& edge : graph.edges())
    out.append(graph.name(edge.from)).append(">").append(graph.name(edge.to)).append(" ");
  return out;
}
std::string edges_of_resource(const std::string& members) {
  return edges_of(R"({"resource":{"t":{"a":{)" + members + "}}}}");
}

BOOST_AUTO_TEST_SUITE(reference_graph)

BOOST_AUTO_TEST_CASE(each_local_value_is_a_node) {
  BOOST_TEST(edges_of(R"({"locals":{"a":["${local.b}"],"b":"${var.c}"}})") ==
             "local.a>local.b local.b>var.c ");
}

BOOST_AUTO_TEST_CASE(allowed_self_references_have_no_edge) {
  BOOST_TEST(edges_of_resource(R"("depends_on":["t.a"])") == "");
  BOOST_TEST(edges_of_resource(R"("connection":{"host":"${t.a.id}"})") == "");
  BOOST_TEST(edges_of_resource(R"("provisioner":{"local-exec":{"command":"${t.a.id}"}})") == "");
  BOOST_TEST(
      edges_of(
          R"({"variable":{"v":{"validation":{"condition":"${var.v}","error_message":"m"}}}})") ==
      "");
}

BOOST_AUTO_TEST_CASE(the_same_names_in_other_blocks_allow_no_self_reference) {
  BOOST_TEST(edges_of_resource(R"("validation":"${t.a.id}")") == "t.a>t.a ");
  BOOST_TEST(edges_of(R"({"locals":{"connection":"${local.connection}"}})") ==
             "local.connection>local.connection ");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace reference_graph_tests
