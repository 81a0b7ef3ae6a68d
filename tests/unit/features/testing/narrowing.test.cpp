// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace narrowing_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::result_of;
using tfpp_test::says;

/// Has an object that `where` selects, one that it leaves out, and one with this `input`.
std::string with_third(const std::string& input) {
  return R"(
    variable v {}
    resource terraform_data a { input = { kind = "http", safe = true } }
    resource terraform_data b { input = { kind = "tcp", safe = false } }
    resource terraform_data c { input = )" +
         input + " }";
}

Loaded loaded(const std::string& text) { return load(text, {.name = "main.tf"}); }
Expectation is_http() { return with("input.kind", "http"); }

BOOST_AUTO_TEST_SUITE(narrowing)

BOOST_AUTO_TEST_CASE(an_object_that_may_be_selected_matters_only_if_it_would_fail) {
  const char* const rows[][2] = {{R"({ kind = "http", safe = true })", "passes"},
                                 {R"({ kind = "http", safe = false })", "fails"},
                                 {R"({ kind = "udp", safe = false })", "passes"},
                                 {"{ kind = var.v, safe = true }", "passes"},
                                 {"{ kind = var.v, safe = false }", "cannot tell"}};
  for (const auto& [input, result] : rows) {
    BOOST_TEST_INFO_SCOPE(input);
    const Loaded doc = loaded(with_third(input));
    const Plan plan = plan_of(with_third(input));
    BOOST_TEST(result_of(all(doc, resources().where(is_http()), with("input.safe", true))) ==
               result);
    BOOST_TEST(result_of(none(doc, resources().where(is_http()), with("input.safe", false))) ==
               result);
    BOOST_TEST(result_of(all(plan, creates().where(is_http()), with("input.safe", true))) ==
               result);
    BOOST_TEST(result_of(none(plan, creates().where(is_http()), with("input.safe", false))) ==
               result);
  }
}

BOOST_AUTO_TEST_CASE(counts_and_searches_use_the_conditions) {
  const Plan plan = plan_of(with_third("{ kind = var.v }"));
  BOOST_TEST(result_of(count_is(plan, creates().where(is_http()), 1)) == "cannot tell");
  BOOST_TEST(says(count_is(plan, creates().where(is_http()), 1).message(), {"var.v has no value"}));
  BOOST_TEST(count_is(plan, creates().where(is_http()).where(with("input.safe")), 1));
  BOOST_TEST(says(all(plan, creates("terraform_data.b").where(is_http())).message(),
                  {"conditions of where"}));
  const Plan reads = plan_of("data x_y a { k = 1 }\ndata x_y b { k = 2 }\noutput o { value = 1 }");
  BOOST_TEST(count_is(reads, data_sources().where(with("k", 2)), 1));
  BOOST_TEST(none(reads, planned_outputs().where(with("value", 2))));
}

BOOST_AUTO_TEST_CASE(a_mistake_in_a_condition_does_not_pass) {
  const Loaded doc = loaded(with_third("{}"));
  BOOST_TEST(none(doc, resources().where(with("input.Kind", "http"))).undecided());
  BOOST_TEST(none(doc, resources().where(with("input[", 1))).undecided());
  BOOST_TEST(none(doc, resources("terraform_dtaa").where(is_http())).undecided());
  const Plan plan = plan_of("resource a_vm v {}", {.schemas = tfpp_test::plan_schemas()});
  BOOST_TEST(says(none(plan, creates("a_vm").where(with("szie", 1))).message(), {"size"}));
}

BOOST_AUTO_TEST_CASE(only_the_selected_owners_need_a_partner) {
  const auto verdict = [](const std::string& input, const Mocks& mocks) {
    const Plan plan =
        plan_of(with_third(input) + "\nresource x_listener l { group = terraform_data.a.id }",
                {.mocks = mocks});
    return result_of(each_has(plan, creates("terraform_data").where(is_http()),
                              creates("x_listener"), {"group"}));
  };
  const Mocks ids = Mocks().resource(
      "terraform_data", [](const MockedInstance& it) { return Object{{"id", it.address}}; });
  BOOST_TEST(verdict("{}", ids) == "passes");
  BOOST_TEST(verdict(R"({ kind = "http" })", ids) == "fails");
  BOOST_TEST(verdict("{ kind = var.v }", ids) == "cannot tell");
  BOOST_TEST(verdict("{}", Mocks().resource("terraform_data", {{"id", "same"}})) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(a_replaced_object_is_not_left_out_by_its_new_values) {
  const Plan plan =
      parse_plan(R"({"resource_changes": [{"address": "x_db.a", "type": "x_db", "change":
    {"actions": ["delete", "create"], "before": {"env": "prod"}, "after": {"env": "dev"}}}]})");
  BOOST_TEST(none(plan, destroys().where(with("env", "prod"))).undecided());
  BOOST_TEST(none(plan, destroys().where(with("env", "test"))));
}

BOOST_AUTO_TEST_CASE(keeps_addresses_selects_by_the_earlier_version) {
  const auto verdict = [](const std::string& input) {
    return result_of(keeps_addresses(loaded(with_third(input)),
                                     loaded("resource terraform_data a {}"),
                                     resources().where(is_http())));
  };
  BOOST_TEST(verdict("{}") == "passes");
  BOOST_TEST(verdict(R"({ kind = "http" })") == "fails");
  BOOST_TEST(verdict("{ kind = var.v }") == "cannot tell");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace narrowing_tests
