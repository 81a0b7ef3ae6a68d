// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace places_built_lines_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string lines_of(const Document& doc, std::size_t first) {
  std::string out;
  for (const Diagnostic& one : check(doc, {.schemas = &shapes()}))
    out += std::to_string(one.built_at.value().start.line - first) + ' ';
  return out;
}

struct Probe {
  [[nodiscard]] unsigned line(this Probe /*me*/,
                              std::source_location where = std::source_location::current()) {
    return where.line();
  }
};

BOOST_AUTO_TEST_SUITE(places_built_lines)

BOOST_AUTO_TEST_CASE(names_the_call_that_set_the_argument_or_else_the_innermost_block) {
  const std::size_t first = __LINE__;
  Resource web("shapes_server", "web");
  web.set("sise", 1);
  web.block("disk", {{"size", 1}});
  web.block("disk", {{"size", "large"}});
  const Body setting = Body().set("value", List{});
  web.block("setting", {"a"}, Body()).block("setting", {"b"}, setting);
  web.set("public", true);
  web.set("public", "maybe");
  const Document doc = Document().add(web);
  BOOST_TEST(lines_of(doc, first) == "2 4 5 8 1 ");
  BOOST_TEST(lines_of(conform(doc, shapes()), first) == "2 4 5 8 1 ");
}

BOOST_AUTO_TEST_CASE(names_the_line_within_a_chain_of_calls) {
  const std::size_t first = __LINE__;
  const auto web = Resource("shapes_server", "web")  //
                       .set("name", "web")
                       .set("sise", 1);
  // Clang gives a call with an explicit object the location at which the chain starts.
  const bool is_exact = Probe()  //
                            .line() == __LINE__;
  BOOST_TEST(lines_of(Document().add(web), first) == (is_exact ? "3 " : "1 "));
}

BOOST_AUTO_TEST_CASE(names_the_block_for_an_unknown_type_and_for_typed_setters) {
  const std::size_t first = __LINE__;
  Document doc;
  doc.add(Resource("shapes_sever", "a"));
  doc.add(Resource("shapes_sever", "b"));
  doc.add(Output("o").value(var("no")));
  BOOST_TEST(lines_of(doc, first) == "2 3 4 ");
}

BOOST_AUTO_TEST_CASE(a_named_setter_reports_its_own_line) {
  tfpp::Output output("o");
  const auto line = std::source_location::current().line() + 1;
  output.value(tfpp::var("missing"));
  BOOST_TEST(tfpp::check(tfpp::Document().add(output))[0].built_at.value().start.line == line);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace places_built_lines_tests
