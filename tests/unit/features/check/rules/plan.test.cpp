// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/plan.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_planned_tests {

using namespace tfpp_test;

/// Returns the rules violated by an output that refers to `terraform_data.a`.
std::string rules_of(const std::string& repetition, const std::string& expression) {
  return broken_rules(R"({"resource": {"terraform_data": {"a": {)" + repetition +
                      R"(}}}, "variable": {"v": {}}, "output": {"o": {"value": "${)" + expression +
                      R"(}"}}})");
}

BOOST_AUTO_TEST_SUITE(planned)

BOOST_AUTO_TEST_CASE(reports_instances_that_do_not_exist) {
  const std::string one = R"("count": 1)";
  for (const std::string wrong :
       {"[1]", "[1].id", "[-1].id", "[\\\"k\\\"].id", "[\\\"1\\\"].id", "[2 - 1].id"})
    BOOST_TEST(rules_of(one, "terraform_data.a" + wrong) == "planned-value", wrong);
  for (const std::string fine : {"", "[0].id", "[\\\"0\\\"].id", "[*].id", "[var.v].id"})
    BOOST_TEST(rules_of(one, "terraform_data.a" + fine) == "", fine);
  BOOST_TEST(rules_of(one, "try(terraform_data.a[1].id, 1)") == "");
  BOOST_TEST(rules_of(one, "length(terraform_data.a) > 1 ? terraform_data.a[1].id : null") == "");
  BOOST_TEST(rules_of(R"("count": 0)", "terraform_data.a[0].id") == "planned-value");
  BOOST_TEST(rules_of(R"("count": "${var.v}")", "terraform_data.a[7].id") == "");
  const std::string named = R"("for_each": {"k": 1})";
  BOOST_TEST(rules_of(named, "terraform_data.a[\\\"k\\\"].id") == "");
  BOOST_TEST(rules_of(named, "terraform_data.a[\\\"x\\\"].id") == "planned-value");
  BOOST_TEST(rules_of(named, "terraform_data.a[0].id") == "planned-value");
  BOOST_TEST(rules_of(named, "terraform_data.a[*].id") == "planned-value");
  BOOST_TEST(rules_of(R"("for_each": "${toset([\"k\"])}")", "terraform_data.a[\\\"x\\\"].id") ==
             "planned-value");
}

BOOST_AUTO_TEST_CASE(reports_only_what_every_plan_evaluates) {
  const auto rules = [](const std::string& items) {
    return broken_rules(R"({"resource": {"terraform_data": {"a": {"count": 1}, "b": {)" + items +
                        R"(}}}, "variable": {"v": {}}})");
  };
  const std::string input = R"("input": "${terraform_data.a[1].id}")";
  BOOST_TEST(rules(input) == "planned-value");
  BOOST_TEST(rules(R"("count": 1, )" + input) == "planned-value");
  BOOST_TEST(rules(R"("count": 0, )" + input) == "");
  BOOST_TEST(rules(R"("count": "${var.v}", )" + input) == "");
  BOOST_TEST(rules(R"("for_each": {}, )" + input) == "");
  BOOST_TEST(rules(R"("count": "${length(terraform_data.a[1].id)}")") == "planned-value");
  BOOST_TEST(rules(R"("provisioner": {"local-exec": {"command": "${terraform_data.a[1].id}"}})") ==
             "");
  const auto with_message = [&](const std::string& more, const std::string& block) {
    return rules(more + R"("lifecycle": {")" + block +
                 R"(": {"condition": "${path.module != 1}", "error_message": null}})");
  };
  BOOST_TEST(with_message("", "precondition") == "planned-value");
  BOOST_TEST(with_message("", "postcondition") == "planned-value");
  BOOST_TEST(with_message(R"("count": 0, )", "postcondition") == "");
}

BOOST_AUTO_TEST_CASE(knows_the_instances_of_modules) {
  const auto found = [](const std::string& repetition, const std::string& reference) {
    return check_folder({{"main.tf.json", R"({"module": {"m": {"source": "./c")" + repetition +
                                              "}},\n"
                                              R"("output": {"o": {"value": "${)" +
                                              reference + "}\"}}}"},
                         {"c/main.tf.json", R"({"output": {"o": {"value": 1}}})"}});
  };
  const Findings wrong{"main.tf.json:2 Invalid index"};
  BOOST_TEST(found(R"(, "count": 1)", "module.m[\\\"k\\\"].o") == wrong);
  BOOST_TEST(found(R"(, "count": 1)", "module.m[1].o") == wrong);
  BOOST_TEST(found(R"(, "count": 1)", "module.m[0].o") == Findings());
  BOOST_TEST(found(R"(, "for_each": {"k": 1})", "module.m[0].o") == wrong);
  BOOST_TEST(found(R"(, "for_each": {"k": 1})", "module.m[\\\"k\\\"].o") == Findings());
  BOOST_TEST(found("", "module.m[0].o") == wrong);
  BOOST_TEST(found("", "module.m[\\\"k\\\"]") == wrong);
  BOOST_TEST(found("", "module.m[\\\"o\\\"]") == Findings());
  BOOST_TEST(found("", "module.m[\\\"o\\\"][0]") == Findings{"main.tf.json:2 Invalid reference"});
  BOOST_TEST(found(R"(, "count": 1)", "module.m.o") ==
             Findings{"main.tf.json:2 Unsupported attribute"});
}

BOOST_AUTO_TEST_CASE(reports_triggers_that_do_not_exist_in_the_plan) {
  const auto rules = [](const std::string& a, const std::string& b, const std::string& element) {
    return broken_rules(R"({"resource": {"terraform_data": {"a": {)" + a + R"(}, "b": {)" + b +
                        R"("lifecycle": {"replace_triggered_by": [")" + element + R"("]}}}}})");
  };
  const std::string one = R"("count": 1)";
  const std::string named = R"("for_each": {"k": 1})";
  BOOST_TEST(rules("", "", "terraform_data.a") == "");
  BOOST_TEST(rules("", "", "terraform_data.a.id") == "");
  BOOST_TEST(rules("", "", "terraform_data.a[0]") == "missing-trigger");
  BOOST_TEST(rules("", "", "terraform_data.b") == "missing-trigger");
  BOOST_TEST(rules("", "", "upper(terraform_data.a.id)") == "missing-trigger");
  BOOST_TEST(rules("", "", "[terraform_data.a]") == "missing-trigger");
  BOOST_TEST(rules(one, "", "terraform_data.a[0][0]") == "attribute-path");
  for (const std::string fine : {"", "[0]", "[0].id"})
    BOOST_TEST(rules(one, "", "terraform_data.a" + fine) == "", fine);
  for (const std::string wrong : {"[1]", "[1].id", ".id", "[\\\"0\\\"]", "[*]", "[-1]", "[1 - 1]",
                                  "[count.index]", "[each.key]"})
    BOOST_TEST(rules(one, "", "terraform_data.a" + wrong) == "missing-trigger", wrong);
  BOOST_TEST(rules(R"("count": 0)", "", "terraform_data.a") == "missing-trigger");
  BOOST_TEST(rules(named, "", "terraform_data.a[\\\"k\\\"].id") == "");
  BOOST_TEST(rules(named, "", "terraform_data.a[\\\"x\\\"]") == "missing-trigger");
  BOOST_TEST(rules(one, R"("count": 1, )", "terraform_data.a[count.index]") == "");
  BOOST_TEST(rules(one, R"("count": 2, )", "terraform_data.a[count.index]") == "missing-trigger");
  BOOST_TEST(rules(one, R"("count": 0, )", "terraform_data.a[5]") == "");
  BOOST_TEST(rules(named, R"("for_each": {"k": 1}, )", "terraform_data.a[each.key]") == "");
  BOOST_TEST(rules(named, R"("for_each": {"x": 1}, )", "terraform_data.a[each.key]") ==
             "missing-trigger");
}

BOOST_AUTO_TEST_CASE(rejects_literals_that_are_not_valid_keys) {
  for (const std::string key : {"null", "true", "0.5"}) {
    BOOST_TEST(rules_of(R"("count": 1)", "try(terraform_data.a[" + key + "].id, 1)") ==
                   "invalid-instance-key",
               key);
  }
}

BOOST_AUTO_TEST_CASE(a_mistake_that_needs_an_instance_is_a_warning_if_there_may_be_none) {
  const auto fails = [](const std::string& repetition, const std::string& value) {
    const tfpp::Diagnostics found =
        tfpp::check(tfpp::load("variable v {}\nresource terraform_data a { " + repetition +
                                   " }\noutput o { value = " + value + " }",
                               {.name = "main.tf"}));
    BOOST_TEST(!found.empty(), value);
    return found.has_errors();
  };
  BOOST_TEST(!fails("count = var.v", "terraform_data.a[*].nope"));
  BOOST_TEST(!fails("for_each = var.v", "values(terraform_data.a)[*].nope"));
  BOOST_TEST(fails("count = 1", "terraform_data.a[*].nope"));
  BOOST_TEST(fails("count = var.v", "terraform_data.a[var.v].nope"));
  BOOST_TEST(fails("count = var.v", "element(terraform_data.a[*].nope, 0)"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_planned_tests
