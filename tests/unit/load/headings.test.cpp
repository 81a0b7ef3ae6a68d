// SPDX-License-Identifier: BSL-1.0
#include <tfpp/compare.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace headings_tests {

using namespace tfpp;
using Lines = std::vector<std::string>;

Document with_headings(const std::string& last = "--- c ---") {
  Document doc;
  doc.comment("Generated.").comment_here("--- a ---").add(Resource("t", "a"));
  doc.comment_here("--- b ---").add(Resource("t", "b").comment("Own."), Locals().set("x", 1));
  doc.comment_here(last).add(Locals().set("y", 2)).comment_here("The end.");
  return doc;
}

BOOST_AUTO_TEST_SUITE(headings)

BOOST_AUTO_TEST_CASE(json_has_a_heading_in_the_next_block) {
  const Document loaded = load(to_json(with_headings())).value();
  BOOST_TEST(loaded.at("t.a").comments() == Lines{"--- a ---"});
  const std::string text = to_json(with_headings(), {.layout = Layout::compact});
  BOOST_TEST(text.find(R"("b":{"//":["--- b ---","Own."]})") != std::string::npos, text);
  BOOST_TEST(text.starts_with(R"({"//":["Generated.","The end."],)"), text);
}

BOOST_AUTO_TEST_CASE(all_forms_of_a_document_with_headings_are_equal) {
  const Document built = with_headings();
  const Document native = load(to_hcl(built), {.name = "main.tf"}).value();
  const Document json = load(to_json(built)).value();
  BOOST_TEST((built == json && built == native && json == native));
  BOOST_TEST(to_json(native) == to_json(built));
  BOOST_TEST((json != with_headings("--- other ---")));
}

BOOST_AUTO_TEST_CASE(a_variable_file_keeps_its_comments_when_a_member_is_set) {
  VariableValues values(
      load("envs = {\n  # Busy.\n  prod = { size = 1 }\n}\n", {.name = "a.tfvars"}).value());
  values.set_in("envs.prod.size", 3).set_in("envs.dev.size", 1).set_in("region", "eu");
  BOOST_TEST(values.get("envs")["prod"]["size"].as<int>() == 3);
  BOOST_TEST(values.get("region").as_string() == "eu");
  BOOST_TEST(to_hcl(values).find("# Busy.") != std::string::npos);
  BOOST_TEST(values.set_in("envs.dev", std::nullopt).get("envs").size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace headings_tests
