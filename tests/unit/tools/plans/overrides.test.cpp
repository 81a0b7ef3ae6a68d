// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_overrides_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;
using tfpp_test::says;

constexpr const char* zones = R"(
  variable "v" { default = "default" }
  data "a_zones" "z" {}
  output "names" { value = data.a_zones.z.names }
  output "v" { value = var.v })";

Mocks mocks_in(const std::string& test) {
  const Loaded file = load(test, {.name = "a.tftest.hcl"});
  BOOST_TEST_REQUIRE(static_cast<bool>(file), file.diagnostics());
  Mocks mocks = Mocks().add(*file);
  for (const BlockView& run : file->blocks("run")) mocks.add(run);
  return mocks;
}

Plan tested(const std::string& test, const std::string& root = zones) {
  return plan_of_files({{"main.tf", root}, {"m/main.tf", zones}},
                       {.schemas = tfpp_test::plan_schemas(), .mocks = mocks_in(test)});
}

std::string with_values(const std::string& values, const std::string& target = "data.a_zones.z") {
  return "override_data {\ntarget = " + target + "\nvalues = {" + values + "}\n}\n";
}

BOOST_AUTO_TEST_SUITE(plan_overrides)

BOOST_AUTO_TEST_CASE(apply_only_to_the_provider_that_the_run_passes) {
  const std::string aliased =
      "mock_provider a {\nalias = \"eu\"\n" + with_values("names = []") + "}\n";
  for (const std::string& unused :
       {aliased, "mock_provider b {\n" + with_values("names = []") + "}"}) {
    BOOST_TEST(tested(unused).diagnostics.empty() == (unused == aliased));
    BOOST_TEST(output_is(tested(unused), "names", List{}).undecided());
  }
  BOOST_TEST(output_is(tested(aliased + "run r { providers = { a = a.eu } }"), "names", List{}));
}

BOOST_AUTO_TEST_CASE(replace_weaker_ones_as_a_whole) {
  BOOST_TEST(output_is(tested(with_values("names = [1]") + "run r {\n" + with_values("") + "}"),
                       "names", List{}));
  const std::string start = "override_module {\ntarget = module.m\noutputs = ";
  const Plan plan = tested(start + "{ names = 1, v = 1 }\n}\nrun r {\n" + start + "{ v = 2 }\n}\n}",
                           "module m { source = \"./m\" }\noutput o { value = module.m }");
  BOOST_TEST(output_is(plan, "o", Object{{"names", nullptr}, {"v", 2}}));
}

BOOST_AUTO_TEST_CASE(may_have_what_terraform_ignores) {
  const Plan plan = tested(with_values("names = [], state = 1, other = 2"));
  BOOST_TEST(output_is(plan, "names", List{}));
  BOOST_TEST(says(plan.diagnostics.text(), {"ignored", "other", "ignored", "state"}));
  BOOST_TEST(!tested(with_values("names = 1")).ok);
  const std::string off = "module m {\nsource = \"./m\"\ncount = 0\n}";
  BOOST_TEST(tested(with_values("", "module.m[0].data.a_zones.z"), off).diagnostics.empty());
  BOOST_TEST(!tested(with_values("", "module.m[0].data.a_zones.y"), off).diagnostics.empty());
}

BOOST_AUTO_TEST_CASE(need_the_key_of_a_module) {
  const Plan plan =
      tested(with_values("names = []", "module.m.data.a_zones.z"),
             "module m {\nsource = \"./m\"\ncount = 1\n}\noutput o { value = module.m[0].names }");
  BOOST_TEST(output_is(plan, "o", List{}).undecided());
  BOOST_TEST(says(plan.diagnostics.text(), {"omits the key of a module"}));
}

BOOST_AUTO_TEST_CASE(come_with_the_variables_of_the_file_and_the_run) {
  const std::string file = "variables {\nv = \"file\"\nunused = 1\n}\n";
  BOOST_TEST(output_is(tested(file), "v", "file"));
  BOOST_TEST(output_is(tested(file + "run r {\nvariables { v = upper(var.v) }\n}"), "v", "FILE"));
  BOOST_TEST(output_is(tested("run r {\nvariables { v = run.a.b }\n}"), "v", 1).undecided());
}

BOOST_AUTO_TEST_CASE(a_mock_may_stand_for_a_providers_default) {
  BOOST_TEST(output_is(plan_of("data a_zones z {}\noutput o { value = data.a_zones.z.state }",
                               {.schemas = tfpp_test::plan_schemas(),
                                .mocks = Mocks().data("a_zones", {{"state", "up"}})}),
                       "o", "up"));
}

BOOST_AUTO_TEST_CASE(a_mocked_module_keeps_its_types_and_may_have_more_outputs) {
  const OfflineOptions options{.mocks = Mocks().module("module.m", {{"n", "abc"}})};
  BOOST_TEST(!plan_of_files({{"main.tf", "module m { source = \"./m\" }"},
                             {"m/main.tf", "output n {\ntype = number\nvalue = 1\n}"}},
                            options)
                  .ok);
  const Plan plan = plan_of(R"(
    module m { source = "a/b/c" }
    locals { m = module.m }
    output a { value = lookup(local.m, "other", "x") }
    output b { value = lookup(local.m, "n", "x") })",
                            options);
  BOOST_TEST(output_is(plan, "a", "x").undecided());
  BOOST_TEST(output_is(plan, "b", "abc"));
}

BOOST_AUTO_TEST_CASE(a_provider_block_that_the_test_replaces_is_not_evaluated) {
  const std::string root =
      "variable v { default = {} }\nprovider a { key = var.v.none }\nresource a_vm v {}";
  const auto with = [&](const std::string& test) {
    return plan_of(root, {.mocks = mocks_in(test)}).ok;
  };
  BOOST_TEST(!with(""));
  BOOST_TEST(with("mock_provider a {}"));
  BOOST_TEST(with("provider a {}"));
}

BOOST_AUTO_TEST_CASE(a_mock_provider_imports_only_what_is_overridden) {
  const std::string root = "resource a_vm v {}\nimport {\nto = a_vm.v\nid = \"i\"\n}";
  BOOST_TEST(!tested("mock_provider a {}", root).ok);
  BOOST_TEST(tested("mock_provider a {}\noverride_resource { target = a_vm.v }", root).ok);
}

BOOST_AUTO_TEST_CASE(a_run_that_plans_something_else_gets_a_warning) {
  for (const std::string choice :
       {"module { source = \"./m\" }", "plan_options { target = [a.b] }"})
    BOOST_TEST(says(tested("run r {\n" + choice + "\n}").diagnostics.text(), {"warning", "run"}));
}

BOOST_AUTO_TEST_CASE(opentofu_refuses_what_terraform_ignores) {
  const auto with = [](const std::string& test) {
    return plan_of_files(
               {{"main.tf", "module m {\nsource = \"./m\"\ncount = 1\n}"}, {"m/main.tf", zones}},
               {.schemas = tfpp_test::plan_schemas(),
                .target = target(opentofu, "1.11"),
                .mocks = mocks_in(test)})
        .ok;
  };
  BOOST_TEST(with(with_values("names = []", "module.m.data.a_zones.z")));
  BOOST_TEST(!with(with_values("none = 1", "module.m.data.a_zones.z")));
  BOOST_TEST(!with(with_values("names = []", "module.m[0].data.a_zones.z")));
}

BOOST_AUTO_TEST_CASE(a_list_for_nested_blocks_gets_a_warning) {
  const Plan plan =
      tested("override_resource {\ntarget = a_vm.v\nvalues = { disk = [{ serial = \"s\" }] }\n}",
             "resource a_vm v {\ndisk {}\n}");
  BOOST_TEST(says(plan.diagnostics.text(), {"warning", "one object for all its blocks"}));
}

BOOST_AUTO_TEST_CASE(instances_from_a_resource_need_override_during) {
  const auto plan = [](const std::string& timing, const std::string& each) {
    return tested(
        "override_resource {\ntarget = terraform_data.a\nvalues = { id = \"x\" }\n" + timing +
            "\n}",
        "resource terraform_data a {}\nresource terraform_data b { for_each = " + each + " }");
  };
  const Plan early = plan("", "toset([terraform_data.a.id])");
  BOOST_TEST(creates(early, "terraform_data.b[\"x\"]"));
  BOOST_TEST(says(early.diagnostics.text(), {"warning", "terraform_data.b", "override_during"}));
  BOOST_TEST(plan("override_during = plan", "toset([terraform_data.a.id])").diagnostics.empty());
  BOOST_TEST(plan("", "{ key = terraform_data.a.id }").diagnostics.empty());
}

BOOST_AUTO_TEST_CASE(an_import_that_terraform_may_refuse_has_a_warning) {
  const auto text = [](const std::string& test, const std::string& to, const std::string& id) {
    const std::string blocks = "resource terraform_data b {}\nresource terraform_data c {}\n";
    const std::string root = blocks + "resource other_thing a {}\nmodule m { source = \"./m\" }\n" +
                             "import {\nto = " + to + "\nid = " + id + "\n}";
    return plan_of_files({{"main.tf", root}, {"m/main.tf", blocks}}, {.mocks = mocks_in(test)})
        .diagnostics.text();
  };
  BOOST_TEST(says(text("", "terraform_data.b", "other_thing.a.id"), {"id is unknown"}));
  BOOST_TEST(says(text("", "terraform_data.b", "terraform_data.c.id"),
                  {"error", "terraform_data.c.id comes"}));
  BOOST_TEST(says(text("override_resource {\ntarget = terraform_data.c\nvalues = { id = \"a\" }\n}",
                       "terraform_data.b", "terraform_data.c.id"),
                  {"cannot plan an import"}));
  BOOST_TEST(
      says(text("override_module { target = module.m }", "module.m.terraform_data.b", "\"a\""),
           {"module that is mocked"}));
}

BOOST_AUTO_TEST_CASE(an_alias_in_the_root_does_not_bring_the_mock_of_a_default_provider) {
  const auto plan = [](const std::string& provider) {
    return tested("mock_provider a {\nmock_data a_zones {\ndefaults = { names = [] }\n}\n}",
                  "module m { source = \"./m\" }\n" + provider);
  };
  BOOST_TEST(plan("provider a {}").diagnostics.text() == "");
  BOOST_TEST(!plan("provider a { alias = \"x\" }").diagnostics.empty());
}

BOOST_AUTO_TEST_CASE(a_mock_provider_does_not_replace_that_of_a_called_module) {
  const auto plan = [](const std::string& provider) {
    return plan_of_files(
        {{"main.tf",
          "provider a {}\nmodule m { source = \"./m\" }\noutput o { value = module.m.names }"},
         {"m/main.tf", provider + zones}},
        {.schemas = tfpp_test::plan_schemas(),
         .mocks =
             mocks_in("mock_provider a {\nmock_data a_zones {\ndefaults = { names = [] }\n}\n}")});
  };
  BOOST_TEST(output_is(plan(""), "o", List{}));
  BOOST_TEST(output_is(plan("provider a {}"), "o", List{}).undecided());
}

BOOST_AUTO_TEST_CASE(the_override_of_an_instance_wins_over_a_run) {
  const Plan plan =
      tested(with_values("names = [\"file\"]", "data.a_zones.z[1]") + "run r {\n" +
                 with_values("names = [\"run\"]") + "}",
             "data a_zones z { count = 2 }\noutput o { value = data.a_zones.z[*].names[0] }");
  BOOST_TEST(output_is(plan, "o", List{"run", "file"}));
}

BOOST_AUTO_TEST_CASE(only_a_test_can_supply_an_alias_that_the_root_expects) {
  const std::string root =
      "terraform {\nrequired_providers {\na = { configuration_aliases = [a.b] }\n}\n}\n"
      "data a_zones z { provider = a.b }";
  BOOST_TEST(says(tested("", root).diagnostics.text(), {"a.b has no provider block"}));
  BOOST_TEST(tested("mock_provider a { alias = \"b\" }", root).diagnostics.text() == "");
}

BOOST_AUTO_TEST_CASE(a_variable_file_beside_the_test_is_named) {
  const tfpp_test::ScratchDirectory out;
  out.write({{"main.tf", "variable v { default = 1 }"},
             {"tests/a.tftest.hcl", ""},
             {"tests/terraform.tfvars", "v = 2"}});
  const Mocks mocks = Mocks().add(*load_file(out.path() / "tests/a.tftest.hcl"));
  BOOST_TEST(says(plan_offline(load_directory(out.path()), {.mocks = mocks}).diagnostics.text(),
                  {"tests/terraform.tfvars"}));
  out.write({{"more.tf", "variable w {}"}});
  const auto with = [&](const Object& values) {
    return plan_offline(load_directory(out.path()), {.variables = values, .mocks = mocks});
  };
  BOOST_TEST(says(with({{"w", 1}}).diagnostics.text(), {"var.v", "tests/terraform.tfvars"}));
  BOOST_TEST(with({{"v", 2}, {"w", 1}}).diagnostics.text() == "");
}

BOOST_AUTO_TEST_CASE(a_collection_that_a_test_makes_up_is_empty) {
  for (const std::string& test : {std::string("mock_provider a {}"), with_values("")}) {
    BOOST_TEST(output_is(tested(test), "names", List{}));
    BOOST_TEST(!tested(test, "data a_zones z {}\noutput o { value = data.a_zones.z.names[0] }").ok);
  }
  BOOST_TEST(output_is(tested("mock_provider a { source = \"m\" }"), "names", List{}).undecided());
  const std::string vm = "resource a_vm v {}\noutput o { value = a_vm.v.nics }\n";
  const std::string early = "mock_provider a {\noverride_during = plan\n";
  BOOST_TEST(output_is(tested(early + "mock_resource a_vm {}\n}", vm), "o", List{}));
  BOOST_TEST(output_is(tested(early + "}", vm), "o", List{}).undecided());
  BOOST_TEST(says(tested(early + "mock_resource a_vm {}\n}", vm + "locals { d = a_vm.v.disk[0] }")
                      .diagnostics.text(),
                  {"error", "empty unless a mock", "a_vm.v.disk"}));
  BOOST_TEST(tested(early + "mock_resource a_vm {}\n}",
                    vm + "resource a_vm w { count = a_vm.v.id == \"\" ? 0 : 1 }")
                 .ok);
  BOOST_TEST(output_is(tested("mock_provider a {}", vm), "o", List{}).undecided());
  const std::string late =
      "data a_zones z { state = a_vm.v.id }\noutput n { value = data.a_zones.z.names }";
  BOOST_TEST(output_is(tested("mock_provider a {}", vm + late), "n", List{}).undecided());
}

BOOST_AUTO_TEST_CASE(a_misspelled_attribute_of_unknown_instances_is_a_warning) {
  const auto text = [](const std::string& value) {
    const Plan plan = tested("",
                             "data a_zones z {}\nresource a_vm v { count = "
                             "length(data.a_zones.z.names) }\noutput o { value = " +
                                 value + " }");
    BOOST_TEST(plan.ok, plan.diagnostics);
    return plan.diagnostics.text();
  };
  BOOST_TEST(says(text("a_vm.v[*].szie"), {"Did you mean \"size\""}));
  BOOST_TEST(says(text("[for v in a_vm.v : v.szie]"), {"Did you mean \"size\""}));
  BOOST_TEST(text("a_vm.v[*].size").find("planned-value") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_arguments_of_an_overridden_module_are_not_evaluated) {
  const std::string root =
      "variable o { default = null }\nmodule m {\nsource = \"./m\"\nv = var.o.a\n}";
  BOOST_TEST(!tested("", root).ok);
  BOOST_TEST(tested("override_module { target = module.m }", root).diagnostics.text() == "");
}

BOOST_AUTO_TEST_CASE(what_terraform_refuses_in_a_test_is_reported) {
  for (const char* version : {"1.11", "1.15"}) {
    const Plan plan = plan_of_files({{"main.tf", zones}},
                                    {.schemas = tfpp_test::plan_schemas(),
                                     .target = target(terraform, version),
                                     .mocks = mocks_in(with_values("names = [upper(\"a\")]"))});
    BOOST_TEST(plan.ok == (version == std::string_view("1.15")), plan.diagnostics);
  }
  BOOST_TEST(
      says(tested("mock_provider a {}\nrun r { providers = { a = a.typo } }").diagnostics.text(),
           {"a.typo"}));
}

BOOST_AUTO_TEST_CASE(an_unknown_member_has_only_its_own_cause) {
  const std::string start = R"(data a_zones z {}
    resource terraform_data a {}
    locals {
      both  = { inner = { id = terraform_data.a.id, names = data.a_zones.z.names } }
      alias = local.both.inner
      mixed = merge({ id = "a-${terraform_data.a.id}" }, { names = data.a_zones.z.names })
      again = { for k, v in local.mixed : upper(k) => v }
    }
    resource terraform_data b {
      for_each = toset()";
  for (const char* id :
       {"[local.both.inner.id]", "[local.alias[\"id\"]]", "[local.mixed.id]", "[local.again.ID]",
        "[lookup(local.mixed, \"id\")]", "[[data.a_zones.z.names[0], terraform_data.a.id][1]]"})
    BOOST_TEST(has_diagnostic(tested("", start + id + ")\n}"), "invalid-for-each-argument"), id);
  for (const char* names : {"local.alias.names", "local.mixed.names", "local.again.NAMES",
                            "[[terraform_data.a.id, data.a_zones.z.names[0]][1]]"}) {
    const std::string text = tested("", start + names + ")\n}").diagnostics.text();
    BOOST_TEST(says(text, {"warning", "data.a_zones.z.names is not mocked"}));
    BOOST_TEST(text.find("terraform_data.a") == std::string::npos, text);
  }
}

BOOST_AUTO_TEST_CASE(a_misspelling_that_waits_for_unmocked_data_is_a_warning) {
  const auto plan = [](const std::string& value) {
    return tested("",
                  "data a_zones z {}\nresource terraform_data a {}\nlocals { c = { size = 1 } "
                  "}\noutput o { value = " +
                      value + " }");
  };
  for (const char* value : {"[for x in data.a_zones.z.names : local.c.szie]",
                            "[for x in data.a_zones.z.names : upper(x, 1)]",
                            "length(data.a_zones.z.names) > 0 ? local.c.szie : 0"})
    BOOST_TEST((plan(value).ok && plan(value).diagnostics.size() == 1), value);
  for (const char* value : {"[for x in data.a_zones.z.names : try(local.c.szie, x.a)]",
                            "terraform_data.a.id == \"a\" ? local.c.szie : 0"})
    BOOST_TEST(plan(value).diagnostics.text() == "", value);
}

BOOST_AUTO_TEST_CASE(what_no_data_can_make_right_fails_without_a_mock) {
  const auto plans = [](const std::string& value) {
    return tested("",
                  "data terraform_remote_state s { backend = \"local\" }\nresource terraform_data "
                  "a {}\n"
                  "locals { d = data.terraform_remote_state.s.outputs }\noutput o { value = " +
                      value + " }")
        .ok;
  };
  for (const char* value : {"merge(local.d.m, [{}])", "concat(local.d.l, \"a\")",
                            "alltrue([local.d.b, false]) ? 1 : [][0]"})
    BOOST_TEST(!plans(value), value);
  for (const char* value : {"merge(local.d.m, {}, null)", "concat(local.d.l, [1])",
                            "merge(jsondecode(terraform_data.a.id), [{}])",
                            "alltrue([terraform_data.a.id == \"a\", false]) ? 1 : [][0]"})
    BOOST_TEST(plans(value), value);
}

BOOST_AUTO_TEST_CASE(instances_cannot_depend_on_an_override_for_the_apply) {
  const std::string test =
      "override_resource {\ntarget = terraform_data.a\nvalues = { id = \"x\" }\noverride_during = "
      "apply\n}";
  const std::string root =
      "resource terraform_data a {}\noutput id { value = terraform_data.a.id }\n";
  BOOST_TEST(has_diagnostic(
      tested(test, root + "resource terraform_data b { count = length(terraform_data.a.id) }"),
      "invalid-count-argument"));
  BOOST_TEST(
      says(creates(tested(test, root + "resource terraform_data b { input = terraform_data.a.id }"),
                   "terraform_data.b", with("input", "x"))
               .message(),
           {"override_during"}));
}

BOOST_AUTO_TEST_CASE(the_source_of_a_mock_provider_gets_a_warning_until_a_mock_file_is_added) {
  const std::string test = "mock_provider a { source = \"./mocks\" }";
  BOOST_TEST(says(tested(test).diagnostics.text(), {"warning", "is not read"}));
  const Mocks whole = mocks_in(test).add(*load("", {.name = "a.tfmock.hcl"}));
  BOOST_TEST(
      plan_of_files({{"main.tf", zones}}, {.schemas = tfpp_test::plan_schemas(), .mocks = whole})
          .diagnostics.empty());
}

BOOST_AUTO_TEST_CASE(a_version_that_drops_the_mark_of_an_output_only_gets_a_warning) {
  const auto plan = [](const char* version, const std::string& use, const std::string& test) {
    return plan_of_files({{"main.tf", "module m { source = \"./m\" }\n" + use},
                          {"m/main.tf", "output a {\nvalue = [\"hunter\"]\nsensitive = true\n}"}},
                         {.target = target(terraform, version), .mocks = mocks_in(test)});
  };
  const std::string keys = "resource terraform_data a { for_each = toset(module.m.a) }";
  const std::string output = "output o { value = module.m.a }";
  const std::string mock = "override_module {\ntarget = module.m\noutputs = { a = [] }\n}";
  for (const Plan& old : {plan("1.11", keys, ""), plan("1.11", output, mock)}) {
    BOOST_TEST(old.ok, old.diagnostics);
    BOOST_TEST(says(old.diagnostics.text(), {"warning", "may show"}));
    BOOST_TEST(old.json.json().find("[\\\"hunter") == std::string::npos);
  }
  BOOST_TEST(!plan("1.15", keys, "").ok);
}

BOOST_AUTO_TEST_CASE(an_ephemeral_value_cannot_generate_blocks) {
  const auto plan = [](const std::string& blocks) {
    return tested("",
                  "variable on {\ndefault = true\nephemeral = true\n}\n"
                  "resource a_vm v {\ndynamic disk {\nfor_each = var.on ? " +
                      blocks + " : []\ncontent { size = 1 }\n}\n}");
  };
  BOOST_TEST(has_diagnostic(plan("[1]"), "stored-ephemeral-value"));
  BOOST_TEST(!has_diagnostic(plan("[]"), "stored-ephemeral-value"));
}

BOOST_AUTO_TEST_CASE(a_run_that_only_plans_does_not_fail_on_the_mock_of_a_resource) {
  const auto plan = [](const std::string& command) {
    return tested(
        "override_resource {\ntarget = terraform_data.a\nvalues = { id = \"x\" }\n}\nrun r { "
        "command = " +
            command + " }",
        "resource terraform_data a {}\noutput n { value = tonumber(terraform_data.a.id) }");
  };
  BOOST_TEST(!plan("apply").ok);
  BOOST_TEST(plan("plan").ok);
  BOOST_TEST(says(plan("plan").diagnostics.text(), {"warning", "would fail an apply"}));
}

BOOST_AUTO_TEST_CASE(a_value_that_no_variable_takes_gets_a_warning) {
  const Plan plan = plan_of_files(
      {{"main.tf", "variable name { default = 1 }"}, {"terraform.tfvars", "nam = 2"}});
  BOOST_TEST(plan.ok);
  BOOST_TEST(says(plan.diagnostics.text(), {"warning", "Did you mean \"name\""}));
}

BOOST_AUTO_TEST_CASE(a_run_reads_the_variable_files_and_a_value_that_it_lacks_is_named) {
  const auto plan = [](const std::string& value) {
    return plan_of_files({{"main.tf", zones}, {"terraform.tfvars", "v = \"a\""}},
                         {.mocks = mocks_in("run r {\nvariables { v = " + value + " }\n}")});
  };
  BOOST_TEST(output_is(plan("\"${var.v}-x\""), "v", "a-x"));
  BOOST_TEST(says(plan("var.typo").diagnostics.text(), {"warning", "the test sets var.v"}));
}

BOOST_AUTO_TEST_CASE(a_bare_mock_provider_that_the_root_does_not_require_is_named) {
  const std::string call = "module m { source = \"./m\" }\n";
  BOOST_TEST(says(tested("mock_provider a {}", call).diagnostics.text(), {"real provider a"}));
  BOOST_TEST(tested("mock_provider a {}", call + "provider a {}").diagnostics.text() == "");
}

BOOST_AUTO_TEST_CASE(a_mocked_list_may_be_a_set_unless_a_schema_says_otherwise) {
  const std::string root =
      "data a_zones z {}\nresource terraform_data a { for_each = data.a_zones.z.names }";
  const std::string test = with_values("names = [\"a\"]");
  BOOST_TEST(!tested(test, root).ok);
  const Plan plan = plan_of_files({{"main.tf", root}}, {.mocks = mocks_in(test)});
  BOOST_TEST(plan.ok);
  BOOST_TEST(says(plan.diagnostics.text(), {"Invalid for_each", "OfflineOptions::schemas"}));
}

BOOST_AUTO_TEST_CASE(a_value_that_a_test_cannot_give_is_named) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"data_source_schemas": {"a_zones": {"version": 0,
      "block": {"attributes": {"one": {"computed": true, "type": ["object", {"a": "string"}]},
        "names": {"computed": true, "nested_type": {"nesting_mode": "map",
        "attributes": {"a": {"type": "string", "computed": true}}}}}}}}}}})");
  const Plan plan =
      plan_of_files({{"main.tf", zones}},
                    {.schemas = &schemas, .mocks = mocks_in(with_values("names = {k = {a = 1}}"))});
  BOOST_TEST(output_is(plan, "names", Object{}));
  BOOST_TEST(says(plan.diagnostics.text(), {"warning", "nested attribute names"}));
  const Plan without = plan_of_files(
      {{"main.tf", zones}}, {.schemas = &schemas, .mocks = mocks_in(with_values("one = null"))});
  BOOST_TEST(says(without.diagnostics.text(), {"refuses null for the object one"}));
}

BOOST_AUTO_TEST_CASE(a_test_file_with_errors_is_refused) {
  BOOST_CHECK_THROW(static_cast<void>(Mocks().add(
                        load("variable { v = 1 }", {.name = "a.tftest.hcl"}).partial())),
                    Error);
  BOOST_CHECK_EXCEPTION(static_cast<void>(Mocks().add(load_file("none.tftest.hcl").partial())),
                        Error,
                        [](const Error& error) { return says(error.what(), {"is missing"}); });
}

BOOST_AUTO_TEST_CASE(what_a_run_cannot_use_is_named) {
  BOOST_TEST(says(tested("run r {\nvariables { w = 1 }\n}").diagnostics.text(), {"var.w"}));
  BOOST_TEST(tested("variables { w = 1 }").diagnostics.text() == "");
  const Plan plan = plan_of_files({{"main.tf", "ephemeral a_key k {}"}},
                                  {.mocks = mocks_in("mock_provider a {}")});
  BOOST_TEST(says(plan.diagnostics.text(), {"Ephemeral resource of a mock provider"}));
}

BOOST_AUTO_TEST_CASE(a_mock_provider_supplies_no_defaults) {
  const std::string root = "resource a_vm v {}\noutput o { value = \"x${a_vm.v.size}\" }";
  BOOST_TEST(tested("", root).ok);
  BOOST_TEST(!tested("mock_provider a {}", root).ok);
}

BOOST_AUTO_TEST_CASE(a_guard_knows_the_built_in_type_beside_other_schemas) {
  const Plan plan = tested("", "resource terraform_data a { count = 0 }");
  BOOST_TEST(none(plan, creates("terraform_data")).message().find("no known type") ==
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(warn_of_providers_and_variables_that_terraform_refuses) {
  const auto said = [](const std::string& test) { return tested(test).diagnostics.text(); };
  const std::string mocked = "mock_provider a { alias = \"x\" }\n";
  BOOST_TEST(said(mocked + "run r { providers = { a = a.x } }") == "");
  BOOST_TEST(says(said(mocked + "run r { providers = { b = a.x } }"), {"another provider"}));
  BOOST_TEST(says(said("variables { unused = var.nope }"), {"refers to var.nope"}));
  BOOST_TEST(said("variables { unused = 1 }\nrun r {\nvariables { v = var.unused }\n}") == "");
}

BOOST_AUTO_TEST_CASE(leave_no_doubt_where_a_test_differs_from_a_plan) {
  const std::string made_up =
      "override_resource {\ntarget = terraform_data.a\noverride_during = plan\n}";
  const std::string object = "resource terraform_data a {}\n";
  BOOST_TEST(creates(tested(made_up, object), "terraform_data.a", with("id", known_after_apply()))
                 .undecided());
  const std::string checked =
      object +
      "check c {\nassert {\ncondition = terraform_data.a.id == \"x\"\nerror_message = \"m\"\n}\n}";
  BOOST_TEST(tested("run r {}", checked).diagnostics.empty());
  BOOST_TEST(says(tested("run r { command = plan }", checked).diagnostics.text(),
                  {"check.c is known only after"}));
  BOOST_TEST(says(tested(with_values("", "data.terraform_remote_state.n"),
                         "data terraform_remote_state n { backend = \"local\" }")
                      .diagnostics.text(),
                  {"no outputs"}));
  BOOST_TEST(
      says(tested("run r { providers = { a = a.none } }").diagnostics.text(), {"does not define"}));
}

BOOST_AUTO_TEST_CASE(a_variable_that_the_test_declares_has_its_default_and_type) {
  BOOST_TEST(output_is(tested("variable v { default = \"own\" }"), "v", "own"));
  BOOST_TEST(output_is(tested("variable v {\ntype = number\ndefault = \"1\"\n}"), "v", 1));
  BOOST_TEST(output_is(tested("variable v { default = \"${\"$\"}{a}\" }"), "v", literal("${a}")));
  const Plan passed = tested("variable w { default = \"w\" }\nvariables { v = var.w }");
  BOOST_TEST((output_is(passed, "v", "w") && passed.diagnostics.empty()), passed.diagnostics);
  BOOST_TEST(
      output_is(tested("variable v { default = 1 }\nrun r {\nvariables { v = 2 }\n}"), "v", 2));
  const Plan missing = tested("variable v { type = string }");
  BOOST_TEST((output_is(missing, "v", "default").undecided() && !missing.diagnostics.empty()));
  BOOST_TEST(
      says(tested("variable v {}\nvariables { v = 1 }").diagnostics.text(), {"both declares"}));
}

BOOST_AUTO_TEST_CASE(an_override_is_not_converted_to_the_type_of_an_output) {
  const auto plan = [](const std::string& type, const std::string& value, const std::string& use) {
    return plan_of_files(
        {{"main.tf", "module m { source = \"./m\" }\n" + use},
         {"m/main.tf", "output t {\ntype = " + type + "\nvalue = null\n}"}},
        {.mocks =
             mocks_in("override_module {\ntarget = module.m\noutputs = { t = " + value + " }\n}")});
  };
  BOOST_TEST(
      !plan("set(string)", "[\"a\"]", "resource terraform_data a { for_each = module.m.t }").ok);
  BOOST_TEST(output_is(plan("object({ id = string, arn = string })", "{ id = \"a\" }",
                            "output o { value = module.m.t.id }"),
                       "o", "a"));
  BOOST_TEST(
      output_is(plan("number", "\"1\"", "output o { value = module.m.t == 1 }"), "o", false));
}

BOOST_AUTO_TEST_CASE(an_overridden_terraform_data_has_a_null_output) {
  const Plan plan = tested(
      "override_resource {\ntarget = terraform_data.p\noverride_during = plan\n}",
      "resource terraform_data p { input = 1 }\noutput o { value = terraform_data.p.output }");
  BOOST_TEST(output_is(plan, "o", nullptr));
  BOOST_TEST(has_output(plan, "o", with("value", absent())));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_overrides_tests
