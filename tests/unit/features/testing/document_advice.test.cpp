// SPDX-License-Identifier: BSL-1.0
#include "support/advice.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace document_advice_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::expect_safe;

Loaded native(const std::string& text, const Schemas* schemas = nullptr) {
  return load(text, {.name = "main.tf", .schemas = schemas});
}

BOOST_AUTO_TEST_SUITE(document_advice)

BOOST_AUTO_TEST_CASE(advice_on_a_selector_finds_the_block) {
  const Loaded doc = native(R"(
    output "password" { value = 1 }
    resource "a_vm" "v" {
      lifecycle { prevent_destroy = false }
    })");
  const auto no = [&](const Selector& selector) { return none(doc, selector); };
  const Expectation shown = without("sensitive");
  expect_safe(
      {{no(blocks("resouce")), "did you mean resource", no(blocks("resource"))},
       {no(blocks("a_vm")), "use resources", no(resources("a_vm"))},
       {no(blocks("lifecycle")), "name it in a path", none(doc, resources(), with("lifecycle"))},
       {no(resources("module.m.a_vm.v")), "omit it", no(resources("a_vm.v"))},
       {none(doc, outputs("pasword"), shown), "did you mean password",
        none(doc, outputs("password"), shown)}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_path_finds_the_argument) {
  const Loaded doc = native(R"(
    locals { db = { port = 22 } }
    resource "a_vm" "v" {
      tags = { Owner = "x" }
      spec = { disk = { size = 1 } }
      rule { port = 22 }
      dynamic "rule" {
        for_each = var.ports
        content { port = rule.value }
      }
      provisioner "local-exec" { command = "rm" }
    })");
  const auto no = [&](const std::string& path, const Matcher& matcher) {
    return none(doc, resources(), with(path, matcher));
  };
  expect_safe(
      {{no("provisioner.local_exec", anything()), "with a hyphen",
        no("provisioner.local-exec", anything())},
       {no("rule.port", 22), "use contains", no("rule", contains(superset({{"port", 22}})))},
       {no("tags_all.Owner", "x"), "did you mean tags", no("tags.Owner", "x")},
       {no("spec", superset({{"disk.size", 1}})), "nest the braces",
        no("spec", superset({{"disk", superset({{"size", 1}})}}))},
       {none(doc, locals(), with("db.port", 22)), "omit its first step",
        none(doc, locals(), with("port", 22))}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_matcher_finds_the_value) {
  const Loaded doc = native(R"(resource "a_vm" "v" {
    zone   = var.open_zone
    public = "True"
    backup = "Disabled"
  })");
  const auto no = [&](const auto&... expected) { return none(doc, resources(), expected...); };
  const Verdict on_either = no(with("backup", one_of("Disabled", "Off")));
  expect_safe(
      {{no(with("zone", regex("open"))), "use source_text",
        no(with("zone", source_text(regex("open"))))},
       {no(with("public", true)), "compare with a string", no(with("public", "True"))},

       {no(with("backup", "Disabled"), with("backup", "Off")), "did you mean one_of", on_either}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_missing_argument_rejects_it) {
  const Loaded doc = native(R"(resource "a_vm" "v" {})");
  const auto no = [&](const std::string& path, const Matcher& matcher) {
    return none(doc, resources(), with(path, matcher));
  };
  const Verdict unprotected = no("lifecycle.prevent_destroy", not_(true));
  const Matcher lacks_owner = superset({{"Owner", absent()}});
  expect_safe({{no("key", nullptr), "without or absent", no("key", absent())},
               {no("rules", List{}), "without or absent", none(doc, resources(), without("rules"))},
               {no("lifecycle.prevent_destroy", false), "not_ with the opposite", unprotected},
               {no("lifecycle", superset({{"prevent_destroy", false}})), "not_ with the opposite",
                unprotected},
               {no("tags", lacks_owner), "name the member", no("tags.Owner", absent())},
               {all(doc, resources(), with("tags", lacks_owner)), "require the object",
                all(doc, resources(), with("tags", all_of(anything(), lacks_owner)))}});
}

BOOST_AUTO_TEST_CASE(advice_from_a_schema_finds_the_value) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_db": {"block": {
      "attributes": {
        "arn": {"type": "string", "computed": true},
        "password": {"type": "string", "optional": true, "write_only": true},
        "labels": {"type": ["map", "string"], "optional": true}},
      "block_types": {"rule": {"nesting_mode": "list", "block": {"attributes": {
        "port": {"type": "number", "required": true},
        "from": {"type": "string", "optional": true}}}}}}}}}}})");
  const Loaded doc = native(R"(resource "a_db" "d" {
    password = "admin"
    labels   = { "a.b" = "x" }
    rule {
      port = 22
      from = "all"
    }
  })",
                            &schemas);
  const Plan plan =
      plan_offline(*doc, {.schemas = &schemas, .mocks = Mocks().resource("a_db", {{"arn", "x"}})});
  const auto in_doc = [&](const Expectation& one) { return none(doc, resources("a_db"), one); };
  const auto in_plan = [&](const Expectation& one) { return none(plan, creates("a_db"), one); };
  const auto rule = [&](const Matcher& matcher) { return in_doc(with("rule", matcher)); };
  const Verdict without_port = rule(contains(Object{{"from", "all"}}));
  expect_safe(
      {{in_plan(with("password", "admin")), "test the document", in_doc(with("password", "admin"))},
       {in_doc(with("arn", "x")), "test a plan", in_plan(with("arn", "x"))},
       {in_doc(with("password", false)), "with a string", in_doc(with("password", "admin"))},
       {in_doc(with("pasword")), "did you mean password", in_doc(with("password"))},
       {in_doc(with("labels.a.b", "x")), "a key with dots", in_doc(with(R"(labels["a.b"])", "x"))},
       {without_port, "add it", rule(contains(Object{{"from", "all"}, {"port", 22}}))},
       {without_port, "use superset", rule(contains(superset({{"from", "all"}})))},
       {rule(Object{{"port", 22}}), "use contains and superset",
        rule(contains(superset({{"port", 22}})))}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace document_advice_tests
