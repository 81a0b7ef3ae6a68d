// SPDX-License-Identifier: BSL-1.0
#include "support/advice.hpp"

#include <tfpp/api/tools/plans/aws_iam.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace safe_advice_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::aws_schemas;
using tfpp_test::expect_safe;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;
using tfpp_test::with_statement;

BOOST_AUTO_TEST_SUITE(safe_advice)

BOOST_AUTO_TEST_CASE(advice_on_an_unset_argument_rejects_it) {
  const Plan plan = plan_of("resource \"a_vm\" \"v\" {\ndisk {}\n}", {.schemas = plan_schemas()});
  const auto no = [&](const Expectation& expected) { return none(plan, creates(), expected); };
  const auto each = [&](const Expectation& expected) { return all(plan, creates(), expected); };
  const auto disk = [](const Matcher& size) { return contains(superset({{"size", size}})); };
  const char* const if_forbidden = "one_of(absent(), ...)";
  const char* const if_required = "all_of(anything(), ...)";
  expect_safe(
      {{no(with("size", not_(1))), if_forbidden, no(with("size", one_of(absent(), not_(1))))},
       {no(with("zone", "a")), if_forbidden, no(with("zone", one_of(absent(), "a")))},
       {each(with("size", 1)), if_required, each(with("size", all_of(anything(), 1)))},
       {each(with("size", not_(0))), if_required, each(with("size", all_of(anything(), not_(0))))},
       {no(with("disk", disk(0))), if_forbidden, no(with("disk", disk(one_of(absent(), 0))))},
       {no(with("disk", not_(disk(1)))), if_required,
        no(with("disk", not_(disk(all_of(anything(), 1)))))},
       {each(with("disk", not_(disk(0)))), if_forbidden,
        each(with("disk", not_(disk(one_of(absent(), 0)))))}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_matcher_finds_the_violation) {
  const Plan plan = plan_of(R"(resource "terraform_data" "d" {
    input = { ports = [22, 80], acl = "public-read", text = "{\"a\": 1}", size = 1, on = true,
              rules = [{ a = 1, b = 2 }, { a = 3, b = 4 }], tags = { Owner = "x" } }
  })");
  const auto no = [&](const std::string& path, const Matcher& matcher) {
    return none(plan, creates(), with("input." + path, matcher));
  };
  const Matcher has_a = superset({{"a", 1}});
  expect_safe(
      {{no("ports", 22), "use contains", no("ports", contains(22))},
       {no("acl", contains("public")), "use substring", no("acl", substring("public"))},
       {no("text", has_a), "use json_text", no("text", json_text(has_a))},
       {no("size", regex("1")), "with a number", no("size", 1)},
       {no("on", 1), "true or false", no("on", true)},
       {no("tags", "x"), "name a member", no("tags.Owner", "x")},
       {no("tags.Onwer", "x"), "did you mean Owner", no("tags.Owner", "x")},
       {no("rules.a", 1), "use contains", no("rules", contains(has_a))},
       {no("rules", contains(Object{{"a", 1}})), "use superset", no("rules", contains(has_a))},
       {all(plan, creates(), with("input.ports", not_(22))), "not_(is_or_contains",
        all(plan, creates(), with("input.ports", not_(is_or_contains(22))))}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_policy_tests_the_policy) {
  const std::string text = R"(
    data "aws_iam_policy_document" "d" {
      statement { actions = ["*"] }
    }
    resource "aws_iam_role" "r" { assume_role_policy = data.aws_iam_policy_document.d.json })";
  const Plan plan = plan_of(text, {.schemas = aws_schemas()});
  const Plan computed = plan_of(text, {.mocks = with_iam_policy_documents()});
  const Expectation too_wide =
      with("assume_role_policy", with_statement(superset({{"Action", "*"}})));
  const Expectation star = with("statement.actions", contains("*"));
  const Verdict on_data = none(plan, data_sources("aws_iam_policy_document"), star);
  expect_safe({{none(plan, creates(), too_wide), "compute it", none(computed, creates(), too_wide)},
               {none(plan, creates(), too_wide), "with data_sources", on_data},
               {none(plan, creates("aws_iam_policy_document"), star), "use data_sources", on_data},
               {none(plan, creates("aws_iam_rloe")), "did you mean aws_iam_role",
                none(plan, creates("aws_iam_role"))}});
}

BOOST_AUTO_TEST_CASE(advice_on_an_address_finds_the_object) {
  const Plan plan = tfpp_test::plan_of_files(
      {{"m/main.tf", R"(resource "a_vm" "inner" {})"}, {"main.tf", R"(module "m" { source = "./m" }
                     resource "a_vm" "single" {}
                     resource "a_vm" "counted" { count = 1 }
                     resource "a_vm" "keyed" { for_each = toset(["web"]) })"}},
      {.schemas = plan_schemas()});
  const auto no = [&](const char* pattern) { return none(plan, creates(pattern)); };
  expect_safe({{no("a_vm.inner"), "*a_vm.inner", no("*a_vm.inner")},
               {no("a_vm.single[0]"), "omit [0]", no("a_vm.single")},
               {no("a_vm.signle"), "did you mean a_vm.single", no("a_vm.single")},
               {no("single"), "did you mean a_vm.single", no("a_vm.single")},
               {no(R"(a_vm.counted["0"])"), "as in [0]", no("a_vm.counted[0]")},
               {no("a_vm.keyed[web]"), "write a key as", no(R"(a_vm.keyed["web"])")}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_path_finds_the_value) {
  const Plan plan = plan_of(R"(resource "terraform_data" "d" {
    input = { ports = [22, 80], tags = { Owner = "x" }, script = "rm\n" }
  })");
  const auto no = [&](const std::string& path, const Matcher& matcher) {
    return none(plan, creates(), with("input." + path, matcher));
  };
  expect_safe({{no("ports.0", 22), "write [0]", no("ports[0]", 22)},
               {no("ports.*", 22), "use contains", no("ports", contains(22))},
               {no("tags.Own*", "x"), "name each key", no("tags.Owner", "x")},
               {no("script", regex("rm$")), R"(write \n?$)", no("script", regex(R"(rm\n?$)"))}});
}

BOOST_AUTO_TEST_CASE(advice_on_the_subject_finds_the_violation_there) {
  const std::string text = R"(
    provider "a" { alias = "west" }
    variable "zone" { default = "open" }
    resource "a_vm" "v" {
      count = 1
      zone  = var.zone
      lifecycle { prevent_destroy = false }
    })";
  const Loaded doc = load(text, {.name = "main.tf"});
  const Plan plan = plan_of(text, {.schemas = plan_schemas()});
  const auto in_doc = [&](const Expectation& one) { return none(doc, resources(), one); };
  const auto in_plan = [&](const Expectation& one) { return none(plan, creates(), one); };
  const Expectation unprotected = with("lifecycle.prevent_destroy", false);
  const Expectation from_variable = with("zone", var("zone"));
  const Expectation is_open = with("zone", regex("open"));
  expect_safe({{in_plan(unprotected), "test the document", in_doc(unprotected)},
               {in_plan(from_variable), "test the document", in_doc(from_variable)},
               {in_doc(is_open), "test a plan", in_plan(is_open)},
               {none(plan, resources()), "use creates", none(plan, creates())},
               {none(doc, resources("a_vm.v[0]")), "omit it", none(doc, resources("a_vm.v"))},
               {none(doc, providers("west")), "a.west", none(doc, providers("a.west"))},
               {none(doc, providers("hashicorp/a")), "local name", none(doc, providers("a"))}});
}

// The manual has these forms for a guard that only looks misspelled.
BOOST_AUTO_TEST_CASE(a_guard_that_confirms_its_spelling_still_fails) {
  const std::string similar = R"(resource "a_form" "f" { tags = { Onwer = "x" } })";
  const Plan before = plan_of(similar);
  const Plan after = plan_of(similar + "\nresource \"a_from\" \"f\" { tags = { Owner = \"x\" } }");
  expect_safe(
      {{none(before, creates("a_from")), "Confirm a spelling", none(after, creates("*a_from"))},
       {none(before, creates(), with("tags.Owner", "x")), "Confirm a spelling",
        none(after, creates(), with("tags.Owner", all_of(anything(), "x")))}});
}

BOOST_AUTO_TEST_CASE(advice_on_an_unknown_value_reveals_it) {
  const std::string text = R"(
    variable "size" {}
    data "a_zones" "z" {}
    resource "a_vm" "v" {
      size = var.size
      zone = data.a_zones.z.names[0]
    }
    resource "a_new" "n" { mode = a_vm.v.id })";
  const Mocks mocks =
      Mocks().data("a_zones", {{"names", List{"a"}}}).resource("a_vm", {{"id", "a"}});
  const Plan plan = plan_of(text, {.schemas = plan_schemas()});
  const Plan known =
      plan_of(text, {.schemas = plan_schemas(), .variables = {{"size", 1}}, .mocks = mocks});
  const auto advised = [&](const Expectation& one, const char* advice) {
    return tfpp_test::Advised{none(plan, creates(), one), advice, none(known, creates(), one)};
  };
  expect_safe({advised(with("size", 1), "var.size"),
               advised(with("zone", "a"), "Mocks::data"),
               advised(with("mode", "a"), "Mocks::resource"),
               {none(plan, creates("data.a_zones.z")), "use data_sources",
                none(plan, data_sources("a_zones.z"))}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_computed_attribute_tests_its_source) {
  const Plan plan = plan_of(R"(resource "aws_iam_role" "r" {
    name               = "admin"
    assume_role_policy = "{}"
  })",
                            {.schemas = aws_schemas()});
  const auto no = [&](const char* path) {
    return none(plan, creates(), with(path, substring("admin")));
  };
  expect_safe({{no("arn"), "the arguments that it comes from", no("name")}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_set_tests_each_element) {
  const Plan plan = plan_of(R"(resource "a_new" "n" {
    rule { port = 22 }
    rule { port = 80 }
  })",
                            {.schemas = plan_schemas()});
  const auto no = [&](const Expectation& one) { return none(plan, creates(), one); };
  const auto port = [](int number) { return superset({{"port", number}}); };
  const Verdict on_each = no(with("rule", contains(port(22))));
  expect_safe({{no(with("rule[1].port", 22)), "use contains", on_each},
               {no(with("rule", contains_in_order(port(80), port(22)))), "use contains", on_each}});
}

BOOST_AUTO_TEST_CASE(advice_on_having_selects_the_object) {
  const std::string text = R"(resource "a_vm" "v" {})";
  const Plan plan = plan_of(text, {.schemas = plan_schemas()});
  const Verdict followed = none(plan, creates().having("disk"));
  expect_safe({{none(plan_of(text), creates().having("disk")), "supply the schemas", followed},
               {none(plan, creates().having("disk.size")), "not a path", followed},
               {none(plan, creates().having("dsik")), "did you mean disk", followed}});
}

BOOST_AUTO_TEST_CASE(advice_on_ids_finds_the_object_without_a_partner) {
  const auto guard = [](const Mocks& mocks) {
    const Plan plan = plan_of(R"(
      resource "a_vm" "v" { count = 2 }
      resource "a_new" "n" { mode = a_vm.v[0].id })",
                              {.mocks = mocks});
    return each_has(plan, creates("a_vm"), creates("a_new"), {"mode"});
  };
  const auto own_id = [](const MockedInstance& it) { return Object{{"id", it.address}}; };
  const Verdict followed = guard(Mocks().resource("a_vm", own_id));
  expect_safe(
      {{guard({}), "give each object its own", followed},
       {guard(Mocks().resource("a_vm", {{"id", "same"}})), "give each object its own", followed}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_real_plan_selects_the_change) {
  const Plan plan =
      parse_plan(R"({"format_version": "1.2", "planned_values": {}, "resource_changes": [{
    "address": "a_vm.new", "previous_address": "a_vm.old", "mode": "managed", "type": "a_vm",
    "name": "new",
    "change": {"actions": ["delete", "create"], "before": {"size": 1}, "after": {"size": 2}}}]})");
  expect_safe(
      {{none(plan, replaces("a_vm.old")), "select the new one", none(plan, replaces("a_vm.new"))},
       {none(plan, creates(), with("size", 2)), "only replaces selects",
        none(plan, replaces(), with("size", 2))}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_possible_default_compares_it) {
  const Plan plan = plan_of(R"(output "key" { value = "x" })");
  const auto no = [&](const Expectation& one) { return none(plan, planned_outputs(), one); };
  expect_safe({{no(without("sensitive")), "true or false", no(with("sensitive", false))}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace safe_advice_tests
