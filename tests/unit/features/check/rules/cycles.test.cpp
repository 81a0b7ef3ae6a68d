// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include <tfpp/impl/features/check/rules/cycles.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

namespace check_cycles_tests {

using namespace tfpp;
using tfpp_test::check_folder;
using tfpp_test::Files;
using tfpp_test::Findings;

Findings check_main(const std::string& text) { return check_folder({{"main.tf.json", text}}); }

BOOST_AUTO_TEST_SUITE(check_cycles)

BOOST_AUTO_TEST_CASE(a_local_value_must_not_refer_to_itself) {
  const Findings expected{"main.tf.json:2 Self-referencing local value"};
  BOOST_TEST(check_main("{\"locals\": {\n\"a\": [1, \"${local.a}\"]}}") == expected);
  BOOST_TEST(check_main(R"({"locals": {"a": "${[for local in [{a = 1}] : local.a]}"}})").empty());
}

BOOST_AUTO_TEST_CASE(a_resource_must_not_refer_to_itself) {
  const Findings expected{"main.tf.json:2 Self-referential block"};
  const auto resource = [](const std::string& body) {
    return check_main("{\"resource\": {\"terraform_data\": {\"a\": {\n" + body + "}}}}");
  };
  BOOST_TEST(resource(R"("input": "${terraform_data.a.id}")") == expected);
  BOOST_TEST(resource(R"("input": "${resource.terraform_data.a.id}")") == expected);
  BOOST_TEST(resource(R"("count": "${length(terraform_data.a)}")") == expected);
  BOOST_TEST(resource(R"("input": "${length(terraform_data.a)}", "count": 2)") == expected);
  // The resource may have no instances, or the reference may name another instance.
  BOOST_TEST(resource(R"("input": "${length(terraform_data.a)}", "count": 0)").empty());
  BOOST_TEST(resource(R"("input": "${terraform_data.a[0].id}", "count": 2)").empty());
  BOOST_TEST(resource(R"("input": "${terraform_data.a}", "for_each": {})").empty());
  // Items that are not passed to the provider.
  BOOST_TEST(resource(R"("depends_on": ["terraform_data.a"])").empty());
  BOOST_TEST(resource(R"("connection": {"host": "${terraform_data.a.id}"})").empty());
  BOOST_TEST(
      resource(R"("provisioner": {"local-exec": {"command": "${terraform_data.a.id}"}})").empty());
}

struct CycleCase {
  std::string text;
  std::string expected;
};

/// Cycles. Terraform rejects them without a location, and lists their names in varying order.
const std::vector<CycleCase> cycles = {
    {R"({"locals": {"a": "${local.b}", "b": "${local.a}"}})",
     "main.tf.json:1 Cycle: local.a (expand), local.b (expand)"},
    {R"({"resource": {"terraform_data": {"a": {"input": "${local.x}"}}},
         "locals": {"x": "${terraform_data.a.id}"}})",
     "main.tf.json:1 Cycle: terraform_data.a, local.x (expand)"},
    {R"({"resource": {"terraform_data": {"a": {"depends_on": ["terraform_data.b"]},
         "b": {"provisioner": {"local-exec": {"command": "${terraform_data.a.id}"}}}}}})",
     "main.tf.json:1 Cycle: terraform_data.a, terraform_data.b"},
    {R"({"resource": {"terraform_data": {"a": {"lifecycle": {
         "replace_triggered_by": ["terraform_data.b"]}}, "b": {"input": "${terraform_data.a}"}}}})",
     "main.tf.json:2 Cycle: terraform_data.a, terraform_data.b"},
    {R"({"variable": {"v": {"default": 1, "validation": {
         "condition": "${var.v != terraform_data.a.id}", "error_message": "m"}}},
         "resource": {"terraform_data": {"a": {"input": "${var.v}"}}}})",
     "main.tf.json:2 Cycle: var.v (validation), terraform_data.a"},
    {R"({"resource": {"terraform_data": {"a": {"lifecycle": {"precondition": {
         "condition": "${local.x != 1}", "error_message": "m"}}}}},
         "locals": {"x": "${terraform_data.a.id}"}})",
     "main.tf.json:2 Cycle: terraform_data.a, local.x (expand)"},
};

/// Configurations that Terraform accepts.
const std::vector<std::string> no_cycles = {
    R"({"locals": {"a": "${local.b}", "b": "${local.c}", "c": 1, "d": "${local.a}${local.b}"}})",
    R"({"variable": {"v": {"default": 1, "validation": {
        "condition": "${var.v != 2}", "error_message": "m"}}}})",
    R"({"check": {"k": {"assert": {"condition": "${local.p != 1}", "error_message": "m"}}},
        "locals": {"p": "${terraform_data.a.id}"}, "resource": {"terraform_data": {"a": {}}}})",
    R"({"resource": {"terraform_data": {"a": {"lifecycle": {"ignore_changes": ["input"]}},
        "input": {"input": "${terraform_data.a.id}"}}}})",
};

BOOST_AUTO_TEST_CASE(objects_must_not_depend_on_each_other) {
  for (const CycleCase& one : cycles)
    BOOST_TEST(check_main(one.text) == Findings{one.expected}, one.text);
  for (const std::string& text : no_cycles) BOOST_TEST(check_main(text).empty(), text);
}

BOOST_AUTO_TEST_CASE(a_resource_depends_on_its_provider_configuration) {
  const std::string text = R"({"provider": {"aws": [{"alias": "west", "region": "${local.r}"}, {}]},
    "resource": {"aws_vpc": {"v": {"provider": "aws.west"}, "w": {}}},
    "locals": {"r": "${aws_vpc.v.id}", "s": "${aws_vpc.w.id}"}})";
  BOOST_TEST(
      check_main(text) ==
      Findings{"main.tf.json:1 Cycle: provider[\"registry.terraform.io/hashicorp/aws\"].west, "
               "local.r (expand), aws_vpc.v"});
}

BOOST_AUTO_TEST_CASE(module_arguments_and_outputs_are_separate_nodes) {
  const auto call = [](const std::string& body) {
    return check_folder(
        {{"main.tf.json", R"({"module": {"m": {"source": "./c", )" + body + "}}}"},
         {"c/main.tf.json",
          R"({"variable": {"a": {"default": 1}}, "output": {"o": {"value": 1}}})"}});
  };
  BOOST_TEST(call(R"("a": "${module.m.o}")").empty());
  BOOST_TEST(call(R"("count": 1, "a": "${module.m[0].o}")").empty());
  BOOST_TEST(call(R"("a": "${length(module.m)}")") ==
             Findings{"main.tf.json:1 Cycle: module.m.var.a (expand), module.m (close)"});
  BOOST_TEST(call(R"("count": "${length(module.m)}")") ==
             Findings{"main.tf.json:1 Cycle: module.m (expand), module.m (close)"});
  BOOST_TEST(call(R"("depends_on": ["module.m.o"])") ==
             Findings{"main.tf.json:1 Cycle: module.m (expand), module.m.output.o (expand)"});
}

BOOST_AUTO_TEST_CASE(an_overridden_argument_adds_no_dependencies) {
  const std::string text = R"({"locals": {"a": "${local.b}", "b": "${local.a}"}})";
  BOOST_TEST(
      check_folder({{"main.tf.json", text}, {"x_override.tf.json", R"({"locals": {"b": 1}})"}})
          .empty());
}

BOOST_AUTO_TEST_CASE(finds_a_cycle_through_a_long_chain_without_overflowing_the_stack) {
  constexpr std::size_t many = 10'000;
  std::string text = "{\"locals\": {";
  for (std::size_t i = 0; i < many; ++i)
    text += "\"l" + std::to_string(i) + "\": \"${local.l" + std::to_string(i + 1) + "}\",\n";
  const std::string chain = text + "\"l" + std::to_string(many) + "\": 1}}";
  BOOST_TEST(check_main(chain).empty());
  const Findings found = check_main(text + "\"l" + std::to_string(many) + "\": \"${local.l0}\"}}");
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].starts_with("main.tf.json:1 Cycle: local.l0 (expand), local.l1 (expand), "));
  BOOST_TEST(found[0].ends_with("local.l9 (expand), ..."));
}

BOOST_AUTO_TEST_CASE(terraform_agrees, *tfpp_test::needs_terraform()) {
  for (const CycleCase& one : cycles) {
    const tfpp_test::Verdict verdict =
        tfpp_test::TerraformJudge::validate({{"main.tf.json", one.text}});
    BOOST_TEST_REQUIRE(verdict.diagnostics.size() == 1U, verdict);
    BOOST_TEST(verdict.diagnostics[0].summary.starts_with("Cycle: "), verdict);
  }
  for (const std::string& text : no_cycles) {
    const tfpp_test::Verdict verdict =
        tfpp_test::TerraformJudge::validate({{"main.tf.json", text}});
    BOOST_TEST(verdict.valid, text << verdict);
  }
}

BOOST_AUTO_TEST_CASE(follows_dependencies_from_the_outputs_of_a_child_module_to_its_variables) {
  const auto feeding = [](const std::string& variable) {
    return tfpp_test::check_folder(
        {{"main.tf.json",
          R"({"module":{"m":{"source":"./c",")" + variable + R"(":"${module.m.o}"}}})"},
         {"c/c.tf.json", R"({"variable":{"used":{"default":1},"other":{"default":1}},
            "locals":{"l":"${var.used}"},"output":{"o":{"value":"${local.l}"}}})"}});
  };
  BOOST_TEST(feeding("other").empty());
  BOOST_TEST(feeding("used").at(0) ==
             "main.tf.json:1 Cycle: module.m.var.used (expand), module.m.output.o (expand), "
             "module.m.local.l (expand)");
}

BOOST_AUTO_TEST_CASE(a_provider_must_not_depend_on_a_module_that_uses_it) {
  const auto has_cycle = [](const std::string& setting, const std::string& call) {
    const Diagnostics found = tfpp_test::check_folder_fully(
        {{"main.tf", "provider p { x = " + setting + " }\nprovider p { alias = \"other\" }\n" +
                         "module a {\nsource = \"./a\"\n" + call + "\n}"},
         {"a/main.tf",
          "module b { source = \"../b\" }\noutput o { value = module.b.o }\n"
          "output plain { value = 1 }"},
         {"b/main.tf", "resource p_r r {}\noutput o { value = p_r.r.id }"}});
    return std::ranges::any_of(found,
                               [](const Diagnostic& one) { return one.violates(rules::cycle); });
  };
  BOOST_TEST(has_cycle("module.a.o", ""));
  BOOST_TEST(!has_cycle("module.a.plain", ""));
  BOOST_TEST(!has_cycle("module.a.o", "providers = { p = p.other }"));
}

BOOST_AUTO_TEST_CASE(a_cycle_through_many_levels_is_found_or_said_to_be_unchecked) {
  for (const int levels : {8, 12}) {
    Files files{{"main.tf", "provider p { x = module.m.o }\nmodule m { source = \"./m0\" }"}};
    for (int i = 0; i < levels; ++i)
      files["m" + std::to_string(i) + "/main.tf"] = "module m { source = \"../m" +
                                                    std::to_string(i + 1) +
                                                    "\" }\noutput o { value = module.m.o }";
    files["m" + std::to_string(levels) + "/main.tf"] =
        "resource p_r r {}\noutput o { value = p_r.r.id }";
    const Diagnostics found = tfpp_test::check_folder_fully(files);
    BOOST_TEST_REQUIRE(found.size() == 1U, found);
    BOOST_TEST(found[0].violates(levels == 8 ? rules::cycle : rules::unchecked_module_call), found);
  }
}

BOOST_AUTO_TEST_CASE(a_repeated_call_must_not_lead_to_a_provider_configuration) {
  const auto with = [](const std::string& argument) {
    return tfpp_test::check_folder_fully(
        {{"main.tf", "module a {\nsource = \"./a\"\n" + argument + "\n}"},
         {"a/main.tf", "module b { source = \"../b\" }"},
         {"b/main.tf", "provider p { x = 1 }\nresource p_r r {}"}});
  };
  BOOST_TEST(!with("").has_errors());
  BOOST_TEST(with("count = 1").has_errors());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_cycles_tests
