// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/preconditions.hpp"
#include "support/sanitized.hpp"
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

#ifndef _WIN32
#include <pthread.h>
#endif

namespace plan_verdicts_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;
using tfpp_test::says;

/// Returns the summary of the first error, or else of the first warning in parentheses.
std::string verdict_on(const std::string& text, const Mocks& mocks = {},
                       const Schemas* schemas = tfpp_test::plan_schemas()) {
  const Plan plan = plan_of(text, {.schemas = schemas, .mocks = mocks});
  for (const Diagnostic& one : plan.diagnostics)
    if (one.severity == Severity::error) return one.summary;
  return plan.diagnostics.empty() ? "" : '(' + plan.diagnostics[0].summary + ')';
}

BOOST_AUTO_TEST_SUITE(plan_verdicts)

BOOST_AUTO_TEST_CASE(a_mistake_in_dynamic_content_counts_once_it_is_generated) {
  const auto text = [](const std::string& disks, const std::string& mistake) {
    return "variable d { default = " + disks +
           " }\nresource a_vm v {\ndynamic disk {\nfor_each = var.d\ncontent { size = " + mistake +
           " }\n}\n}";
  };
  for (const std::string mistake :
       {"each.value", "count.index", "var.none", "local.none", "a_vm.none.id", "module.none.o",
        "[][0]", "none", "self.id", "path.none", "terraform.none", "template.x"}) {
    const Diagnostics found = check(load(text("[]", mistake), {.name = "main.tf"}));
    BOOST_TEST((!found.empty() && !found.has_errors()), mistake << found);
    BOOST_TEST(verdict_on(text("[]", mistake)) == "", mistake);
    BOOST_TEST(!plan_of(text("[1]", mistake)).ok, mistake);
  }
}

BOOST_AUTO_TEST_CASE(a_data_source_that_waits_for_a_new_resource_is_not_mocked) {
  const auto with = [](const std::string& argument) {
    return verdict_on(
        "resource a_vm v {}\nresource a_vm off { count = 0 }\nlocals { id = a_vm.v.id }\ndata "
        "a_zones z { " +
            argument + " }\nresource a_vm w { count = length(data.a_zones.z.names) }",
        Mocks().data("a_zones", {{"names", List{"a"}}}));
  };
  for (const char* waits :
       {"depends_on = [a_vm.v]", "state = a_vm.v.zone", "state = local.id",
        "\nlifecycle {\nprecondition {\ncondition = local.id != 1\nerror_message = \"m\"\n}\n}\n"})
    BOOST_TEST(with(waits) == "Invalid count argument", waits);
  BOOST_TEST(with("depends_on = [a_vm.off]") == "");
}

BOOST_AUTO_TEST_CASE(instances_cannot_depend_on_what_the_apply_decides) {
  const auto with = [](const std::string& argument) {
    return verdict_on("resource a_vm v { for_each = { a = 1 } }\ndata a_zones z { " + argument +
                      " }");
  };
  for (const std::string keys :
       {"{ for v in a_vm.v : v.id => v }", "toset(values(a_vm.v)[*].id)", "toset([timestamp()])"})
    BOOST_TEST(with("for_each = " + keys) == "Invalid for_each argument", keys);
  BOOST_TEST(with("count = a_vm.v[\"a\"].id != null ? 1 : 0") == "Invalid count argument");
  BOOST_TEST(with("for_each = { for k, v in a_vm.v : k => v.id }") == "");
  BOOST_TEST(with("for_each = { for v in a_vm.v : v.zone => v.id }") == "(Object is not planned)");
}

BOOST_AUTO_TEST_CASE(values_must_fit_the_schema) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_b": {"block": {
      "attributes": {"n": {"type": "number", "required": true}},
      "block_types": {"c": {"nesting_mode": "list", "min_items": 1, "max_items": 1, "block": {}}}}}}}}})");
  const auto with = [&](const std::string& values) {
    return verdict_on("variable v { default = " + values +
                          " }\nresource a_b b {\nn = var.v[0]\ndynamic c {\nfor_each = "
                          "range(var.v[1])\ncontent {}\n}\n}",
                      {}, &schemas);
  };
  BOOST_TEST(with("[1, 1]") == "");
  BOOST_TEST(with("[null, 1]") == "Missing Configuration for Required Attribute");
  BOOST_TEST(with("[1, 0]") == "Insufficient c blocks");
  BOOST_TEST(with("[1, 2]") == "Too many c blocks");
}

BOOST_AUTO_TEST_CASE(a_null_fails_an_ephemeral_resource_but_not_a_check_block) {
  const std::string body =
      R"({"a_b": {"block": {"attributes": {"n": {"type": "number", "required": true}}}}})";
  const Schemas schemas =
      *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"data_source_schemas": )" +
                     body + R"(, "ephemeral_resource_schemas": )" + body + "}}}");
  const auto with = [&](const std::string& block) {
    return verdict_on("variable v { default = null }\n" + block, {}, &schemas);
  };
  const auto checking = [&](const std::string& value) {
    return with("check c {\ndata a_b b { n = " + value +
                " }\nassert {\ncondition = data.a_b.b != null\nerror_message = \"m\"\n}\n}");
  };
  BOOST_TEST(with("ephemeral a_b b { n = var.v }") ==
             "Missing Configuration for Required Attribute");
  BOOST_TEST(checking("var.v") == "(Missing required argument)");
  BOOST_TEST(checking("null") == "Missing required argument");
}

BOOST_AUTO_TEST_CASE(a_set_with_unknown_elements_generates_its_blocks) {
  const auto with = [](const std::string& key) {
    return verdict_on(
        "resource terraform_data u {}\nvariable k { default = \"" + key +
        "\" }\nresource a_vm v {\ndynamic disk {\nfor_each = toset([{ id = terraform_data.u.id, n "
        "= { a = 1 } }, { id = \"x\", n = { a = 2 } }])\ncontent { size = disk.value.n[var.k] "
        "}\n}\n}");
  };
  BOOST_TEST(with("a") == "");
  BOOST_TEST(with("b") == "Invalid index");
}

BOOST_AUTO_TEST_CASE(a_sensitive_collection_marks_the_attributes_of_its_own_blocks) {
  const Plan plan = plan_of(
      "resource a_vm v {\ndynamic disk {\nfor_each = sensitive([1])\ncontent { size = 1 }\n}\n"
      "disk { size = 2 }\n}",
      {.schemas = tfpp_test::plan_schemas()});
  BOOST_TEST(plan.changes.at(0).after_sensitive["disk"].json() == R"([{"size":true},{}])");
}

BOOST_AUTO_TEST_CASE(a_mocked_id_does_not_hide_that_instances_need_it) {
  const Mocks mocks = Mocks().resource("terraform_data.p", {{"id", "x"}});
  const std::string start = "resource terraform_data p {}\nresource terraform_data t { ";
  for (const char* rest :
       {"for_each = toset([terraform_data.p.id]) }", "count = length(terraform_data.p.id) }"}) {
    const Plan plan = plan_of(start + rest, {.mocks = mocks});
    BOOST_TEST(plan.ok);
    BOOST_TEST(says(plan.diagnostics.text(), {"terraform_data.t are known only because a mock"}));
  }
  BOOST_TEST(verdict_on(start + "for_each = { a = terraform_data.p.id } }", mocks) == "");
}

BOOST_AUTO_TEST_CASE(the_id_of_built_in_data_is_never_null_in_a_whole_object) {
  BOOST_TEST(
      verdict_on("resource terraform_data a { for_each = { x = 1 } }\n"
                 "resource terraform_data b {\n"
                 "for_each = { for k, r in terraform_data.a : k => 1 if r.id != null }\n}") == "");
}

BOOST_AUTO_TEST_CASE(a_call_must_pass_a_configuration_that_exists) {
  const auto found_with = [](const std::string& alias) {
    return check(
        load("provider p { alias = \"europe\" }\nmodule m {\nsource = \"a/b/c\"\n"
             "providers = { p = p." +
                 alias + " }\n}",
             {.name = "main.tf"}));
  };
  BOOST_TEST(says(found_with("europa").text(), {"no configuration with the alias", "p.europe"}));
  BOOST_TEST(!found_with("europe").has_errors());
}

BOOST_AUTO_TEST_CASE(an_inherited_configuration_cannot_be_passed_on) {
  const auto is_planned = [](const std::string& root, const std::string& passed) {
    return plan_of_files({{"main.tf", root + "\nmodule m {\nsource = \"./m\"\n" + passed + "\n}"},
                          {"m/main.tf", "module n {\nsource = \"./n\"\nproviders = { p = p }\n}"},
                          {"m/n/main.tf", "locals {}"}})
        .ok;
  };
  BOOST_TEST(!is_planned("provider p {}", ""));
  BOOST_TEST(is_planned("provider p {}", "providers = { p = p }"));
  BOOST_TEST(!is_planned("", "providers = { p = p }"));
  BOOST_TEST(is_planned("terraform {\nrequired_providers { p = {} }\n}", "providers = { p = p }"));
}

BOOST_AUTO_TEST_CASE(a_sensitive_attribute_counts_only_in_an_instance_that_is_read) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_b": {"block": {
      "attributes": {"s": {"type": "string", "computed": true, "sensitive": true}}}}}}}})");
  const auto fails = [&](const std::string& count, const std::string& value) {
    const std::string text =
        "variable on { default = true }\nvariable off { default = false }\n"
        "resource terraform_data u {}\nresource a_b b { count = " +
        count + " }\noutput o { value = " + value + " }";
    const bool is_planned = plan_of(text, {.schemas = &schemas}).ok;
    const Diagnostics found = check(load(text, {.name = "main.tf"}), {.schemas = &schemas});
    BOOST_TEST((!is_planned || !found.has_errors()), found);
    BOOST_TEST((is_planned || !found.empty()), text);
    return !is_planned;
  };
  BOOST_TEST(fails("1", "a_b.b[0].s"));
  BOOST_TEST(fails("var.on ? 1 : 0", "var.on ? a_b.b[0].s : null"));
  BOOST_TEST(!fails("var.off ? 1 : 0", "var.off ? a_b.b[0].s : null"));
  BOOST_TEST(!fails("var.off ? 1 : 0", "try(a_b.b[0].s, null)"));
  BOOST_TEST(!fails("2", "a_b.b[length(terraform_data.u.id)].s"));
  const Diagnostics both = check(load(R"(
    variable n {}
    resource a_b maybe { count = var.n }
    resource a_b one {}
    output doubtful { value = try(a_b.maybe[0].s, null) }
    output also { value = var.n > 0 ? a_b.maybe[0].s : null }
    output certain { value = a_b.one.s })",
                                      {.name = "main.tf"}),
                                 {.schemas = &schemas});
  BOOST_TEST(both.has_errors());
  for (const Diagnostic& found : both)
    BOOST_TEST((found.severity == Severity::error) == found.detail.starts_with("output.certain"));
}

BOOST_AUTO_TEST_CASE(a_template_loop_with_an_unknown_piece_loses_its_marks) {
  const auto over = [](const std::string& piece) {
    return verdict_on(
        "resource terraform_data u {}\noutput o { value = \"%{ for x in [sensitive(1), " + piece +
        "] }${x}%{ endfor }\" }");
  };
  BOOST_TEST(over("2") == "Output refers to sensitive values");
  BOOST_TEST(over("terraform_data.u.id") == "");
}

BOOST_AUTO_TEST_CASE(a_provider_is_evaluated_if_it_is_used) {
  const std::string provider = "variable k { default = 1 }\nprovider p { x = [1][var.k] }\n";
  BOOST_TEST(verdict_on(provider) == "");
  BOOST_TEST(verdict_on(provider + "resource p_r r {}") == "Invalid index");
}

BOOST_AUTO_TEST_CASE(a_plan_reads_no_tests_and_no_replaced_values) {
  const Plan plan =
      plan_of_files({{"main.tf", "variable v {}\noutput o { value = var.v }"},
                     {"terraform.tfvars", "v = var.x"},
                     {"a.auto.tfvars", "v = 1"},
                     {"a.tftest.hcl",
                      "run r {\nassert {\ncondition = output.none\nerror_message = \"m\"\n}\n}"}});
  BOOST_TEST(output_is(plan, "o", 1));
}

BOOST_AUTO_TEST_CASE(a_sensitive_output_of_a_module_counts_as_the_target_counts_it) {
  for (const std::string value : {"1", "try(terraform_data.a, null)"}) {
    const tfpp_test::Files files{
        {"main.tf", "module m { source = \"./m\" }\noutput o { value = module.m.o }"},
        {"m/main.tf",
         "resource terraform_data a {}\noutput o {\nsensitive = true\nvalue = " + value + "\n}"}};
    BOOST_TEST(!plan_of_files(files).ok, value);
    const Plan older = plan_of_files(files, {.target = target(Product::terraform, "1.11")});
    BOOST_TEST((older.ok && !older.diagnostics.empty()), older);
  }
}

BOOST_AUTO_TEST_CASE(a_type_may_drop_an_ephemeral_member) {
  BOOST_TEST(plan_of_files({{"main.tf",
                             "variable e {\nephemeral = true\ndefault = 1\n}\nmodule m {\nsource = "
                             "\"./m\"\nv = { a = 1, e = var.e }\n}"},
                            {"m/main.tf", "variable v { type = object({ a = number }) }"}})
                 .ok);
}

BOOST_AUTO_TEST_CASE(a_costly_value_hides_no_other_error) {
  const Diagnostics found = check(load(R"(
    locals { pairs = [for a in range(700) : [for b in range(700) : b if a == b]] }
    output y { value = "a" + 1 })",
                                       {.name = "main.tf"}));
  BOOST_TEST(says(found.text(), {"Invalid operand", "evaluation-limit"}));
}

#ifndef _WIN32
BOOST_AUTO_TEST_CASE(deep_chains_of_deep_values_fit_a_small_stack) {
  std::string text = "resource terraform_data r { input = local.l30 }\nlocals {\nl0 = {}\n";
  for (std::size_t i = 0; i < 30; ++i) {
    text += 'l' + std::to_string(i + 1) + " = ";
    for (std::size_t level = 0; level < 4 * i; ++level) text += "try(";
    text.append("local.l").append(std::to_string(i)).append(4 * i, ')') += '\n';
  }
  text += '}';
  const auto plan = [](void* shared) -> void* {
    std::string& own = *static_cast<std::string*>(shared);
    own = creates(plan_of(own), "terraform_data.r", with("input", Object{})).passed() ? "known"
                                                                                      : "not known";
    return nullptr;
  };
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, tfpp_test::sanitized * 512 * 1024);
  pthread_t thread{};
  BOOST_TEST_REQUIRE(pthread_create(&thread, &attributes, plan, &text) == 0);
  pthread_join(thread, nullptr);
  pthread_attr_destroy(&attributes);
  BOOST_TEST(text == "known");
}

BOOST_AUTO_TEST_CASE(files_are_found_from_the_working_directory) {
  const auto value_of = [](const std::string& expression) {
    return plan_of_files({{"main.tf", "output o { value = " + expression + " }"},
                          {"data/app.yaml", "a"},
                          {"large", std::string(std::size_t{2} << 20U, 'a')}});
  };
  for (const char* call :
       {R"(one(fileset(path.module, "**/*.yaml")))", R"(one(fileset(path.cwd, "*/app.yaml")))"})
    BOOST_TEST(output_is(value_of(call), "o", "data/app.yaml"));
  BOOST_TEST(output_is(value_of(R"(file(abspath("data/app.yaml")))"), "o", "a"));
  BOOST_TEST(output_is(value_of(R"(length(fileset(".", "**/*.json")))"), "o", 0).undecided());
  BOOST_TEST(
      says(output_is(value_of(R"(file("large"))"), "o", "").message(), {"\"large\"", "1 MiB"}));
}

BOOST_AUTO_TEST_CASE(a_link_is_resolved_before_the_source_of_a_module) {
  const tfpp_test::ScratchDirectory folder;
  const auto passing_on = [](const std::string& source) {
    return "module m { source = \"" + source + "\" }\noutput o { value = module.m.o }";
  };
  folder.write({{"env/main.tf", passing_on("./app")},
                {"lib/app/main.tf", passing_on("../net")},
                {"lib/net/main.tf", "output o { value = path.module }"},
                {"env/net/main.tf", "output o { value = 0 }"}});
  std::filesystem::create_directory_symlink("../lib/app", folder.path() / "env/app");
  BOOST_TEST(output_is(plan_offline(load_directory(folder.path() / "env")), "o", "../lib/net"));
}
#endif

BOOST_AUTO_TEST_CASE(a_document_finds_modules_and_files_in_its_directory) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(
      {{".terraform/modules/modules.json",
        R"({"Modules": [{"Key": "m", "Source": "example.com/a/b/c", "Version": "1.0.0", "Dir": ".terraform/modules/m"}]})"},
       {".terraform/modules/m/main.tf",
        "variable v {}\nresource terraform_data a { input = var.v }"},
       {"main.tf.json", "an earlier version"},
       {"word.txt", "yes"}});
  const auto plan = [&](const char* name) {
    const Document doc =
        Document().add(Module("m").source("example.com/a/b/c").set(name, fn::file("word.txt")));
    return plan_offline(doc, {.directory = folder.path().string()});
  };
  BOOST_TEST(creates(plan("v"), "module.m.terraform_data.a", with("input", "yes")));
  BOOST_TEST(has_diagnostic(plan("w"), "unknown-module-argument"));
}

BOOST_AUTO_TEST_CASE(a_directory_gives_its_automatic_variable_files) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a/terraform.tfvars", "port = 22\nname = \"x\"\nother = 1"},
                {"a/b.auto.tfvars.json", R"({"name": "late"})"},
                {"a/prod.tfvars", "port = 23"}});
  const Document doc = Document().add(
      Variable("port").default_(443), Variable("name").default_("a"),
      Resource("terraform_data", "a").set("input", tmpl("{}:{}", var("name"), var("port"))));
  const std::string directory = (folder.path() / "a").string();
  const Plan plan = plan_offline(doc, {.directory = directory});
  BOOST_TEST(creates(plan, "terraform_data.a", with("input", "late:22")));
  BOOST_TEST(plan.diagnostics.text() == "");
  BOOST_TEST(creates(plan_offline(doc, {.variables = {{"port", 1}}, .directory = directory}),
                     "terraform_data.a", with("input", "late:1")));
  BOOST_TEST(creates(plan_offline(Root("a").add(doc), {.directory = folder.path().string()}),
                     "terraform_data.a", with("input", "late:22")));
}

BOOST_AUTO_TEST_CASE(fileset_names_a_broken_link, *tfpp_test::needs_posix("symbolic links")) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"main.tf", "output o { value = fileset(\"d\", \"*\") }"}, {"d/a", ""}});
  std::filesystem::create_symlink("none", folder.path() / "d/gone");
  const std::string text = plan_offline(load_directory(folder.path())).diagnostics.text();
  BOOST_TEST(text.find("\"d/gone\"") != std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(a_broken_test_file_neither_fails_a_plan_nor_hides_an_error) {
  const auto with = [](const std::string& module) {
    return plan_of_files({{"main.tf", module}, {"a.tftest.hcl", "run {"}}).ok;
  };
  BOOST_TEST(with("resource terraform_data a {}"));
  BOOST_TEST(!with("resource terraform_data a { none = 1 }"));
  BOOST_TEST(!with("resource terraform_data a { depends_on = [terraform_data.none] }"));
}

BOOST_AUTO_TEST_CASE(a_new_id_is_unknown_through_any_function) {
  for (const std::string key : {R"(format("%s", a_vm.v.id))", R"(coalesce(a_vm.v.id, "x"))"})
    BOOST_TEST(verdict_on("resource a_vm v {}\nresource a_vm w { for_each = toset([" + key +
                          "]) }") == "Invalid for_each argument");
}

BOOST_AUTO_TEST_CASE(a_required_argument_is_not_null_even_without_instances) {
  const auto with = [](const std::string& backend) {
    return plan_of(
               "variable v { default = null }\nlocals { l = null }\n"
               "data terraform_remote_state s {\ncount = 0\nbackend = " +
               backend + "\n}")
        .ok;
  };
  BOOST_TEST(!with("local.l"));
  BOOST_TEST(with("var.v"));
}

BOOST_AUTO_TEST_CASE(an_import_without_elements_needs_a_resource_but_no_id) {
  const auto with = [](const std::string& arguments) {
    return plan_of("resource terraform_data a {}\nimport {\nfor_each = []\n" + arguments + "\n}")
        .ok;
  };
  BOOST_TEST(with("to = terraform_data.a\nid = var.none"));
  BOOST_TEST(!with("to = terraform_data.none[each.key]\nid = \"i\""));
}

BOOST_AUTO_TEST_CASE(opentofu_refuses_missing_triggers_and_more_imports) {
  const auto with = [](const std::string& text) {
    return plan_of("resource terraform_data a { count = 1 }\n" + text,
                   {.target = target(opentofu, "1.11")})
        .ok;
  };
  const std::string trigger = "resource terraform_data b {\nlifecycle { replace_triggered_by = [";
  BOOST_TEST(with(trigger + "terraform_data.a[0]] }\n}"));
  BOOST_TEST(!with(trigger + "terraform_data.a[1]] }\n}"));
  const std::string import = "import {\nto = terraform_data.a[0]\n";
  BOOST_TEST(with(import + "id = \"i\"\n}"));
  BOOST_TEST(!with(import + "id = sensitive(\"i\")\n}"));
  BOOST_TEST(!with(import + "for_each = [\"i\", \"j\"]\nid = each.value\n}"));
}

BOOST_AUTO_TEST_CASE(a_file_that_depends_on_the_machine_gets_a_warning) {
  const Plan plan = plan_of_files({{"main.tf", R"(locals { l = file("~/none") })"}});
  BOOST_TEST(says(plan.diagnostics.text(), {"warning: Value is not computed"}));
}

BOOST_AUTO_TEST_CASE(a_module_waits_for_all_that_its_dependencies_depend_on) {
  const auto with = [](const std::string& count) {
    return plan_of_files(
               {{"main.tf", "resource a_vm v { size = 0 }\nresource a_vm off { count = " + count +
                                " }\nmodule m {\nsource = \"./m\"\ndepends_on = [a_vm.off]\n}"},
                {"m/main.tf",
                 "data a_zones z {}\nresource a_vm w { count = length(data.a_zones.z.names) }"}},
               {.schemas = tfpp_test::plan_schemas(),
                .mocks = Mocks().data("a_zones", {{"names", List{"a"}}})})
        .ok;
  };
  BOOST_TEST(with("0"));
  BOOST_TEST(!with("a_vm.v.size"));
}

BOOST_AUTO_TEST_CASE(a_cycle_of_moves_counts_even_next_to_a_dormant_mistake) {
  const auto moved = [](const std::string& from, const std::string& to) {
    return "moved {\nfrom = t_a." + from + "\nto = t_a." + to + "\n}\n";
  };
  const auto with = [](const std::string& moves) {
    return plan_of_files(
               {{"main.tf", "module m {\nsource = \"./m\"\ncount = 0\n}"}, {"m/main.tf", moves}})
        .ok;
  };
  BOOST_TEST(with(moved("a", "b") + moved("c", "b")));
  BOOST_TEST(!with(moved("a", "b") + moved("b", "c") + moved("c", "b")));
}

BOOST_AUTO_TEST_CASE(check_finds_an_import_into_an_instance_that_never_exists) {
  const auto has_error = [](const std::string& count, const std::string& import) {
    return check(load("variable n { default = 1 }\nresource terraform_data a { count = " + count +
                          " }\nimport {\nid = \"i\"\n" + import + "\n}",
                      {.name = "main.tf"}))
        .has_errors();
  };
  BOOST_TEST(!has_error("1", "to = terraform_data.a[0]"));
  BOOST_TEST(has_error("1", "to = terraform_data.a[1]"));
  BOOST_TEST(has_error("1", "for_each = [1, 2]\nto = terraform_data.a[each.key]"));
  BOOST_TEST(!has_error("var.n", "to = terraform_data.a[1]"));
}

BOOST_AUTO_TEST_CASE(an_expression_that_is_too_large_hides_no_other_error) {
  const Plan plan = plan_of(R"(variable l { default = [] }
    variable n { default = 1000 }
    locals {
      big = setproduct(range(var.n), range(var.n), range(var.n))
      wrong = var.l[0]
    })");
  BOOST_TEST(says(plan.diagnostics.text(), {"too large", "Invalid index"}));
}

BOOST_AUTO_TEST_CASE(an_ephemeral_count_needs_opentofu) {
  const std::string text =
      "variable n {\ndefault = 1\nephemeral = true\n}\n"
      "resource terraform_data a { count = var.n }";
  BOOST_TEST(verdict_on(text) == "(Invalid count argument)");
  BOOST_TEST(plan_of(text).changes.size() == 1U);
  BOOST_TEST(!plan_of(text, {.target = target(terraform, "1.11")}).ok);
  BOOST_TEST(plan_of(text, {.target = target(opentofu, "1.11")}).diagnostics.empty());
}

BOOST_AUTO_TEST_CASE(timeouts_that_nobody_set_are_null) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_vm": {"block": {
      "attributes": {"id": {"type": "string", "optional": true, "computed": true}},
      "block_types": {"timeouts": {"nesting_mode": "single", "block": {"attributes": {
        "create": {"type": "string", "optional": true}}}}}}}}}}})");
  BOOST_TEST(verdict_on("resource a_vm v {}\noutput o { value = a_vm.v.timeouts.create }", {},
                        &schemas) == "Attempt to get attribute from null value");
}

BOOST_AUTO_TEST_CASE(a_module_with_its_own_provider_may_depend_on_nothing) {
  BOOST_TEST(plan_of_files({{"main.tf", "module m {\nsource = \"./m\"\ndepends_on = []\n}"},
                            {"m/main.tf", "provider a { region = \"x\" }"}})
                 .ok);
}

BOOST_AUTO_TEST_CASE(an_override_file_may_compute_a_default) {
  const Plan plan =
      plan_of_files({{"main.tf", "variable v { default = 1 }\noutput o { value = var.v }"},
                     {"override.tf", "variable v { default = 1 / 4 }"}});
  BOOST_TEST(output_is(plan, "o", 0.25));
}

BOOST_AUTO_TEST_CASE(no_mocked_attribute_hides_that_instances_may_need_the_apply) {
  const Mocks mocks = Mocks().resource("a_vm.p", {{"zone", "x"}});
  for (const std::string block : {"resource a_vm t", "data a_zones t"}) {
    const std::string start = "resource a_vm p {}\n" + block;
    BOOST_TEST(verdict_on(start + " { for_each = toset([a_vm.p.zone]) }", mocks) ==
               "(Invalid mock)");
    BOOST_TEST(verdict_on(start + " { for_each = { a = a_vm.p.zone } }", mocks) == "");
  }
}

BOOST_AUTO_TEST_CASE(a_read_that_waits_for_an_argument_says_so) {
  const Plan plan = plan_of(
      "data a_zones z { state = timestamp() }\n"
      "resource a_vm v { count = length(data.a_zones.z.names) }",
      {.schemas = tfpp_test::plan_schemas()});
  BOOST_TEST(says(plan.diagnostics.text(), {"because an argument is unknown until then"}));
}

BOOST_AUTO_TEST_CASE(the_inputs_of_a_mocked_module_are_checked) {
  const auto with = [](const std::string& size) {
    return plan_of_files(
        {{"main.tf",
          "variable s { default = " + size + " }\nmodule m {\nsource = \"./m\"\nsize = var.s\n}"},
         {"m/main.tf",
          "variable size {\ntype = number\nnullable = false\n"
          "validation {\ncondition = var.size < 5\nerror_message = \"big\"\n}\n}"}},
        {.mocks = Mocks().module("module.m", {})});
  };
  BOOST_TEST(with("1").ok);
  for (const char* wrong : {"9", "\"x\"", "null"})
    BOOST_TEST(says(with(wrong).diagnostics.text(), {"main.tf:4", "error"}), wrong);
}

BOOST_AUTO_TEST_CASE(the_mock_of_an_output_needs_the_shape_that_the_module_gives_it) {
  const auto fits = [](const std::string& real, const Value& mock) {
    return plan_of_files({{"main.tf", "module m { source = \"./m\" }"},
                          {"m/main.tf",
                           "variable v { default = 1 }\n"
                           "resource terraform_data r { count = var.v }\n"
                           "output o { value = " +
                               real + " }"}},
                         {.mocks = Mocks().module("module.m", {{"o", mock}})})
        .ok;
  };
  BOOST_TEST(fits("terraform_data.r[*].id", List{"a", "b"}));
  BOOST_TEST(!fits("terraform_data.r[*].id", "a"));
  BOOST_TEST(!fits("terraform_data.r[0].id", List{"a"}));
  BOOST_TEST(fits("terraform_data.r[0].id", nullptr));
  BOOST_TEST(fits("{ a = [1], b = 2 }", Object{{"b", "3"}}));
  BOOST_TEST(!fits("{ a = [1], b = 2 }", Object{{"b", "x"}}));
  BOOST_TEST(!fits("{ a = [1], b = 2 }", Object{{"c", 3}}));
  BOOST_TEST(!fits("{ a = [1], b = 2 }", Object{{"a", "x"}}));
  BOOST_TEST(fits("[{ a = 1 }, { a = 2 }]", List{Object{{"a", 3}}}));
  BOOST_TEST(!fits("[{ a = 1 }, { a = 2 }]", List{"a"}));
  BOOST_TEST(fits("[1, [2]]", List{3, List{4}}));
  BOOST_TEST(fits("var.v", List{"a"}));
  BOOST_TEST(fits("[for r in terraform_data.r : r.id]", List{"a"}));
  BOOST_TEST(!fits("[for r in terraform_data.r : r.id]", Object{{"a", 1}}));
  BOOST_TEST(!fits("{ for i, r in terraform_data.r : i => r.id }", List{"a"}));
}

BOOST_AUTO_TEST_CASE(a_mocked_module_does_not_hide_that_instances_wait_for_its_resources) {
  const auto said_of = [](const std::string& rest) {
    const Plan plan = plan_of_files(
        {{"main.tf", "module net { source = \"./net\" }\n" + rest},
         {"net/main.tf",
          "resource a_vm s { count = 1 }\n"
          "data a_zones own {}\noutput ids { value = a_vm.s[*].id }\n"
          "output zones { value = data.a_zones.own.names }"}},
        {.schemas = tfpp_test::plan_schemas(),
         .mocks = Mocks()
                      .module("module.net", {{"ids", List{"a"}}, {"zones", List{"a"}}})
                      .data("*a_zones.z", {{"names", List{"a"}}})});
    BOOST_TEST(plan.ok, plan.diagnostics);
    return plan.diagnostics.text();
  };
  const std::string reader = "data a_zones z {}\nresource a_vm t { ";
  BOOST_TEST(
      says(said_of(reader + "for_each = toset(module.net.ids) }"), {"a_vm.t are known only"}));
  BOOST_TEST(says(said_of("data a_zones z { depends_on = [module.net] }\n"
                          "resource a_vm t { count = length(data.a_zones.z.names) }"),
                  {"a_vm.t are known only"}));
  BOOST_TEST(said_of(reader + "count = length(module.net.ids) }") == "");
  BOOST_TEST(said_of(reader + "for_each = toset(module.net.zones) }") == "");
}

BOOST_AUTO_TEST_CASE(an_attribute_keeps_its_own_cause_in_a_loop) {
  const auto said_of = [](const std::string& attribute) {
    return plan_of(
               "resource a_new net {}\nresource a_vm s {\ncount = 1\nsize = a_new.net.id\n}\n"
               "locals { all = [for s in a_vm.s : s." +
                   attribute +
                   "] }\n"
                   "resource a_vm t { for_each = toset(local.all) }",
               {.schemas = tfpp_test::plan_schemas()})
        .diagnostics.text();
  };
  BOOST_TEST(says(said_of("id"), {"error", "a_vm.s.id comes from the provider"}));
  BOOST_TEST(says(said_of("zone"), {"warning", "part of a_vm.s comes from the provider"}));
  for (const char* attribute : {"id", "zone"})
    BOOST_TEST(said_of(attribute).find("a_new.net.id comes") == std::string::npos, attribute);
  BOOST_TEST(says(said_of("size"), {"a_new.net.id comes"}));
}

BOOST_AUTO_TEST_CASE(an_output_stays_sensitive_if_the_mock_of_its_module_lacks_it) {
  const Plan plan = plan_of_files(
      {{"main.tf", "module m { source = \"./m\" }\noutput o { value = module.m.key }"},
       {"m/main.tf", "output key {\nvalue = 1\nsensitive = true\n}"}},
      {.mocks = Mocks().module("module.m", {})});
  BOOST_TEST(says(plan.diagnostics.text(), {"Output refers to sensitive values"}));
}

BOOST_AUTO_TEST_CASE(a_data_source_without_a_schema_is_not_passed_in_silence) {
  const std::string text = "data a_zones z {}\noutput o { value = data.a_zones.z.nope }";
  BOOST_TEST(verdict_on(text, {}, nullptr) == "(Unknown resource type)");
  BOOST_TEST(verdict_on(text) == "Unsupported attribute");
}

BOOST_AUTO_TEST_CASE(the_defaults_of_a_reader_complete_mocked_outputs) {
  const Plan plan = plan_of(
      "data terraform_remote_state s {\nbackend = \"local\"\ndefaults = { a = 1, b = 1 }\n}\n"
      "output o { value = data.terraform_remote_state.s.outputs }",
      {.mocks = Mocks().data("terraform_remote_state", {{"outputs", Object{{"b", 2}}}})});
  BOOST_TEST(output_is(plan, "o", Object{{"a", 1}, {"b", 2}}));
}

BOOST_AUTO_TEST_CASE(a_list_mocks_an_output_that_is_a_set) {
  const Plan plan = plan_of_files(
      {{"main.tf",
        "module m { source = \"./m\" }\nresource terraform_data t { for_each = module.m.names }"},
       {"m/main.tf", "output names { value = toset([\"a\"]) }"}},
      {.mocks = Mocks().module("module.m", {{"names", List{"x"}}})});
  BOOST_TEST(creates(plan, "terraform_data.t[\"x\"]"));
}

BOOST_AUTO_TEST_CASE(a_splat_makes_a_read_wait_for_the_whole_module) {
  const auto plans = [](const std::string& value) {
    return plan_of_files(
               {{"main.tf",
                 "module m {\nsource = \"./m\"\ncount = 1\n}\nresource a_vm off { count = 0 * " +
                     value + " }\nmodule n {\nsource = \"./n\"\ndepends_on = [a_vm.off]\n}"},
                {"m/main.tf", "resource a_vm v {}\noutput o { value = 1 }"},
                {"n/main.tf",
                 "data a_zones z {}\nresource a_vm t { count = length(data.a_zones.z.names) }"}},
               {.schemas = tfpp_test::plan_schemas(),
                .mocks = Mocks().data("a_zones", {{"names", List{"a"}}})})
        .ok;
  };
  BOOST_TEST(plans("module.m[0].o"));
  BOOST_TEST(!plans("one(module.m[*].o)"));
  BOOST_TEST(!plans("module.m[1 - 1].o"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_verdicts_tests
