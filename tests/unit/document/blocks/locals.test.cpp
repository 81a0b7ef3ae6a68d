// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/blocks/locals.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_locals_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(locals_block)

BOOST_AUTO_TEST_CASE(holds_values_in_order) {
  BOOST_TEST(written(Locals({{"z", tmpl("web-{}", var("env"))}, {"a", List{1}}})) ==
             R"({"locals":{"z":"web-${var.env}","a":[1]}})");
  BOOST_TEST(written(Locals().comment("why").set("a", "${t}")) ==
             R"({"locals":{"//":"why","a":"$${t}"}})");
  BOOST_TEST(written(Locals()) == R"({"locals":{}})");
}

BOOST_AUTO_TEST_CASE(allows_keywords_as_names) {
  BOOST_TEST(written(Locals({{"count", 1},
                             {"provider", 2},
                             {"lifecycle", 3},
                             {"dynamic", 4},
                             {"locals", 5},
                             {"for", 6}})) ==
             R"({"locals":{"count":1,"provider":2,"lifecycle":3,"dynamic":4,"locals":5,"for":6}})");
}

BOOST_AUTO_TEST_CASE(writes_several_blocks_as_an_array) {
  BOOST_TEST(written(Locals({{"a", 1}}), Locals().comment("more").set("b", 2)) ==
             R"({"locals":[{"a":1},{"//":"more","b":2}]})");
}

BOOST_AUTO_TEST_CASE(rejects_duplicate_names_across_blocks) {
  Document document;
  const Locals one({{"a", 1}, {"b", 2}});
  const Locals two({{"c", 3}, {"b", 4}});
  document.add(one);
  BOOST_TEST(
      rejects([&] { return document.add(two); }, {"locals", "\"b\"", line_of(one), line_of(two)}));
  BOOST_TEST(to_json(document, {.layout = Layout::compact}) == R"({"locals":{"a":1,"b":2}})");
  // The rejected block leaves no declarations behind.
  document.add(Locals({{"c", 3}}));
  BOOST_TEST(document.size() == 2U);
}

BOOST_AUTO_TEST_CASE(rejects_duplicate_names_in_braces) {
  BOOST_TEST(rejects([] { return Locals({{"a", 1}, {"b", 1}, {"a", 2}}); }, {"a", "twice"}));
}

BOOST_AUTO_TEST_CASE(rejects_invalid_names_and_nested_blocks) {
  BOOST_TEST(rejects([] { return Locals().set(std::string("a b"), 1); },
                     {"locals", this_file(), "a b", "identifier"}));
  BOOST_TEST(rejects([] { return Locals().block("x", {}); }, {"locals", this_file(), "x"}));
  BOOST_TEST(rejects([] { return Locals().block("dynamic", {"x"}, {}); },
                     {"locals", this_file(), "dynamic"}));
}

BOOST_AUTO_TEST_CASE(returns_a_reference_by_name) {
  BOOST_TEST(to_native(Locals::ref("a")) == "local.a");
  BOOST_TEST(rejects([] { return Locals::ref("a b"); }, {"a b"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_locals_tests
