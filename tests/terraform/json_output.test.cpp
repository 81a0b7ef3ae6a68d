// SPDX-License-Identifier: BSL-1.0
#include <tfpp/terraform/json_output.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace terraform_json_output_tests {

using namespace tfpp;
using namespace tfpp::detail;

boost::json::value json(std::string_view text) {
  auto value = read_json(text);
  BOOST_REQUIRE(value.has_value());
  return *value;
}

BOOST_AUTO_TEST_SUITE(terraform_json)

BOOST_AUTO_TEST_CASE(reads_deep_json_and_rejects_other_text) {
  BOOST_TEST(read_json(std::string(900, '[') + std::string(900, ']')).has_value());
  BOOST_TEST(!read_json("").has_value());
  BOOST_TEST(!read_json("{").has_value());
  BOOST_TEST(!read_json("garbage").has_value());
}

BOOST_AUTO_TEST_CASE(finds_json_surrounded_by_text) {
  BOOST_TEST(json_in("{\"a\":1}\n") == "{\"a\":1}");
  BOOST_TEST(json_in("{\"a\":\n{\n}\n}\nWarning: old {x}\n{ no\n") == "{\"a\":\n{\n}\n}");
  BOOST_TEST(json_in("Warning: x\n\n{\"a\":\"}\"} \n") == "{\"a\":\"}\"}");
  BOOST_TEST(json_in("{ broken\n{}\nwords") == "{}");
  // Two objects are ambiguous.
  BOOST_TEST(json_in("{}\n{}\n") == "{}\n{}\n");
  BOOST_TEST(json_in("words {}") == "words {}");
  BOOST_TEST(json_in("") == "");
  BOOST_TEST(end_of_json("{} {}") == 2U);
  BOOST_TEST(end_of_json("{") == 0U);
  BOOST_TEST(end_of_json("[]") == 0U);
}

BOOST_AUTO_TEST_CASE(keeps_all_digits_next_to_the_nearest_double) {
  const std::string big = "123456789012345678901234567890";
  const std::string text = R"({"o":{"value":{"k":[1,)" + big + R"(,0.10,1e400,"${x}"]}},)" +
                           R"("n":{"value":null},"l":{"value":)" + std::string(400, '9') + "}}";
  const ExactJson exact(text);
  const OutputValues outputs = outputs_from(json(text), exact.root());
  const Value& value = outputs.at("o").exact;
  VariableValues values({{"o", Literal(value)}});
  BOOST_TEST(to_json(values, {.layout = Layout::compact}) ==
             R"({"o":{"k":[1,)" + big + R"(,0.10,1e400,"${x}"]}})");
  BOOST_TEST(outputs.at("o").value.at("k").at(1).as_double() == 123456789012345678901234567890.);
  BOOST_TEST((outputs.at("n").exact.kind() == ValueKind::null));
  BOOST_TEST(outputs.at("l").exact.text() == std::string(400, '9'));
  // The value stays literal when it is used as an argument.
  Document doc;
  doc.add(tfpp::Output("o").value(value));
  BOOST_TEST(to_json(doc).find(R"("$${x}")") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(plans_and_states_keep_all_digits) {
  const std::string big = "123456789012345678901234567890";
  const std::string change = R"("before":null,"after":{"n":)" + big + "}";
  const std::string plan_text =
      R"({"resource_changes":[{"address":"x.a"},{"address":"x.b","change":{)" + change +
      R"(}}],"output_changes":{"o":{)" + change + "}}}";
  PlanResult plan;
  take_plan(plan, json(plan_text), ExactJson(plan_text).root());
  const auto digits = [](const Value& object) {
    VariableValues values({{"v", Literal(object)}});
    return std::string(values.get("v")["n"].as_number_text());
  };
  BOOST_TEST((plan.changes.at(0).exact_after.kind() == ValueKind::null));
  BOOST_TEST((plan.find("x.b")->exact_before.kind() == ValueKind::null));
  BOOST_TEST(digits(plan.find("x.b")->exact_after) == big);
  BOOST_TEST(digits(plan.outputs.at(0).exact_after) == big);

  const std::string values = R"("resources":[{"address":"A","values":{"n":)" + big + "}}]";
  const std::string state_text = R"({"values":{"outputs":{"o":{"value":)" + big +
                                 R"(}},"root_module":{"child_modules":[{},{)" + values + "}]}}}";
  const State state = state_from(json(state_text), ExactJson(state_text).root());
  BOOST_TEST(digits(state.find("A")->exact) == big);
  BOOST_TEST(state.outputs.at("o").exact.text() == big);
}

BOOST_AUTO_TEST_CASE(treats_missing_and_mistyped_members_as_empty) {
  BOOST_TEST(member(json("[]"), "a").is_null());
  BOOST_TEST(text_member(json(R"({"a":1})"), "a").empty());
  BOOST_TEST(count_member(json(R"({"a":-1})"), "a") == 0U);
  BOOST_TEST(count_member(json(R"({"a":"1"})"), "a") == 0U);
  BOOST_TEST(count_member(json(R"({"a":7})"), "a") == 7U);
  BOOST_TEST(!true_member(json(R"({"a":"true"})"), "a"));
  BOOST_TEST(diagnostics_from(json("{}")).empty());
  const Diagnostic nothing = diagnostic_from(json("[1]"));
  BOOST_TEST(nothing.summary.empty());
  BOOST_TEST(nothing.snippet.empty());
}

BOOST_AUTO_TEST_CASE(reads_a_diagnostic) {
  const Diagnostic one = diagnostic_from(json(R"({
    "severity": "warning", "summary": "S", "detail": "D", "address": "a.b",
    "range": {"filename": "m.tf.json", "start": {"line": 2, "column": 5, "byte": 14},
              "end": {"line": 2, "column": 8, "byte": 17}},
    "snippet": {"context": null, "code": "  x  yyy", "start_line": 2,
                "highlight_start_offset": 5, "highlight_end_offset": 8}})"));
  BOOST_TEST((one.severity == Severity::warning));
  BOOST_TEST(one.summary == "S");
  BOOST_TEST(one.detail == "D");
  BOOST_TEST(one.address == "a.b");
  BOOST_TEST((one.range == SourceRange{"m.tf.json", {14, 2, 5}, {17, 2, 8}}));
  BOOST_TEST(one.snippet == "  x  yyy");
  BOOST_TEST(one.snippet_offset == 9U);
}

BOOST_AUTO_TEST_CASE(reads_planned_actions) {
  PlanResult plan;
  take_plan(plan, json(R"({"resource_changes": [
    {"address": "x.new", "type": "x", "name": "new",
     "change": {"actions": ["create"], "before": null, "after": {"a": 1}}},
    {"address": "x.r", "change": {"actions": ["delete", "create"]}},
    {"address": "x.m", "previous_address": "x.o", "change": {"actions": ["no-op"]}},
    {"address": "x.f", "change": {"actions": ["forget"]}},
    {"address": "x.d", "change": {"actions": ["delete"]}},
    {"address": "x.u", "change": {"actions": ["update"]}},
    {"address": "x.q", "change": {"actions": ["read"]}},
    {"address": "x.z", "change": {"actions": ["invent"]}}],
   "output_changes": {"o": {"actions": ["update"], "before": 1, "after": 2, "after_unknown": false,
                            "after_sensitive": true},
                      "p": {"actions": ["create"], "after_unknown": true,
                            "after_sensitive": false}}})"));
  std::string actions;
  for (const ResourceChange& change : plan.changes)
    actions += std::to_string(static_cast<int>(change.action));
  BOOST_TEST(actions == "15064327");
  BOOST_TEST(plan.find("x.new")->after == json(R"({"a": 1})"));
  BOOST_TEST(plan.find("x.new")->before.is_null());
  BOOST_TEST(plan.find("x.m")->previous_address == "x.o");
  BOOST_TEST((plan.find("x.nobody") == nullptr));
  BOOST_REQUIRE(plan.outputs.size() == 2U);
  BOOST_TEST(plan.outputs[0].sensitive);
  BOOST_TEST(plan.outputs[0].after == 2);
  BOOST_TEST(plan.outputs[1].after_unknown);
}

BOOST_AUTO_TEST_CASE(state_includes_resources_of_child_modules) {
  const State state = state_from(json(R"({"values": {
    "outputs": {"o": {"value": [1], "type": ["list", "number"], "sensitive": true}},
    "root_module": {
      "resources": [{"address": "x.a", "mode": "managed", "type": "x", "name": "a", "values": {}}],
      "child_modules": [{"resources": [
        {"address": "module.m.data.y.b", "mode": "data", "values": {"v": 1}}]}]}}})"));
  BOOST_TEST(state.resources.size() == 2U);
  BOOST_TEST(!state.find("x.a")->is_data);
  BOOST_TEST(state.find("module.m.data.y.b")->is_data);
  BOOST_TEST(state.outputs.at("o").sensitive);
  BOOST_TEST(state_from(json(R"({"format_version": "1.0"})")).resources.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_json_output_tests
