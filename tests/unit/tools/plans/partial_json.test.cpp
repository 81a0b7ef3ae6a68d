// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace partial_json_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::result_of;

Plan encoding(const std::string& value) {
  return plan_of(
      "resource \"terraform_data\" \"a\" {}\nlocals { id = terraform_data.a.id }\n"
      "resource \"terraform_data\" \"b\" { input = " +
      value + " }");
}

Verdict holds(const std::string& value, const Matcher& content) {
  const Plan plan = encoding(value);
  BOOST_TEST(plan.ok, plan);
  return creates(plan, "terraform_data.b", with("input", json_text(content)));
}

BOOST_AUTO_TEST_SUITE(partial_json)

BOOST_AUTO_TEST_CASE(only_json_text_sees_the_known_parts) {
  const std::string text = R"(jsonencode({a = "$${x}", id = local.id}))";
  BOOST_TEST(holds(text, superset({{"a", "${x}"}, {"id", unknown()}})));
  BOOST_TEST(result_of(holds(text, superset({{"a", "y"}}))) == "fails");
  BOOST_TEST(result_of(holds(text, superset({{"id", "y"}}))) == "cannot tell");
  BOOST_TEST(creates(encoding(text), "terraform_data.b", with("input", known_after_apply())));
}

BOOST_AUTO_TEST_CASE(a_text_that_may_have_changed_is_wholly_unknown) {
  const std::string text = "jsonencode({a = 1, id = local.id})";
  for (const std::string& changed :
       {"upper(" + text + ')', "replace(" + text + R"(, "1", "2"))",
        "local.id == \"x\" ? " + text + " : \"{}\"", "[" + text + ", \"{}\"][length(local.id)]",
        "coalesce(local.id, " + text + ')'})
    BOOST_TEST(result_of(holds(changed, superset({{"a", 1}}))) == "cannot tell", changed);
}

BOOST_AUTO_TEST_CASE(a_set_with_an_unknown_element_has_no_order) {
  const std::string text = R"(jsonencode(toset(["b", local.id])))";
  BOOST_TEST(holds(text, contains("b")));
  BOOST_TEST(result_of(holds(text, elements("b", anything()))) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(texts_nest_and_reach_outputs) {
  BOOST_TEST(holds("jsonencode([jsonencode([1, local.id])])", contains(json_text(contains(1)))));
  BOOST_TEST(output_is(plan_of(R"(output "o" { value = jsonencode([1, timestamp()]) })"), "o",
                       json_text(contains(1))));
}

BOOST_AUTO_TEST_CASE(secrets_stay_hidden) {
  for (const char* text : {R"(jsonencode([sensitive("hunter2"), local.id]))",
                           R"(sensitive(jsonencode(["hunter2", local.id])))"}) {
    const Verdict verdict = holds(text, elements("other", anything()));
    BOOST_TEST(result_of(verdict) == "fails");
    BOOST_TEST(verdict.message().find("hunter2") == std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(a_decided_conditional_is_as_set_as_its_result) {
  const auto is_set = [](const std::string& value) {
    return result_of(creates(encoding(value), "terraform_data.b", with("input")));
  };
  BOOST_TEST(is_set("true ? local.id : null") == "passes");
  BOOST_TEST(is_set("false ? local.id : null") == "fails");
  BOOST_TEST(is_set("local.id == \"x\" ? local.id : null") == "cannot tell");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace partial_json_tests
