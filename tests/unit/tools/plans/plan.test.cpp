// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace plan_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(plans)

BOOST_AUTO_TEST_CASE(have_actions_reasons_and_masks) {
  const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "module.m.x.new[0]", "module_address": "module.m", "type": "x", "name": "new", "index": 0,
     "change": {"actions": ["create"], "before": null, "after": {"a": "${b}", "//": 1},
                "after_unknown": {"id": true}, "after_sensitive": {"a": true}}},
    {"address": "x.r", "action_reason": "replace_because_cannot_update",
     "change": {"actions": ["delete", "create"], "replace_paths": [["a"]]}},
    {"address": "x.m", "previous_address": "x.o", "change": {"actions": ["no-op"]}},
    {"address": "x.f", "change": {"actions": ["forget"]}},
    {"address": "x.d", "change": {"actions": ["delete"]}},
    {"address": "x.u", "change": {"actions": ["update"], "importing": {"id": "i-1"}}},
    {"address": "data.x.q", "mode": "data", "change": {"actions": ["read"]}},
    {"address": "x.z", "change": {"actions": ["invent"]}}],
   "resource_drift": [{"address": "x.u", "change": {"actions": ["update"]}}],
   "checks": [{"address": {"to_display": "check.c"}, "status": "fail", "instances": [
     {"address": {"to_display": "check.c"}, "status": "fail", "problems": [{"message": "No"}]}]}],
   "output_changes": {"o": {"actions": ["update"], "before": 1, "after": 2, "after_sensitive": true}}})");
  BOOST_TEST_REQUIRE(plan.ok, plan);
  std::string actions;
  for (const ResourceChange& change : plan.changes)
    actions.append(detail::word_of(change.action)) += ' ';
  BOOST_TEST(actions == "create replace no-op forget destroy update read other ");
  const ResourceChange& created = plan.changes[0];
  BOOST_TEST(created.module_address == "module.m");
  BOOST_TEST(created.index.as<int>() == 0);
  BOOST_TEST(created.before.is_null());
  BOOST_TEST(created.after.json() == R"({"a":"${b}","//":1})");
  BOOST_TEST(created.after_unknown["id"].as_bool());
  BOOST_TEST(created.after_sensitive["a"].as_bool());
  BOOST_TEST(plan.find("x.r")->reason == "replace_because_cannot_update");
  BOOST_TEST(plan.find("x.m")->previous_address == "x.o");
  BOOST_TEST(plan.find("x.u")->import_id == "i-1");
  BOOST_TEST(plan.find("data.x.q")->is_data);
  BOOST_TEST((plan.find("x.nobody") == nullptr));
  BOOST_TEST(plan.drift.at(0).address == "x.u");
  BOOST_TEST(plan.checks.at(0).problems.at(0) == "No");
  BOOST_TEST(plan.outputs.at(0).sensitive);
  BOOST_TEST(plan.outputs.at(0).after.as<int>() == 2);
}

BOOST_AUTO_TEST_CASE(values_keep_all_digits_and_outlive_their_plan) {
  const std::string list =
      "[123456789012345678901234567890,0.10,1e400," + std::string(400, '9') + "]";
  const JsonValue value = parse_outputs(R"({"o":{"value":)" + list + "}}").outputs.at("o").value;
  BOOST_TEST(value.json() == list);
}

BOOST_AUTO_TEST_CASE(a_string_stays_literal_when_it_becomes_an_argument) {
  const State state = parse_outputs(R"({"o":{"value":"${x}"}})");
  BOOST_TEST(Output("o").value(state.outputs.at("o").value).get("value").json() == R"("$${x}")");
}

BOOST_AUTO_TEST_CASE(a_state_includes_child_modules) {
  const State state = parse_state(R"({"format_version": "1.0", "values": {
    "outputs": {"o": {"value": [1], "type": ["list", "number"], "sensitive": true}},
    "root_module": {
      "resources": [{"address": "x.a", "mode": "managed", "type": "x", "name": "a", "values": {}}],
      "child_modules": [{"address": "module.m", "resources": [
        {"address": "module.m.data.y.b", "mode": "data", "values": {"v": 1}}]}]}}})");
  BOOST_TEST_REQUIRE(state.resources.size() == 2U);
  BOOST_TEST(!state.find("x.a")->is_data);
  BOOST_TEST(state.find("module.m.data.y.b")->values["v"].as<int>() == 1);
  BOOST_TEST(state.outputs.at("o").sensitive);
  BOOST_TEST(parse_state(R"({"format_version": "1.0"})"));
}

BOOST_AUTO_TEST_CASE(other_input_gives_diagnostics) {
  for (const char* text : {"", "{", "[]", "{}", "PK\x03\x04", R"({}, "more": {})"}) {
    BOOST_TEST(parse_plan(text).diagnostics.has_errors(), text);
    BOOST_TEST(!parse_plan(text).ok, text);
    BOOST_TEST(!parse_state(text), text);
  }
  BOOST_TEST(load_plan("no/such/plan.json").diagnostics[0].summary == "Failed to read file");
}

BOOST_AUTO_TEST_CASE(other_formats_are_refused) {
  for (const char* text : {R"({"format_version": "2.0", "errored": false, "values": {}})",
                           R"({"format_version": "10.1"})", R"({"format_version": 1})"}) {
    BOOST_TEST(parse_plan(text).diagnostics[0].summary == "Unsupported format version");
    BOOST_TEST(parse_state(text).diagnostics[0].summary == "Unsupported format version");
  }
  BOOST_TEST(parse_plan(R"({"format_version": "1.99", "errored": false})").ok);
  BOOST_TEST(!parse_plan(R"({"format_version": "1.2", "resource_changes": {}})").ok);
  const State raw = parse_outputs(R"({"version": 4, "lineage": "x", "resources": []})");
  BOOST_TEST(!raw);
  BOOST_TEST(raw.outputs.empty());
  BOOST_TEST(parse_outputs("{}"));
}

BOOST_AUTO_TEST_CASE(collected_plans_and_states_are_written_back_equal,
                     *tfpp_test::needs_collected_configurations()) {
  int count = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(tfpp_test::collected_configurations("corpus/plans"))) {
    const std::string name = entry.path().filename().string();
    if (!name.ends_with(".json") || name.ends_with(".out.json") || name.ends_with("functions.json"))
      continue;
    BOOST_TEST_CONTEXT(name) {
      const boost::json::value original = boost::json::parse(tfpp_test::read_file(entry.path()));
      const auto* changes = original.as_object().if_contains("resource_changes");
      const bool is_plan =
          !original.as_object().contains("values") && name.find("state") == std::string::npos;
      const JsonValue json = is_plan ? load_plan(entry.path()).json : load_state(entry.path()).json;
      BOOST_TEST_REQUIRE(static_cast<bool>(json));
      BOOST_TEST((boost::json::parse(json.json()) == original));
      if (changes != nullptr)
        BOOST_TEST(load_plan(entry.path()).changes.size() == changes->as_array().size());
      ++count;
    }
  }
  BOOST_TEST(count >= 150);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_tests
