// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace plan_writer_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;

/// Returns a member of the first change as JSON without spaces, or an empty string.
std::string member_of(const Plan& plan, std::string_view name) {
  BOOST_TEST_REQUIRE(plan.ok, plan);
  const ValueReader member = plan.changes.at(0).json["change"][name];
  std::string text = member ? member.json() : "";
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

/// Returns the addresses of the instances, each with `+` if created, `<` if imported, or `?`.
std::string origins_of(const Plan& plan) {
  BOOST_TEST_REQUIRE(plan.ok, plan);
  std::string out;
  for (const ResourceChange& change : plan.changes) {
    out += change.action == ChangeAction::create ? '+' : change.is_import ? '<' : '?';
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(what_offline_plans_say)

BOOST_AUTO_TEST_CASE(a_plan_keeps_its_schemas_and_names_its_mocked_modules) {
  Root root("r");
  root.add(Module("m").source("acme/m/aws").count(2));
  Project project;
  project.add(root);
  const OfflineOptions options{.schemas = plan_schemas(),
                               .mocks = Mocks().module("module.m", {{"x", 1}})};
  for (const Plan& plan : {plan_offline(root, options), Plan(plan_offline(project, options))}) {
    BOOST_TEST(static_cast<bool>(plan.schemas.resource("a_vm")));
    BOOST_TEST_REQUIRE(plan.mocked_modules.size() == 2U, plan);
    BOOST_TEST(plan.mocked_modules[1] == "module.m[1]");
  }
  const Loaded loaded = load(R"({"resource": {"a_vm": {"a": {}}}})", {.schemas = plan_schemas()});
  BOOST_TEST(static_cast<bool>(plan_offline(*loaded).schemas.resource("a_vm")));
}

BOOST_AUTO_TEST_CASE(computed_arguments_that_are_not_set_are_marked_at_any_depth) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_x": {"block": {
      "attributes": {
        "id": {"type": "string", "optional": true, "computed": true},
        "arn": {"type": "string", "computed": true},
        "zone": {"type": "string", "optional": true, "computed": true},
        "set": {"optional": true, "nested_type": {"nesting_mode": "set", "attributes": {
          "a": {"type": "string", "optional": true},
          "b": {"type": "string", "optional": true, "computed": true}}}}},
      "block_types": {"disk": {"nesting_mode": "list", "block": {"attributes": {
        "id": {"type": "string", "optional": true, "computed": true}}}}}}}}}}})");
  const auto unset = [&](const std::string& body, const Mocks& mocks = {}) {
    return member_of(
        plan_of("resource \"a_x\" \"a\" {\n" + body + "\n}", {.schemas = &schemas, .mocks = mocks}),
        detail::unset_member);
  };
  BOOST_TEST(unset("zone = null") == R"({"zone":true})");
  BOOST_TEST(unset("zone = uuid()").empty());
  BOOST_TEST(unset("", Mocks().resource("a_x", {{"zone", "z"}})).empty());
  BOOST_TEST(unset("zone = 1\ndisk { id = uuid() }\ndisk {}") == R"({"disk":[{},{"id":true}]})");
  const Plan plan = plan_of(
      R"(resource "a_x" "a" { set = [{ a = "z" }, { a = "a", b = "b" }, { a = "a", b = "b" }] })",
      {.schemas = &schemas});
  const ValueReader mask = plan.changes.at(0).json["change"][detail::unset_member]["set"];
  BOOST_TEST_REQUIRE(mask.size() == 2U);
  for (std::size_t i = 0; i < 2; ++i)
    BOOST_TEST(mask[i]["b"].exists() == (plan.changes[0].after["set"][i]["a"].as_string() == "z"));
}

BOOST_AUTO_TEST_CASE(a_block_that_is_not_set_may_have_a_default_only_in_the_older_sdk) {
  const auto defaults = [](const char* text) {
    return member_of(plan_of(text, {.schemas = plan_schemas()}), detail::defaults_member);
  };
  BOOST_TEST(defaults(R"(resource "a_vm" "a" { size = 1 })") == R"(["disk"])");
  BOOST_TEST(defaults(R"(resource "a_new" "a" {})").empty());
}

BOOST_AUTO_TEST_CASE(only_values_that_terraform_may_know_are_listed_as_not_computed) {
  const auto is_listed = [](const std::string& value) {
    const Plan plan = plan_of("resource \"terraform_data\" \"t\" { input = " + value + " }\n" +
                                  "output \"o\" { value = " + value + " }" + R"(
      variable "v" {}
      data "a_zones" "z" {}
      module "m" { source = "acme/m/aws" }
      resource "b_x" "a" { list = [a_vm.a.id, 1] }
      resource "a_vm" "many" { count = 2 }
      resource "a_vm" "a" {
        disk {}
      })",
                              {.schemas = plan_schemas()});
    const bool found = member_of(plan, detail::not_computed_member) == R"(["input"])";
    BOOST_TEST(plan.json["output_changes"]["o"][detail::not_computed_member].exists() == found);
    return found;
  };
  for (const char* value :
       {"a_vm.a.id", "a_vm.a.zone", "upper(a_vm.a.id)", "timestamp()", "uuid()", "bcrypt(\"a\")",
        "a_vm.a.disk[0].serial", "[for vm in a_vm.many : vm.id]", "b_x.a.id", "1",
        "formatdate(\"YY\", timestamp())"})
    BOOST_TEST(!is_listed(value), value);
  for (const char* value :
       {"var.v", "data.a_zones.z.names", "module.m.x", "plantimestamp()", "pathexpand(\"~\")",
        "[a_vm.a.id, plantimestamp()]", "[uuid(), file(\"x\")]", "a_vm.a.size", "b_x.a.other",
        "b_x.a.list", "a_vm.a.disk[0].size", "a_vm.a.disk", "a_vm.many[0].disk",
        "[for vm in a_vm.many : vm.size]"})
    BOOST_TEST(is_listed(value), value);
}

BOOST_AUTO_TEST_CASE(an_import_applies_to_exactly_the_instances_that_it_names) {
  const auto origins = [](const std::string& each, const std::string& key) {
    return origins_of(plan_of("variable \"v\" {}\nimport {\nid = \"x\"\nfor_each = " + each +
                              "\nto = terraform_data.a[" + key +
                              "]\n}\nresource \"terraform_data\" \"a\" { count = 3 }"));
  };
  BOOST_TEST(origins("[]", "0") == "+++");
  BOOST_TEST(origins("null", "each.key") == "+++");
  BOOST_TEST(origins("[\"p\", \"q\"]", "each.key") == "<<+");
  BOOST_TEST(origins("toset([1, 2])", "each.key") == "+<<");
  BOOST_TEST(origins("{ a = { n = 2 } }", "each.value.n") == "++<");
  BOOST_TEST(origins("var.v", "1") == "+?+");
  BOOST_TEST(origins("var.v", "each.key") == "???");
  BOOST_TEST(origins("[0, var.v]", "each.value") == "<??");
}

BOOST_AUTO_TEST_CASE(an_import_computes_the_keys_of_modules) {
  BOOST_TEST(
      origins_of(tfpp_test::plan_of_files(
          {{"main.tf.json", R"({"module": {"m": {"source": "./m", "for_each": {"a": 1, "b": 1}}},
        "import": [{"for_each": {"b": 0}, "id": "x",
                    "to": "module.m[each.key].terraform_data.a[each.value]"}]})"},
           {"m/main.tf", R"(resource "terraform_data" "a" { count = 2 })"}})) == "++<+");
}

BOOST_AUTO_TEST_CASE(a_directory_without_configuration_has_no_plan) {
  const Plan plan = tfpp_test::plan_of_files({{"prod/main.tf", ""}, {"terraform.tfvars", ""}});
  BOOST_TEST_REQUIRE(!plan.ok);
  BOOST_TEST(plan.diagnostics[0].summary == "No configuration files");
  BOOST_TEST(tfpp_test::plan_of_files({{"main.tf", ""}}).ok);
  BOOST_TEST(plan_offline(Document()).ok);
  BOOST_TEST(plan_offline(Root("r")).ok);
}

BOOST_AUTO_TEST_CASE(a_tofu_file_does_not_matter_if_terraform_is_the_target) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"main.tf", R"(module "m" { source = "./m" })"},
                {"main.tofu", ""},
                {"m/main.tf", R"(resource "terraform_data" "a" {})"},
                {"m/main.tofu", ""}});
  const Target chosen = target(terraform, "1.11");
  const LoadedDirectory plain = load_directory(folder.path());
  const LoadedDirectory for_terraform = load_directory(folder.path(), {.target = chosen});
  for (const Plan& plan : {plan_offline(for_terraform), plan_offline(plain, {.target = chosen})}) {
    BOOST_TEST(plan.is_complete);
    BOOST_TEST(creates(plan, "module.m.terraform_data.a"));
  }
  BOOST_TEST(none(for_terraform, data_sources()));
  BOOST_TEST(none(plan_offline(plain), destroys()).undecided());
  const Plan other = plan_offline(for_terraform, {.target = target(opentofu, "1.9")});
  BOOST_TEST(other.is_complete, other);
  BOOST_TEST(none(other, creates()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_writer_tests
