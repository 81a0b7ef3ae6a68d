// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_rules_planned_scope_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* missing = "Unsupported attribute";
constexpr const char* sensitive = "Output refers to sensitive values";
constexpr const char* counted = R"("count":2)";
constexpr const char* keyed = R"("for_each":{"k":1})";
constexpr const char* unknown = R"("count":"${var.v}")";

std::string showing(const std::string& expression, const std::string& body = "") {
  return summaries(server(
      body,
      R"("variable":{"v":{}},"locals":{"a":"${shapes_server.a}"},"output":{"o":{"value":"${)" +
          expression + "}\"}}"));
}

std::string using_in(const std::string& second, const std::string& body = "") {
  return summaries(server(
      body,
      R"("variable":{"v":{}},"resource":{"shapes_server":{"b":{"name":"b",)" + second + "}}}"));
}

BOOST_AUTO_TEST_SUITE(check_rules_planned_scope)

BOOST_AUTO_TEST_CASE(follows_splats_indexes_loops_and_local_values) {
  BOOST_TEST(showing("local.a.no") == missing);
  BOOST_TEST(showing("shapes_server.a[*].no", counted) == missing);
  BOOST_TEST(showing("shapes_server.a[*].no", unknown) == "(" + std::string(missing) + ")");
  BOOST_TEST(showing("shapes_server.a[var.v].no", keyed) == missing);
  BOOST_TEST(showing("shapes_server.a.disk[*].no") == missing);
  BOOST_TEST(showing("[for s in shapes_server.a : s.no]", keyed) == missing);
  BOOST_TEST(showing("(var.v ? local.a : local.a).no") == missing);
  BOOST_TEST(using_in(R"("for_each":"${shapes_server.a}","size":"${each.value.no}")", keyed) ==
             missing);
  BOOST_TEST(using_in(R"("count":2,"size":"${shapes_server.a[count.index].no}")", counted) ==
             missing);
}

BOOST_AUTO_TEST_CASE(only_warns_where_a_plan_might_not_evaluate_the_reference) {
  BOOST_TEST(showing("var.v ? local.a.no : 1") == "(Unsupported attribute)");
  BOOST_TEST(showing("[for d in local.a.disk : d.no]") == "(Unsupported attribute)");
  BOOST_TEST(using_in(R"("count":"${var.v}","size":"${shapes_server.a.zones}")") ==
             "(Incorrect attribute value type)");
  BOOST_TEST(showing("try(var.v ? local.a.no : 1, local.a.no, 1)") == "");
}

BOOST_AUTO_TEST_CASE(compares_the_type_of_a_reference_with_that_of_the_argument) {
  BOOST_TEST(using_in(R"("groups":"${shapes_server.a[*].id}")", counted) == "");
  BOOST_TEST(using_in(R"("zones":"${shapes_server.a.id}")") == "Incorrect attribute value type");
  BOOST_TEST(using_in(R"("size":"${shapes_server.a}")") == "Incorrect attribute value type");
}

BOOST_AUTO_TEST_CASE(carries_sensitive_marks_into_outputs_and_for_each) {
  for (const char* expression :
       {"local.a", "upper(local.a.password)", "shapes_server.a.boot[0].key"})
    BOOST_TEST(showing(expression, R"("boot":{})") == sensitive, expression);
  BOOST_TEST(showing("shapes_server.a[0].password", counted) == sensitive);
  BOOST_TEST(showing("shapes_server.a[0].password", unknown) ==
             "(Output refers to sensitive values)");
  BOOST_TEST(showing("[local.a.id, nonsensitive(local.a.password)]") == "");
  BOOST_TEST(using_in(R"("for_each":"${toset([shapes_server.a.password])}")") ==
             "Invalid for_each argument");
}

BOOST_AUTO_TEST_CASE(an_unknown_number_of_instances_may_be_zero) {
  BOOST_TEST(showing("length(var.v ? shapes_server.a : [1])", unknown) == "");
  BOOST_TEST(showing("length(concat(shapes_server.a, [1]))", unknown) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_rules_planned_scope_tests
