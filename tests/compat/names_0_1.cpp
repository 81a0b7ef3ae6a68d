// SPDX-License-Identifier: BSL-1.0
// Uses every name of release 0.1 that came back. It is compiled with TFPP_API_0_1 and linked with a
// library that was compiled without it. release_0_1.sh runs it.
#define BOOST_TEST_MODULE names_0_1
#include <tfpp/access/block_view.hpp>
#include <tfpp/access/references.hpp>
#include <tfpp/access/value_reader.hpp>
#include <tfpp/access/walk.hpp>
#include <tfpp/api/check/rules.hpp>
#include <tfpp/api/expr/address.hpp>
#include <tfpp/api/expr/parser.hpp>
#include <tfpp/api/expr/precedence.hpp>
#include <tfpp/api/expr/syntax.hpp>
#include <tfpp/api/grammar/tables.hpp>
#include <tfpp/api/terraform/temporary_directory.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/merge/override.hpp>
#include <tfpp/merge/override_body.hpp>
#include <tfpp/name.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <concepts>
#include <stdexcept>
#include <string>

using namespace tfpp;

// As in 0.1, this `PlanOptions` can be used only without the one of <tfpp/terraform.hpp>.
static_assert(std::same_as<PlanOptions, RunPlanOptions>);

#include <tfpp/terraform.hpp>

static_assert(std::same_as<PlanResult, Plan> && std::same_as<TestRun, TestRunResult>);
static_assert(std::same_as<EvaluationFault, EvaluationProblem>);
static_assert(std::derived_from<Resource, Repetition<Resource>>);
static_assert(std::derived_from<Resource, Dependencies<Resource>>);
static_assert(std::derived_from<Resource, ProviderChoice<Resource>>);
static_assert(std::derived_from<Output, Preconditions<Output>>);
static_assert(std::derived_from<OverrideData, OverrideTime<OverrideData>>);
static_assert(std::derived_from<Run, ObjectOverrides<Run>>);
static_assert(NamesProvider<Provider> && !NamesProvider<Resource>);
static_assert(Order::as_set == Order::insertion && RuleLevel::own == RuleLevel::tool);
static_assert(TerraformFailure::cancelled == TerraformFailure::canceled);
static_assert(TerraformFailure::refused == TerraformFailure::rejected);
static_assert(EvaluationBudget::usual == EvaluationBudget::default_steps);
static_assert(grammar::edit_distance("count", "mount", 2) == 1);
static_assert(grammar::is_refused(grammar::variable_label[0], "count", target(terraform, "1.5")));
static_assert(grammar::variable_label[0].refused.size() ==
              std::size(grammar::refused_variable_names));
static_assert(grammar::refused_provisioners[0].text == grammar::rejected_provisioners[0].text);
static_assert(load_rules.size() + check_rules.size() + evaluation_rules.size() ==
              std::size(all_rules));
static_assert(rule_tables[2].back().stage == RuleStage::evaluation);

BOOST_AUTO_TEST_CASE(building_and_writing) {
  Document doc;
  doc.add(Resource("t", "a").set("x", module_call("net")).set("y", 1).unset("y"));
  std::string json;
  write_pieces(doc, [&](const char* data, std::size_t size) { json.append(data, size); },
               {.layout = Layout::compact});
  BOOST_TEST(json == R"({"resource":{"t":{"a":{"x":"${module.net}"}}}})");

  const TemporaryDirectory folder;
  const std::string path = folder.path() / "main.tf.json";
  BOOST_TEST(save(doc, path));
  BOOST_TEST(to_json(*load_file(path)) == to_json(doc));

  BOOST_TEST(VariableValues({{"a", 1}, {"b", 2}}).unset("a").values().size() == 1U);
  const auto chosen = [](const ProviderReference& provider) {
    return Resource("t", "a").provider(provider).get("provider").json();
  };
  BOOST_TEST(chosen(Provider("aws").alias("west").reference()) == "\"aws.west\"");
  BOOST_TEST(chosen(MockProvider("aws").reference()) == "\"aws\"");
  BOOST_TEST(text::is_identifier("web"));
}

BOOST_AUTO_TEST_CASE(checking) {
  Document doc;
  doc.add(Module("net").source("./missing"));
  const TemporaryDirectory folder;
  BOOST_TEST(check(doc).empty());
  Diagnostics found = check(doc, {.folder = folder.path(), .lint = false});
  found.settle();
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].made_at.value().file.ends_with("names_0_1.cpp"));
}

BOOST_AUTO_TEST_CASE(merging) {
  Document doc;
  doc.add(Variable("a"));
  Document other;
  other.add(Variable("a"));
  const MergeConflict conflict = merge(doc, other).at(0);
  BOOST_TEST(conflict.what == "variable \"a\"");
  BOOST_TEST(conflict.beside.empty());
  BOOST_TEST(conflict.here.line() == conflict.there.line() + 2);
}

BOOST_AUTO_TEST_CASE(evaluating) {
  EvaluationScope scope;
  const auto evaluated = [&](std::string_view source) {
    return evaluate(parse_expression(source).tree(), source, scope);
  };
  BOOST_TEST(evaluated("1 < 2").value.as_boolean());
  BOOST_TEST(evaluated("[1][2]").faults.size() == 1U);
  BOOST_TEST(EvaluationBudget(0).is_used_up());
}

BOOST_AUTO_TEST_CASE(predicates) {
  Document doc;
  doc.add(Data("t", "a").set("ratio", 0.8), Output("o").value(data("t", "a")));
  const tfpp::Verdict verdict = has_data(doc, "t.a", with("ratio", near(0.81, 0.02)));
  BOOST_TEST(verdict);
  BOOST_TEST(tfpp::count_is(doc, 1, tfpp::outputs()));
  BOOST_TEST(!count_is(doc, 2, outputs()));
  BOOST_TEST(tfpp::references(doc, "output.o", "data.t.a"));
  BOOST_TEST(!regex("(").fault().empty());
  BOOST_TEST(!with("a[").fault().empty());
}

BOOST_AUTO_TEST_CASE(results_read_like_boost_json) {
  const JsonValue value({{"name", "web"}, {"ports", List{80, 443}}, {"on", true}});
  BOOST_TEST(value.as_object().at("name").as_string() == "web");
  BOOST_TEST(value.at("ports").as_array().at(1).as_int64() == 443);
  BOOST_TEST((value.contains("on") && !value.contains("off")));
  BOOST_TEST((value.at("ports").is_array() && value.at("on").is_bool() && !value.is_number()));
  BOOST_TEST(value.at("name") == "web");
  BOOST_TEST(value.at("ports").at(0) != 443);
  BOOST_TEST(value.at("on") == boost::json::value(true));
  BOOST_TEST(boost::json::serialize(value) == R"({"name":"web","ports":[80,443],"on":true})");
  BOOST_CHECK_THROW((void)value.at("off"), std::out_of_range);
  BOOST_CHECK_THROW((void)value.as_array(), std::invalid_argument);
}
