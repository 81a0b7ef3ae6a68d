// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>

namespace plan_mocks_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;
using tfpp_test::plan_schemas;
using tfpp_test::says;

constexpr std::string_view machines = R"(
  terraform {
    required_providers {
      a = { source = "hashicorp/a" }
    }
  }
  data "a_zones" "all" {}
  resource "a_vm" "web" {
    count = length(data.a_zones.all.names)
    zone  = data.a_zones.all.names[count.index]
    disk { size = 1 }
    disk { size = 2 }
  }
  resource "a_new" "db" { logins = [{ user = "u" }] }
  resource "a_vm" "off" { count = 0 }
  module "remote" { source = "acme/db/aws" }
  output "port" { value = module.remote.port }
  output "two" { value = provider::a::twice(1) })";

Plan mocked(const Mocks& mocks) {
  return plan_of(machines, {.schemas = plan_schemas(), .mocks = mocks});
}

Mocks zones() { return Mocks().data("data.a_zones.all", {{"names", List{"a", "b"}}}); }

BOOST_AUTO_TEST_SUITE(plan_mocks)

BOOST_AUTO_TEST_CASE(are_named_where_they_are_missing) {
  const Plan plan = mocked({});
  BOOST_TEST(says(creates(plan, "a_vm.web").message(), {"data.a_zones.all.names", "Mocks::data"}));
  BOOST_TEST(says(output_is(plan, "port", 1).message(), {"module.remote.port", "Mocks::module"}));
  BOOST_TEST(says(output_is(plan, "two", 2).message(), {"provider::a::twice", "Mocks::function"}));
}

BOOST_AUTO_TEST_CASE(give_each_attribute_its_most_specific_value) {
  const Plan plan = mocked(zones()
                               .resource("a_vm.web[1]", {{"id", "one"}})
                               .resource("a_vm.web", {{"id", "web"}, {"zone", "unused"}})
                               .resource("a_vm", {{"id", "vm"}, {"key", "s3cr3t"}})
                               .resource("*", {{"id", 7}, {"key", "any"}})
                               .resource("a_vm.off", {{"id", "off"}})
                               .module("module.remote", {{"port", 5432}}));
  BOOST_TEST(plan.is_complete);
  BOOST_TEST(
      creates(plan, "a_vm.web[0]", with("id", "web"), with("zone", "a"), with("key", "s3cr3t")));
  BOOST_TEST(creates(plan, "a_vm.web[1]", with("id", "one"), with("zone", "b")));
  BOOST_TEST(creates(plan, "a_new.db", with("id", "7")));
  BOOST_TEST(!plan.find("a_new.db")->after["key"]);
  BOOST_TEST(says(creates(plan, "a_vm.web[0]", with("key", "x")).message(), {"(sensitive)"}));
  BOOST_TEST(output_is(plan, "port", 5432));
}

BOOST_AUTO_TEST_CASE(inside_a_mocked_module_get_a_warning) {
  const auto problems = [](const Mocks& mocks) {
    const Plan plan = plan_of_files(
        {{"main.tf", "module m {\nsource = \"./m\"\ncount = 2\n}\n"},
         {"m/main.tf", "resource t_a r {}\ndata t_b d {}\nmodule n { source = \"./n\" }"},
         {"m/n/main.tf", "resource t_c r {}"}},
        {.mocks = mocks});
    BOOST_TEST(!plan.diagnostics.has_errors());
    return plan.diagnostics.text();
  };
  const Object id{{"id", "x"}};
  const auto whole = [] { return Mocks().module("module.m", {}); };
  for (const Mocks& mocks :
       {Mocks(whole().resource("module.m.t_a.r", id)), Mocks(whole().resource("t_c", id)),
        Mocks(whole().data("t_b", id)), Mocks(whole().module("module.m.module.n", {}))})
    BOOST_TEST(says(problems(mocks), {"has no effect, because module.m is mocked"}));
  BOOST_TEST(!says(problems(Mocks().module("module.m[0]", {}).resource("t_a", id)), {"no effect"}));
}

BOOST_AUTO_TEST_CASE(that_never_apply_get_a_warning) {
  const auto problems = [](const Mocks& mocks) { return mocked(mocks).diagnostics.text(); };
  const Object id{{"id", "x"}};
  BOOST_TEST(says(problems(zones().resource("a_vm.web", id).resource("*.web[*]", id)),
                  {"the earlier mock of a_vm.web wins"}));
  BOOST_TEST(says(problems(zones().resource("a_vm.*[5]", id)), {"no instance has these keys"}));
  BOOST_TEST(says(problems(zones().function("provider::a::twice", List{2}, 4)),
                  {"no call has its arguments"}));
  BOOST_TEST(!says(problems(zones()
                                .resource("*.web[*]", id)
                                .resource("a_vm.web", id)
                                .resource("a_vm.off[0]", id)
                                .function("provider::a::twice", List{1}, 2)),
                   {"no effect"}));
  BOOST_TEST(says(plan_of_files({{"main.tf", ""}}, {.directory = "other"}).diagnostics.text(),
                  {"directory has no effect"}));
}

BOOST_AUTO_TEST_CASE(do_not_hide_an_invalid_count_in_their_module) {
  const Plan plan =
      plan_of_files({{"main.tf", "module m {\nsource = \"./m\"\nn = -1\n}\n"},
                     {"m/main.tf", "variable n {}\nresource terraform_data r { count = var.n }"}},
                    {.mocks = Mocks().module("module.m", {})});
  BOOST_TEST(says(plan.diagnostics.text(), {"Only its mocks let the plan pass", "Invalid count"}));
}

BOOST_AUTO_TEST_CASE(do_not_hide_that_another_root_lacks_an_output) {
  const auto problems = [](const std::string& name) {
    const Root first = Root("a").add(Output("id").value("real"));
    Root second("b");
    const Expr read = second.read(first).attr(name);
    second.add(Output("o").value(read));
    return plan_offline(Project().add(first, second),
                        {.mocks = Mocks().data("terraform_remote_state",
                                               {{"outputs", Object{{name, "x"}}}})})
        .at("b")
        .diagnostics.text();
  };
  BOOST_TEST(says(problems("idd"), {"Only its mocks let the plan pass"}));
  BOOST_TEST(!says(problems("id"), {"mock"}));
}

BOOST_AUTO_TEST_CASE(leave_the_other_outputs_of_a_root_as_they_are) {
  const Root first = Root("a").add(Output("id").value("real"), Output("n").value(2));
  Root second("b");
  const Expr outputs = second.read(first);
  second.add(Output("id").value(outputs.attr("id")), Output("n").value(outputs.attr("n")));
  const Mocks mocks = Mocks().data("terraform_remote_state", {{"outputs", Object{{"id", "x"}}}});
  const Plan plan = plan_offline(Project().add(first, second), {.mocks = mocks}).at("b");
  BOOST_TEST(output_is(plan, "id", "x"));
  BOOST_TEST(output_is(plan, "n", 2));
}

BOOST_AUTO_TEST_CASE(leave_the_other_attributes_of_an_output_unknown) {
  const Plan plan = plan_of_files(
      {{"main.tf",
        "module m { source = \"./m\" }\noutput port { value = try(module.m.o.port, 80) }\n"
        "output id { value = module.m.o.id }"},
       {"m/main.tf", "output o { value = { id = \"real\", port = 5432 } }"}},
      {.mocks = Mocks().module("module.m", {{"o", Object{{"id", "x"}}}})});
  BOOST_TEST(output_is(plan, "id", "x"));
  BOOST_TEST(says(output_is(plan, "port", 80).message(), {"cannot tell", "module.m.o"}));
}

BOOST_AUTO_TEST_CASE(stay_tuples_where_a_module_lists_its_instances) {
  const Plan plan = plan_of_files(
      {{"main.tf",
        "module m { source = \"./m\" }\noutput same { value = module.m.ids == [\"a\"] }"},
       {"m/main.tf",
        "variable n { default = 1 }\nresource terraform_data r { count = var.n }\n"
        "output ids { value = terraform_data.r[*].id }"}},
      {.mocks = Mocks().module("module.m", {{"ids", List{"a"}}})});
  BOOST_TEST(output_is(plan, "same", true));
}

BOOST_AUTO_TEST_CASE(get_the_type_of_an_output_that_a_module_passes_on) {
  const auto plan = [](const Object& outputs) {
    return plan_of_files(
        {{"main.tf",
          "module m { source = \"./m\" }\nresource terraform_data r { for_each = module.m.names }\n"
          "output same { value = module.m.list == tolist([\"a\"]) }"},
         {"m/main.tf",
          "module n { source = \"./n\" }\noutput names { value = module.n.names }\n"
          "output list { value = tolist([\"a\"]) }\noutput size { value = 1 }"},
         {"m/n/main.tf", "output names { value = toset([\"a\"]) }"}},
        {.mocks = Mocks().module("module.m", outputs)});
  };
  const Plan right = plan({{"names", List{"b"}}, {"list", List{"a"}}});
  BOOST_TEST(creates(right, "terraform_data.r[\"b\"]"));
  BOOST_TEST(output_is(right, "same", true));
  BOOST_TEST(says(plan({{"names", "b"}}).diagnostics.text(), {"gives a list"}));
  BOOST_TEST(says(plan({{"size", "big"}}).diagnostics.text(), {"gives a number"}));
}

BOOST_AUTO_TEST_CASE(reach_into_nested_objects) {
  const Plan plan =
      mocked(zones()
                 .resource("a_vm.web[0]",
                           {{"disk", {{"serial", "s"}}}, {"nics", List{Object{{"port", "1"}}}}})
                 .resource("a_vm.web[1]", {{"disk", List{Object{{"serial", "first"}}}}})
                 .resource("a_new", {{"logins", {{"uid", 5}}}}));
  BOOST_TEST(creates(plan, "a_vm.web[0]", with("disk[1].serial", "s"), with("nics[0].port", 1),
                     with("nics[0].address", unknown())));
  BOOST_TEST(creates(plan, "a_vm.web[1]", with("disk[0].serial", "first"),
                     with("disk[1].serial", unknown())));
  BOOST_TEST(creates(plan, "a_new", with("logins[0].uid", 5)));
}

BOOST_AUTO_TEST_CASE(work_without_schemas) {
  const Plan plan = plan_of(machines, {.mocks = zones().function("provider::a::*", 4)});
  BOOST_TEST(creates(plan, "a_vm.web[1]", with("zone", "b")));
  BOOST_TEST(output_is(plan, "two", 4));
}

BOOST_AUTO_TEST_CASE(of_functions_may_depend_on_the_arguments) {
  const std::string_view name = "provider::a::twice";
  BOOST_TEST(output_is(mocked(Mocks().function(name, List{"1"}, 2).function(name, 0)), "two", 2));
  BOOST_TEST(output_is(mocked(Mocks().function(name, 0).function(name, List{2}, 4)), "two", 0));
  BOOST_TEST(output_is(mocked(Mocks().function(name, List{2}, 4)), "two", unknown()));
  BOOST_TEST(output_is(mocked(Mocks().function(name, List{2}, 4)), "two", known_after_apply())
                 .undecided());
  const Plan plan = plan_of(
      std::string(machines) + R"(
    output "open" { value = provider::a::twice(a_vm.web[0].size) }
    output "expanded" { value = provider::a::twice([1]...) })",
      {.schemas = plan_schemas(), .mocks = zones().function(name, 0).function(name, List{1}, 2)});
  BOOST_TEST(output_is(plan, "open", unknown()));
  BOOST_TEST(output_is(plan, "open", known_after_apply()).undecided());
  BOOST_TEST(output_is(plan, "expanded", 2));
}

BOOST_AUTO_TEST_CASE(fail_the_plan_if_they_do_not_fit) {
  const std::pair<Mocks, std::string_view> cases[] = {
      {zones().resource("a_vm.wep", {}), "matches no resource. Did you mean \"a_vm.web\"?"},
      {zones().resource("a_vm.web[2]", {}),
       "matches no resource. The block exists, but no instance"},
      {zones().data("a_zones.all", {}), "Did you mean \"data.a_zones.all\"?"},
      {zones().module("module.other", {}), "matches no module call."},
      {zones().function("provider::a::twise", 1), "Did you mean \"provider::a::twice\"?"},
      {zones().function("provider::a::twice", "x"), "The result is invalid: expected a number"},
      {zones().resource("a_vm.off", {{"zona", "a"}}),
       "no attribute \"zona\". Did you mean \"zone\"?"},
      {zones().resource("a_new", {{"mode", 1}}), "mode of a_new is not computed"},
      {zones().resource("a_vm", {{"id", List{1}}}), "The value of id is invalid"},
      {zones().resource("a_vm", {{"nics", List{Object{{"pord", 1}}}}}), "did you mean \"port\"?"},
      {zones().resource("a_vm", {{"disk", 1}}), "must be an object, or a list of objects"},
      {zones().resource("a_new", {{"rule", {{"port", 1}}}}), "port of rule is not computed"},
      {zones().resource("a_vm", {{"id", var("x")}}), "must not contain references"},
      {zones().resource("a_vm", {{"id", expr("[][0]")}}), "There is no element 0"},
      {zones().add(OverrideResource(expr("a_vm.web")).values(expr("1 + 1"))), "must be an object"},
      {zones().add(MockResource("a_wm")), "Did you mean \"a_vm\"?"},
  };
  for (const auto& [mocks, message] : cases) {
    const Plan plan = mocked(mocks);
    BOOST_TEST(!plan.ok, message);
    BOOST_TEST(says(plan.diagnostics.text(), {"mocks.test.cpp", "Invalid mock", message}));
  }
  // The instances are unknown, so the key may exist.
  BOOST_TEST(mocked(Mocks().resource("a_vm.web[2]", {})).ok);
}

BOOST_AUTO_TEST_CASE(replace_a_module_that_can_be_read) {
  const auto plan = [](const Mocks& mocks) {
    return plan_of_files({{"main.tf", R"(
      module "m" {
        source = "./m"
        count  = 2
      }
      output "names" { value = [for one in module.m : one.name] }
      output "ids" { value = module.m[*].id })"},
                          {"m/main.tf", R"(
      resource "terraform_data" "a" {}
      output "name" { value = "real" }
      output "id" { value = terraform_data.a.id })"}},
                         {.mocks = mocks});
  };
  const Plan mixed =
      plan(Mocks().module("module.m[0]", {{"name", "mock"}}).resource("module.m", {{"id", "i"}}));
  BOOST_TEST(count_is(mixed, creates(), 1));
  BOOST_TEST(output_is(mixed, "names", List{"mock", "real"}));
  BOOST_TEST(output_is(mixed, "ids", elements(unknown(), "i")));
  BOOST_TEST(output_is(mixed, "ids", elements(known_after_apply(), "i")).undecided());
  BOOST_TEST(says(plan(Mocks().module("module.m", {{"nane", 1}})).diagnostics.text(),
                  {"no output \"nane\". Did you mean \"name\"?"}));
}

BOOST_AUTO_TEST_CASE(come_from_the_blocks_of_tests) {
  const Plan built = mocked(
      Mocks()
          .add(MockFile().add(MockData("a_zones").defaults({{"names", List{"z"}}}),
                              MockResource("terraform_data"),
                              MockResource("a_vm").defaults({{"id", "vm"}})))
          .add(OverrideResource(expr("a_new.db"))
                   .values({{"id", "late"}})
                   .override_during(Command::apply))
          .add(Run("r").override_module(OverrideModule(module("remote")).outputs({{"port", 1}}))));
  BOOST_TEST(creates(built, "a_vm.web[0]", with("zone", "z"), with("id", "vm")));
  BOOST_TEST(creates(built, "a_new.db", with("id", unknown())));
  BOOST_TEST(output_is(built, "port", 1));

  const Plan loaded = mocked(Mocks().add(*load(R"(
    override_resource {
      target = a_new.db
      values = { id = "file" }
    }
    mock_provider "a" {
      override_resource {
        target = a_new.db
        values = { id = "provider" }
      }
    }
    run "r" {
      override_resource { target = a_new.other }
    })",
                                               {.name = "a.tftest.hcl"})));
  BOOST_TEST(creates(loaded, "a_new.db", with("id", "file")));
  BOOST_TEST(tfpp_test::rejects([] { return Mocks().add(Variable("v")); }, {"\"variable\" block"}));
  BOOST_TEST(tfpp_test::rejects([] { return Mocks().add(Document()); }, {"test file"}));
}

BOOST_AUTO_TEST_CASE(for_the_apply_hide_weaker_ones) {
  const Plan plan = mocked(zones()
                               .resource("a_vm", {{"id", "vm"}})
                               .add(OverrideResource(expr("a_vm.web[1]"))
                                        .values({{"id", "late"}})
                                        .override_during(Command::apply)));
  BOOST_TEST(creates(plan, "a_vm.web[0]", with("id", "vm")));
  BOOST_TEST(creates(plan, "a_vm.web[1]", with("id", unknown())));
}

BOOST_AUTO_TEST_CASE(of_a_provider_follow_its_alias_into_modules) {
  const auto provider = [](std::string_view id) {
    return MockProvider("a").mock_resource(MockResource("a_new").defaults({{"id", id}}));
  };
  const Plan plan =
      plan_of_files({{"main.tf", R"(
    provider "a" { alias = "west" }
    resource "a_new" "x" {}
    module "m" {
      source    = "./m"
      providers = { a = a.west }
    })"},
                     {"m/main.tf", R"(resource "a_new" "x" {})"}},
                    {.mocks = Mocks().add(provider("west").alias("west")).add(provider("east"))});
  BOOST_TEST(creates(plan, "a_new.x", with("id", "east")));
  BOOST_TEST(creates(plan, "module.m.a_new.x", with("id", "west")));
}

BOOST_AUTO_TEST_CASE(are_judged_even_if_their_instance_does_not_exist) {
  BOOST_TEST(mocked(zones().resource("a_vm.off[0]", {{"id", "a"}})).ok);
  for (const Object& wrong : {Object{{"idd", "a"}}, Object{{"id", List{"a"}}}})
    BOOST_TEST(has_diagnostic(mocked(zones().resource("a_vm.off[0]", wrong)), "invalid-mock"));
  const auto call = [](const char* output) {
    return plan_of_files({{"main.tf", "module m {\nsource = \"./m\"\ncount = 0\n}"},
                          {"m/main.tf", "output o { value = 1 }"}},
                         {.mocks = Mocks().module("module.m[0]", {{output, 1}})});
  };
  BOOST_TEST((call("o").ok && !call("p").ok));
}

BOOST_AUTO_TEST_CASE(give_a_state_only_an_object_of_outputs) {
  BOOST_TEST(says(plan_of(R"(data terraform_remote_state s { backend = "local" })",
                          {.mocks = Mocks().data("terraform_remote_state", {{"outputs", "{}"}})})
                      .diagnostics.text(),
                  {"must be an object"}));
}

BOOST_AUTO_TEST_CASE(do_not_hide_that_an_import_may_be_late_or_make_a_read_wait) {
  const std::string both =
      "resource terraform_data p { count = 2 }\nresource terraform_data q {}\n";
  BOOST_TEST(says(plan_of(both + "import {\nto = terraform_data.q\nid = terraform_data.p[0].id\n}",
                          {.mocks = Mocks().resource("terraform_data.p", {{"id", "x"}})})
                      .diagnostics.text(),
                  {"An import is known only because"}));
  const auto reading = [&](const std::string& block, const std::string& key) {
    return plan_of(
        both + "import {\nto = terraform_data." + block + key + "\nid = \"x\"\n}\n" +
            "data terraform_remote_state s {\nbackend = \"local\"\ndepends_on = [terraform_data." +
            block +
            "]\n}\nresource terraform_data r { count = data.terraform_remote_state.s.outputs.n }",
        {.mocks = Mocks().data("terraform_remote_state", {{"outputs", Object{{"n", 1}}}})});
  };
  BOOST_TEST(says(reading("q", "").diagnostics.text(), {"warning", "depends on an import"}));
  BOOST_TEST(has_diagnostic(reading("p", "[0]"), "invalid-count-argument"));
}

BOOST_AUTO_TEST_CASE(are_not_needed_for_the_arguments_of_an_imported_object) {
  const auto with_body = [](const std::string& body) {
    return plan_of("resource terraform_data a {\ninput = \"k\"\n" + body +
                   "\n}\nimport {\nto = terraform_data.a\nid = \"x\"\n}\noutput o { value = "
                   "terraform_data.a.input }");
  };
  BOOST_TEST(output_is(with_body(""), "o", "k"));
  BOOST_TEST(
      says(output_is(with_body("lifecycle { ignore_changes = [input] }"), "o", "k").message(),
           {"the imported object"}));
}

BOOST_AUTO_TEST_CASE(a_workspace_needs_a_name_that_terraform_takes) {
  for (const std::string name : {"", "feature/x", "a b"})
    BOOST_TEST(says(plan_of("locals { a = 1 }", {.workspace = name}).diagnostics.text(),
                    {"error: Invalid workspace name"}));
  BOOST_TEST(plan_of("locals { a = 1 }", {.workspace = "eu-1_a.b"}).ok);
}

BOOST_AUTO_TEST_CASE(of_functions_do_not_hide_late_arguments_and_must_fit_a_call) {
  const auto said = [](const std::string& argument, const Mocks& mocks, const Schemas* schemas) {
    return plan_of(
               "terraform {\nrequired_providers { a = { source = \"hashicorp/a\" } }\n}\nresource "
               "terraform_data u {}\n"
               "resource terraform_data n { count = provider::a::twice(" +
                   argument + ") }",
               {.schemas = schemas, .mocks = mocks})
        .diagnostics.text();
  };
  const std::string_view name = "provider::a::twice";
  const Mocks one = Mocks().function(name, 1);
  BOOST_TEST(said("1", one, plan_schemas()) == "");
  BOOST_TEST(says(said("1", one, nullptr), {"There is no schema for provider::a::twice"}));
  for (const char* late : {"terraform_data.u.id", "length(timestamp())"})
    BOOST_TEST(says(said(late, one, plan_schemas()), {"terraform_data.n are known only because"}));
  for (const List<>& wrong : {List<>{1, 2}, List<>{Object{{"a", 1}}}})
    BOOST_TEST(says(said("1", Mocks().function(name, wrong, 1), plan_schemas()),
                    {"No call has arguments"}));
}

BOOST_AUTO_TEST_CASE(of_a_module_that_cannot_be_read_warn_if_they_stand_for_all_of_it) {
  const auto said = [](const std::string& value) {
    return plan_of("module v { source = \"acme/v/aws\" }\noutput o { value = " + value + " }",
                   {.mocks = Mocks().module("module.v", {{"id", "x"}})})
        .diagnostics.text();
  };
  BOOST_TEST(said("[module.v.id, module.v.other]") == "");
  for (const char* whole : {"jsonencode(module.v)", "merge({ other = 1 }, module.v).other"})
    BOOST_TEST(says(said(whole), {"used as a whole", "each output by its name"}));
}

BOOST_AUTO_TEST_CASE(of_a_provider_that_nothing_uses_warn) {
  const auto said = [](const std::string& text, const char* name) {
    return plan_of(text, {.mocks = Mocks().add(MockProvider(name))}).diagnostics.text();
  };
  const std::string used = "provider random {}\n";
  BOOST_TEST(said(used, "random") == "");
  BOOST_TEST(said("terraform {\nrequired_providers { tls = {} }\n}", "tls") == "");
  BOOST_TEST(says(said(used, "randm"), {"\"randm\" has no effect", "mean \"random\""}));
  BOOST_TEST(!says(said(used + "module m { source = \"a/b/c\" }", "tls"), {"no effect"}));
}

BOOST_AUTO_TEST_CASE(of_a_test_with_a_wrong_key_warn_and_with_a_wrong_kind_fail) {
  const auto with_target = [](const std::string& target) {
    const Loaded test =
        load("override_resource {\ntarget = " + target + "\n}", {.name = "a.tftest.hcl"});
    return plan_of(
        "resource terraform_data a { count = 1 }\ndata terraform_remote_state s { backend = "
        "\"local\" }",
        {.mocks = Mocks().add(*test)});
  };
  BOOST_TEST(with_target("terraform_data.a[0]").diagnostics.empty());
  BOOST_TEST((
      with_target("terraform_data.a[1]").ok &&
      says(with_target("terraform_data.a[1]").diagnostics.text(), {"no instance has these keys"})));
  BOOST_TEST(says(with_target("data.terraform_remote_state.s").diagnostics.text(),
                  {"error", "Use override_data"}));
}

BOOST_AUTO_TEST_CASE(of_a_module_take_its_types_and_warn_of_the_errors_that_they_hide) {
  const auto planned = [](const std::string& output) {
    return plan_of_files(
        {{"main.tf", "module m { source = \"./m\" }\noutput o { value = module.m.i }"},
         {"m/main.tf", "output i { value = " + output + " }"}},
        {.mocks = Mocks().module("module.m", {{"i", "5"}})});
  };
  BOOST_TEST(planned("4").diagnostics.empty());
  BOOST_TEST(output_is(planned("4"), "o", 5));
  BOOST_TEST(says(planned("sensitive(\"s\")").diagnostics.text(),
                  {"Only its mocks", "Output refers to sensitive values"}));
}

BOOST_AUTO_TEST_CASE(of_a_state_say_how_to_give_a_set) {
  const auto planned = [](const Value& names) {
    return plan_of(
        "data terraform_remote_state n { backend = \"local\" }\n"
        "resource terraform_data a { for_each = data.terraform_remote_state.n.outputs.names }",
        {.mocks = Mocks().data("terraform_remote_state", {{"outputs", Object{{"names", names}}}})});
  };
  BOOST_TEST(says(planned(List{"a"}).diagnostics.text(), {"fn::toset"}));
  BOOST_TEST(creates(planned(fn::toset(List{"a"})), "terraform_data.a[\"a\"]"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_mocks_tests
