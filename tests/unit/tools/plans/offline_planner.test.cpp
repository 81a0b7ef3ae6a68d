// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <fstream>
#include <string>

namespace offline_planner_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;
using tfpp_test::says;

/// Plans a root module with a child module in `./m`.
Plan plan_with_child(const std::string& root, const std::string& child,
                     const std::string& child_name = "main.tf") {
  const TemporaryDirectory directory;
  std::filesystem::create_directory(directory.path() / "m");
  std::ofstream(directory.path() / "main.tf") << root;
  std::ofstream(directory.path() / "m" / "empty.tf") << "\n";
  std::ofstream(directory.path() / "m" / child_name) << child;
  return plan_offline(load_directory(directory.path()));
}

BOOST_AUTO_TEST_SUITE(offline_plans)

BOOST_AUTO_TEST_CASE(expand_count_and_for_each) {
  const Plan plan = plan_of(R"(
    variable "n" { default = 1 }
    resource "terraform_data" "a" {
      count = var.n
      input = "a-${count.index}"
    }
    resource "terraform_data" "b" {
      for_each = { x = 1, y = 2 }
      input = { sum = each.value + var.n, first = terraform_data.a[0].input, id = terraform_data.a[0].id }
    })",
                            {.variables = {{"n", 3}}});
  BOOST_TEST(count_is(plan, creates("terraform_data.a"), 3));
  BOOST_TEST(creates(plan, "terraform_data.a[2]", with("input", "a-2"), with("id", unknown())));
  BOOST_TEST(creates(plan, R"(terraform_data.b["y"])", with("input.sum", 5),
                     with("input.first", "a-0"), with("input.id", unknown())));
}

BOOST_AUTO_TEST_CASE(leave_out_unknown_instances_with_a_warning) {
  const Plan plan = plan_of(R"(
    variable "n" {}
    resource "terraform_data" "a" { count = var.n }
    module "m" { source = "acme/vpc/aws" }
    resource "terraform_data" "b" { input = module.m.id })");
  BOOST_TEST(plan.changes.size() == 1U);
  BOOST_TEST(!plan.is_complete);
  BOOST_TEST(creates(plan, "terraform_data.b", with("input", unknown())));
  BOOST_TEST(creates(plan, "terraform_data.b", with("input", known_after_apply())).undecided());
  BOOST_TEST_REQUIRE(plan.diagnostics.size() == 3U, plan.diagnostics);
  BOOST_TEST(says(plan.diagnostics.text(),
                  {"No value for required variable", "var.n has no value", "Object is not planned",
                   "var.n has no value (use OfflineOptions::variables)", "Mocks::module"}));
}

BOOST_AUTO_TEST_CASE(fail_if_the_configuration_has_errors) {
  const Plan plan = plan_of(R"(resource "terraform_data" "a" { input = var.missing })");
  BOOST_TEST(!plan.ok);
  BOOST_TEST(plan.diagnostics.has_errors());
}

BOOST_AUTO_TEST_CASE(follow_the_modules_and_values_of_a_project) {
  LocalModule store("modules/store");
  store.add(Variable("name"),
            Resource("terraform_data", "this").set("input", fn::upper(var("name"))));
  Root base("base");
  Root app("app");
  app.add(Variable("env"), app.call("store", store).set("name", var("env")),
          Resource("terraform_data", "r").set("input", app.read(base, Output("o").value(1))));
  app.values({{"env", "prod"}});
  const Plan plan = plan_offline(Project().add(store, base, app)).at("app");
  BOOST_TEST(creates(plan, "module.store.terraform_data.this", with("input", "PROD")));
  BOOST_TEST(creates(plan, "terraform_data.r", with("input", 1)));
}

BOOST_AUTO_TEST_CASE(know_the_arguments_without_a_schema) {
  const Loaded native = load(R"(
    variable "password" {
      default   = "s3cr3t"
      sensitive = true
    }
    resource "a_vm" "x" {
      count      = 1
      cidr       = "0.0.0.0/0"
      port       = "22"
      name       = timestamp()
      password   = var.password
      token_wo   = "t0k3n"
      tags       = { Name = "vm-${count.index}" }
      disk { size = 8 }
      dynamic "rule" {
        for_each = [80, 443]
        content { port = rule.value }
      }
      lifecycle { prevent_destroy = true }
    })",
                             {.name = "main.tf"});
  for (const Plan& plan : {plan_offline(*native), plan_offline(*load(to_json(*native)))}) {
    BOOST_TEST(creates(plan, "a_vm.x", with("cidr", "0.0.0.0/0"), with("tags", {{"Name", "vm-0"}}),
                       with("disk[0].size", 8), with("disk.size", 8), with("rule[1].port", 443)));
    BOOST_TEST(none(plan, creates(), with("cidr", "10.0.0.0/8")));
    BOOST_TEST(none(plan, creates(), with("tags.Env")));
    BOOST_TEST(all(plan, creates(), without("user_data")));
    for (const Expectation& expected :
         {with("name", "n"), with("port", 22), with("arn", "x"), with("disk[0].encrypted", false)})
      BOOST_TEST(none(plan, creates(), expected).undecided());
    BOOST_TEST(says(creates(plan, "a_vm", with("password", "x")).message(), {"found (sensitive)"}));
    for (const char* name : {"count", "lifecycle", "dynamic", "token_wo"})
      BOOST_TEST(!plan.changes.at(0).after[name], name);
  }
}

BOOST_AUTO_TEST_CASE(cannot_tell_about_defaults_that_the_schema_allows) {
  const LoadedSchemas schemas = parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {
      "a_old": {"version": 0, "block": {"attributes": {
        "id": {"type": "string", "optional": true, "computed": true},
        "mode": {"type": "string", "optional": true}}}},
      "a_new": {"version": 0, "block": {"attributes": {
        "mode": {"type": "string", "optional": true},
        "login": {"optional": true, "nested_type": {"nesting_mode": "single", "attributes": {
          "key": {"type": "string", "optional": true, "sensitive": true}}}}}}}}}}})");
  BOOST_TEST_REQUIRE(schemas.diagnostics().empty(), schemas);
  const Plan plan = plan_of(R"(
    resource "a_old" "x" {}
    resource "a_new" "x" { login = { key = "s3cr3t" } })",
                            {.schemas = &*schemas});
  BOOST_TEST(says(none(plan, creates(), with("mode", "open")).message(),
                  {"cannot tell", "a_old.x", "may have a default"}));
  BOOST_TEST(none(plan, creates("a_new"), with("mode", "open")));
  BOOST_TEST(none(plan, creates(), with("other", "open")).undecided());
  BOOST_TEST(none(plan, creates(), with("mode")));
  BOOST_TEST(all(plan, creates(), without("mode")));
  BOOST_TEST(
      says(creates(plan, "a_new", with("login", nullptr)).message(), {R"({"key":(sensitive)})"}));
}

BOOST_AUTO_TEST_CASE(cannot_tell_about_what_is_left_out) {
  const Plan plan = plan_of(R"(
    variable "z" {}
    resource "terraform_data" "a" { for_each = toset(var.z) }
    module "m" { source = "acme/vpc/aws" }
    resource "terraform_data" "b" {})");
  BOOST_TEST(says(none(plan, creates("terraform_data.a")).message(),
                  {"cannot tell", "leaves out terraform_data.a;", "var.z has no value"}));
  for (const char* pattern : {"aws_vpc", "aws_*", "module.m.*", "module.m", "module.m[0].a.b",
                              "*.b", R"(terraform_data.a["a"])"})
    BOOST_TEST(count_is(plan, creates(pattern), 1).undecided(), pattern);
  BOOST_TEST(all(plan, creates(), with("id")).undecided());
  BOOST_TEST(count_is(plan, creates("terraform_data.b"), 1));
  BOOST_TEST(none(plan, creates("module.other.*")));
  BOOST_TEST(is_no_op(plan_of(R"(module "m" { source = "acme/vpc/aws" })")).undecided());
}

BOOST_AUTO_TEST_CASE(cannot_tell_if_a_file_was_not_read) {
  const Plan plan = plan_with_child(R"(module "m" { source = "./m" })",
                                    R"(resource "terraform_data" "a" {})", "main.tofu");
  BOOST_TEST(!plan.is_complete);
  BOOST_TEST(says(none(plan, creates()).message(), {"cannot tell", "main.tofu"}));
  BOOST_TEST(is_no_op(plan).undecided());
}

BOOST_AUTO_TEST_CASE(import_single_instances_with_any_key) {
  const Plan plan = plan_of(R"(
    resource "terraform_data" "a" { for_each = toset(["x]y", "z"]) }
    import {
      to = terraform_data.a["x]y"]
      id = "1"
    }
    resource "terraform_data" "b" { count = 2 }
    import {
      for_each = [0]
      to       = terraform_data.b[each.value]
      id       = "2"
    })");
  BOOST_TEST_REQUIRE(plan.ok, plan);
  BOOST_TEST(plan.find(R"(terraform_data.a["x]y"])")->is_import);
  BOOST_TEST(count_is(plan, creates("terraform_data.a"), 1));
  BOOST_TEST(none(plan, replaces("terraform_data.a")).undecided());
  BOOST_TEST(count_is(plan, creates("terraform_data.b"), 1));
}

BOOST_AUTO_TEST_CASE(show_no_sensitive_value_in_addresses_or_errors) {
  for (const std::string body :
       {"for_each = toset([var.v])", "for_each = { (var.v) = 1 }", "input = { a = 1 }[var.v]",
        "input = { for k in [1, 2] : var.v => k }"}) {
    const Plan plan = plan_with_child(
        "module \"m\" {\n source = \"./m\"\n v = sensitive(\"s3cr3t\")\n}\n",
        "variable \"v\" {}\nresource \"terraform_data\" \"a\" {\n" + body + "\n}\n");
    const Verdict verdict = is_no_op(plan);
    BOOST_TEST(verdict.undecided(), body);
    BOOST_TEST(verdict.message().find("s3cr3t") == std::string::npos, verdict);
  }
  const Plan wrong = plan_offline(
      Document().add(Variable("v").sensitive(true).type(types::number).default_("s3cr3t")));
  BOOST_TEST(!wrong.ok);
  BOOST_TEST(wrong.diagnostics.text().find("s3cr3t") == std::string::npos, wrong);
}

BOOST_AUTO_TEST_CASE(read_instances_in_every_way) {
  const Plan plan = plan_with_child(R"(
    resource "terraform_data" "c" {
      count = 2
      input = "c${count.index}"
    }
    resource "terraform_data" "k" {
      for_each = toset(["x", "input"])
      input    = { key = each.key }
    }
    module "m" {
      source   = "./m"
      for_each = { p = 1 }
      v        = each.value
    }
    output "o" {
      value = [
        terraform_data.c[*].input, terraform_data.c[length("a")].input, terraform_data.c["0"].input,
        [for i in [1] : terraform_data.c[i].input], [for one in terraform_data.c : one.input],
        terraform_data.k["x"].input.key, terraform_data.k[*].input.input.key, keys(terraform_data.k),
        try(terraform_data.c[2].input, 0), try(terraform_data.k["y"].input, 0),
        try(terraform_data.c[*].input.a, 0), module.m["p"].o, module.m, terraform.workspace,
      ]
    })",
                                    "variable \"v\" {}\noutput \"o\" { value = var.v }\n");
  BOOST_TEST_REQUIRE(plan.ok, plan);
  BOOST_TEST(plan.outputs.at(0).after.json() ==
             R"([["c0","c1"],"c1","c0",["c1"],["c0","c1"],"x",["input"],["input","x"],0,0,0,1,)"
             R"({"p":{"o":1}},"default"])");
}

BOOST_AUTO_TEST_CASE(know_what_is_certain_about_attributes_that_are_not_set) {
  const Plan plan = plan_of(R"(
    resource "terraform_data" "empty" {}
    resource "a_new" "x" {}
    resource "a_vm" "x" {}
    resource "b_vm" "x" {
      name = "web"
      port = "22"
    }
    data "a_zones" "all" { state = "up" }
    output "known" {
      value = [terraform_data.empty.output, a_new.x.mode, a_new.x.rule, b_vm.x.name,
               data.a_zones.all.state, terraform.workspace]
    }
    output "has_id" { value = terraform_data.empty.id != null }
    output "default" { value = a_vm.x.size }
    output "converted" { value = b_vm.x.port }
    output "time" { value = { at = timestamp() } })",
                            {.schemas = plan_schemas(), .workspace = "prod"});
  BOOST_TEST(output_is(plan, "known", List{nullptr, nullptr, List<>(), "web", "up", "prod"}));
  BOOST_TEST(output_is(plan, "has_id", true));
  BOOST_TEST(says(output_is(plan, "default", 1).message(), {"a_vm.x.size", "may have a default"}));
  BOOST_TEST(says(output_is(plan, "converted", 22).message(), {"b_vm.x.port needs", "schema"}));
  BOOST_TEST(says(has_output(plan, "time", with("value.at", "x")).message(),
                  {"timestamp is called during apply"}));
}

BOOST_AUTO_TEST_CASE(name_the_library_that_a_value_needs) {
  const tfpp_test::Unlinked<detail::BigNumbers> unlinked;
  const Plan plan = plan_of(R"(
    variable "n" {
      default = 1
      validation {
        condition     = var.n / 3 > 1
        error_message = "No."
      }
    }
    locals { third = var.n / 3 }
    resource "terraform_data" "a" { input = { part = local.third } })");
  BOOST_TEST(
      says(plan.diagnostics.text(), {"Value is not computed", "tfpp::functions",
                                     "Condition is not checked", "var.n", "tfpp::functions"}));
  const Verdict verdict = creates(plan, "terraform_data.a", with("input.part", 1));
  BOOST_TEST(says(verdict.message(), {"cannot tell", "input is unknown", "link tfpp::functions"}));
  BOOST_TEST(creates(plan, "terraform_data.a", with("input", 1)).message().find("apply") ==
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(hold_long_numbers_but_no_infinity, *tfpp_test::needs_linked_libraries()) {
  const Plan plan = plan_of(R"(output "o" { value = { long = 1 / 3, far = [1 / 0] } })");
  BOOST_TEST(has_output(plan, "o", with("value.far[0]", unknown())));
  BOOST_TEST(plan.outputs.at(0).after["long"].json().size() > 100U);
}

BOOST_AUTO_TEST_CASE(read_the_files_of_a_module) {
  const Plan plan = tfpp_test::plan_of_files(
      {{"main.tf", R"(output "o" { value = [for f in fileset(path.module, "*.txt") : file(f)] })"},
       {"a.txt", "text"}});
  BOOST_TEST(output_is(plan, "o", List{"text"}));
}

BOOST_AUTO_TEST_CASE(expand_dynamic_blocks_with_their_marks) {
  const Plan plan = plan_of(R"(
    data "a_zones" "all" {}
    resource "a_new" "x" {
      for_each = { twice = [1, 1], secret = sensitive([22]), open = data.a_zones.all.names }
      dynamic "rule" {
        for_each = each.value
        content { port = rule.value }
      }
    })",
                            {.schemas = plan_schemas()});
  BOOST_TEST(creates(plan, R"(a_new.x["twice"])", with("rule", elements(anything()))));
  BOOST_TEST(says(creates(plan, R"(a_new.x["secret"])", with("rule[0].port", 1)).message(),
                  {"found (sensitive)"}));
  BOOST_TEST(says(creates(plan, R"(a_new.x["open"])", with("rule[0].port", 1)).message(),
                  {"rule is unknown", "Mocks::data"}));
}

BOOST_AUTO_TEST_CASE(expand_enabled_for_opentofu) {
  const std::string text = R"(
    variable "on" {}
    resource "terraform_data" "a" {
      lifecycle { enabled = var.on }
    }
    output "is_off" { value = terraform_data.a == null })";
  const auto plan = [&](const Object& variables) {
    return plan_of(text, {.variables = variables, .target = target(opentofu, "1.11")});
  };
  BOOST_TEST(creates(plan({{"on", true}}), "terraform_data.a"));
  BOOST_TEST(none(plan({{"on", false}}), creates()));
  BOOST_TEST(output_is(plan({{"on", false}}), "is_off", true));
  BOOST_TEST(none(plan({}), creates()).undecided());
  BOOST_TEST(says(plan({{"on", nullptr}}).diagnostics.text(), {"Invalid enabled argument"}));
}

BOOST_AUTO_TEST_CASE(follow_a_computed_module_source) {
  const Plan plan = tfpp_test::plan_of_files(
      {{"main.tf",
        "variable \"p\" { default = \"m\" }\nmodule \"m\" { source = \"./${var.p}\" }\n"},
       {"m/main.tf", "resource \"terraform_data\" \"a\" {}\n"}},
      {.target = target(opentofu, "1.11")});
  BOOST_TEST(creates(plan, "module.m.terraform_data.a"));
}

BOOST_AUTO_TEST_CASE(pass_outputs_to_the_roots_that_read_them) {
  Root base("base");
  const Resource vpc("terraform_data", "vpc");
  base.add(Variable("n").type(types::number).default_(1), vpc, Output("id").value(vpc.attr("id")),
           Output("key").value(List{fn::sensitive("k")}).sensitive(true));
  Root app("app");
  app.add(Output("id").value(app.read(base).attr("id")),
          Output("key").value(app.read(base).attr("key")));
  const Project project = Project().add(app, base);
  const Plan plain = plan_offline(project, {.variables = {{"n", 2}}}).at("app");
  BOOST_TEST(output_is(plain, "key", List{"k"}));
  BOOST_TEST(
      says(output_is(plain, "id", "x").message(), {"terraform_data.vpc.id", "Mocks::resource"}));
  const Mocks mocks = Mocks().resource("terraform_data.vpc", {{"id", "v-1"}});
  BOOST_TEST(output_is(plan_offline(project, {.mocks = mocks}).at("app"), "id", "v-1"));
  const Plan after_failure = plan_offline(project, {.variables = {{"n", "x"}}}).at("app");
  BOOST_TEST(says(output_is(after_failure, "id", "x").message(), {"the root base failed"}));
  for (const auto& entry : plan_offline(project, {.variables = {{"other", 1}}}))
    BOOST_TEST(!entry.second.ok);
}

BOOST_AUTO_TEST_CASE(of_a_project_know_neither_its_place_nor_other_workspaces) {
  Root base("base");
  base.add(Output("name").value(expr("terraform.workspace")));
  Root fixed("fixed");
  fixed.add(Output("name").value("fixed"));
  Root app("app");
  app.add(Output("base").value(app.read(base).attr("name")),
          Output("fixed").value(app.read(fixed).attr("name")),
          Output("cwd").value(expr("path.cwd")));
  const Project project = Project().add(app, base, fixed);
  BOOST_TEST(output_is(plan_offline(project).at("app"), "base", "default"));
  const Plan plan = plan_offline(project, {.workspace = "prod"}).at("app");
  BOOST_TEST(says(output_is(plan, "base", "prod").message(), {"cannot tell", "default workspace"}));
  BOOST_TEST(output_is(plan, "fixed", "fixed"));
  BOOST_TEST(output_is(plan, "cwd", unknown()));
  BOOST_TEST(output_is(plan, "cwd", known_after_apply()).undecided());
}

BOOST_AUTO_TEST_CASE(refuse_too_many_instances) {
  for (const Plan& plan :
       {plan_of(R"(resource "terraform_data" "a" { count = 1e15 })"),
        plan_with_child("module \"m\" {\n source = \"./m\"\n count = 100\n}\n",
                        R"(resource "terraform_data" "a" { count = 499990 })")}) {
    BOOST_TEST(!plan.ok);
    BOOST_TEST(says(plan.diagnostics.text(), {"terraform_data.a", "more than 50,000,000 steps"}));
  }
}

BOOST_AUTO_TEST_CASE(refuse_too_much_work_in_all_instances_together) {
  const std::string start = "locals { text = \"" + std::string(1'000'000, 'x') +
                            "\" }\nresource \"terraform_data\" \"a\" {\n input = local.text\n";
  BOOST_TEST(plan_of(start + "count = 2\n}\n").ok);
  const Plan plan = plan_of(start + "count = 1000\n}\n");
  BOOST_TEST(!plan.ok);
  BOOST_TEST(says(plan.diagnostics.text(), {"terraform_data.a", "more than 50,000,000 steps"}));
}

BOOST_AUTO_TEST_CASE(a_plan_warns_of_settings_that_a_backend_may_refuse) {
  const auto reading = [](const std::string& backend, const std::string& config) {
    return plan_of("data terraform_remote_state a {\ncount = 2\nbackend = \"" + backend + "\"\n" +
                   config + "\n}")
        .diagnostics;
  };
  BOOST_TEST(reading("local", R"(config = { path = "p" })").empty());
  BOOST_TEST(reading("local", "").empty());
  const Diagnostics misspelled = reading("local", R"(config = { pth = "p" })");
  BOOST_TEST(misspelled.size() == 1U);
  BOOST_TEST(says(misspelled.text(), {"no setting \"pth\"", "mean \"path\""}));
  BOOST_TEST(says(reading("s3", R"(config = { bucket = "b" })").text(), {"needs the setting key"}));
  BOOST_TEST(says(reading("s3", "").text(), {"needs the setting bucket"}));
  const std::string hidden = reading("local", R"(config = sensitive({ hunter = 1 }))").text();
  BOOST_TEST((says(hidden, {"no setting"}) && !says(hidden, {"hunter"})), hidden);
  BOOST_TEST(says(plan_of("terraform {\nbackend s3 { buckt = \"b\" }\n}").diagnostics.text(),
                  {"mean \"bucket\""}));
  BOOST_TEST(plan_of("terraform {\nbackend s3 {}\n}").diagnostics.empty());
  const auto of_root = [](const std::string& body) {
    return plan_of("terraform {\nbackend " + body + "\n}\n}").diagnostics.text();
  };
  BOOST_TEST(of_root("remote {\nworkspaces { name = \"a\" }").empty());
  BOOST_TEST(says(of_root("remote {\nworkspaces { nam = \"a\" }"), {"mean \"name\""}));
  BOOST_TEST(says(of_root("remote {\nworkspace { name = \"a\" }"), {"mean \"workspaces\""}));
  BOOST_TEST(says(of_root("s3 {\nassume_role = { rolearn = \"a\" }"), {"mean \"role_arn\""}));
  BOOST_TEST(of_root("http {\nheaders = { any = \"a\" }").empty());
  BOOST_TEST(says(
      reading("remote", R"(config = { organization = "o", workspaces = { nam = "a" } })").text(),
      {"remote.workspaces", "mean \"name\""}));
}

BOOST_AUTO_TEST_CASE(a_read_that_the_provider_may_allow_is_not_certain_to_be_unknown) {
  const auto after = [](const std::string& argument) {
    const Plan plan = plan_of(R"(
      resource a_new db {}
      resource terraform_data new {}
      locals { type = )" + argument +
                                  R"( }
      data terraform_remote_state one { backend = local.type }
      data terraform_remote_state two { backend = data.terraform_remote_state.one.outputs.x }
      resource terraform_data last { input = data.terraform_remote_state.two.outputs.x })",
                              {.schemas = plan_schemas()});
    return creates(plan, "terraform_data.last", with("input", known_after_apply()));
  };
  BOOST_TEST(after("terraform_data.new.id"));
  const auto doubtful = after("a_new.db.id");
  BOOST_TEST(doubtful.undecided());
  BOOST_TEST(
      says(doubtful.message(), {"two.outputs is read during apply unless", "needs: a_new.db.id"}));
}

BOOST_AUTO_TEST_CASE(a_plan_warns_if_no_version_of_terraform_fits_all_modules) {
  const auto said = [](const std::string& outer, const std::string& inner) {
    const auto requiring = [](const std::string& version) {
      return "terraform { required_version = \"" + version + "\" }\n";
    };
    return plan_with_child(requiring(outer) + "module m { source = \"./m\" }", requiring(inner))
        .diagnostics.text();
  };
  BOOST_TEST(says(said(">= 1.5", "~> 0.14.0"), {"No version of Terraform"}));
  BOOST_TEST(said(">= 1.5", "~> 0") == "");
}

BOOST_AUTO_TEST_CASE(two_imports_of_one_address_fail_whatever_for_each_gives) {
  const auto importing = [](const std::string& each, const std::string& key) {
    return "import {\n" + each + "\nto = terraform_data.a[" + key + "]\nid = \"x\"\n}\n";
  };
  const auto said = [](const std::string& imports) {
    return plan_of("resource terraform_data a { count = 2 }\n" + imports).diagnostics.text();
  };
  const std::string none = "for_each = []";
  for (const std::string& second : {importing(none, "0"), importing("", " 0 ")})
    BOOST_TEST(says(said(importing("", "0") + second), {"Duplicate import configuration"}));
  BOOST_TEST(said(importing("", "0") + importing(none, "1")) == "");
  BOOST_TEST(said(importing(none, "each.key") + importing(none, "each.key")) == "");
}

BOOST_AUTO_TEST_CASE(an_unknown_value_that_another_module_or_root_may_leave_null_is_not_set) {
  const auto is_set = [](const std::string& value, const char* name = "input") {
    const Plan plan = tfpp_test::plan_of_files(
        {{"main.tf",
          "module m { source = \"./m\" }\ndata terraform_remote_state n { backend = \"local\" }\n"
          "data terraform_remote_state e {\ncount = 1\nbackend = \"local\"\n}\n"
          "locals {\nall = data.terraform_remote_state.n.outputs\nsame = local.all\n"
          "one = data.terraform_remote_state.n\neach = data.terraform_remote_state.e\n"
          "by_key = [for s in local.each : s.outputs.net]\n}\n"
          "resource terraform_data a { input = " +
              value + " }"},
         {"m/main.tf",
          "module n { source = \"./n\" }\noutput k { value = module.n.k }\noutput l { value = 1 }\n"
          "output m { value = 2 }"},
         {"m/n/main.tf", "variable k { default = null }\noutput k { value = var.k }"}},
        {.mocks = Mocks().module("module.m", {{"m", 1}})});
    return creates(plan, "terraform_data.a", with(name));
  };
  for (const std::string outputs :
       {"data.terraform_remote_state.n.outputs", "data.terraform_remote_state.e[0].outputs",
        "local.all", "local.same", "local.one.outputs", "local.each[0].outputs"}) {
    BOOST_TEST(is_set(outputs + ".net"), outputs);
    BOOST_TEST(is_set(outputs + ".net.key").undecided(), outputs);
    BOOST_TEST(is_set("lookup(" + outputs + ".net, \"key\")").undecided(), outputs);
  }
  BOOST_TEST(is_set("local.by_key[0].key").undecided());
  BOOST_TEST(is_set("module.m.l"));
  BOOST_TEST(is_set("module.m.k").undecided());
  BOOST_TEST(is_set("module.m.k", "output").undecided());
}

BOOST_AUTO_TEST_CASE(an_ignored_argument_of_an_imported_object_may_be_null) {
  const Plan plan = plan_of(R"(
    resource terraform_data old {
      triggers_replace = "a"
      lifecycle { ignore_changes = [triggers_replace] }
    }
    import {
      to = terraform_data.old
      id = "a"
    }
    resource terraform_data a { input = terraform_data.old.triggers_replace })");
  BOOST_TEST(creates(plan, "terraform_data.a", with("input", absent())).undecided());
}

BOOST_AUTO_TEST_CASE(a_plan_warns_of_plugins_that_terraform_cannot_find) {
  const auto conflicts = [](const std::string& outer, const std::string& inner) {
    const auto requiring = [](const std::string& version) {
      return "terraform {\nrequired_providers { a = { version = \"" + version + "\" } }\n}\n";
    };
    const Plan plan =
        tfpp_test::plan_of_files({{"main.tf", requiring(outer) + "module m { source = \"./m\" }"},
                                  {"m/main.tf", requiring(inner)}},
                                 {});
    return !plan.diagnostics.empty() &&
           tfpp_test::says(plan.diagnostics.text(), {"m/main.tf:1", "No version of a"});
  };
  BOOST_TEST((conflicts("3.9.0", "3.8.0") && conflicts("~> 3.0", "< 3.0") &&
              conflicts("> 1.0.0", "< 1.0.1")));
  BOOST_TEST((!conflicts("~> 3.0", "> 3.8, != 3.8.1") && !conflicts("< 2", "!= 0.0.0")));
  std::string many = "!= 1.0.0";
  for (int patch = 1; patch < 200; ++patch) many.append(", != 1.0.") += std::to_string(patch);
  BOOST_TEST((conflicts(many, ">= 1.0.0, < 1.0.200") && !conflicts(many, ">= 1.0.0, <= 1.0.200")));
  const auto provisioned = [](const std::string& type) {
    return tfpp_test::plan_of("resource terraform_data a {\nprovisioner " + type +
                              " { command = \"x\" }\n}")
        .diagnostics;
  };
  BOOST_TEST(provisioned("local-exec").empty());
  BOOST_TEST(tfpp_test::says(provisioned("local_exec").text(),
                             {"main.tf:1", "needs a plugin", "local-exec"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace offline_planner_tests
