// SPDX-License-Identifier: BSL-1.0
// Guards that are meant to stop what the subject has, and have an ordinary mistake.
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>

namespace testing_guard_slips_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Loaded native(const std::string& text) { return load(text, {.name = "main.tf"}); }

bool warns(const Verdict& verdict, const std::string& advice) {
  return verdict.passed() && says(verdict.message(), {"warning:", advice});
}

const Plan& real_plan() {
  static const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "t_db.gone[\"prod\"]", "type": "t_db", "change": {"actions": ["delete"], "before": {}}},
    {"address": "t_db.one", "type": "t_db", "change": {"actions": ["delete"], "before": {}}},
    {"address": "module.m[\"a\"].t_disk.main", "module_address": "module.m[\"a\"]", "type": "t_disk",
     "change": {"actions": ["delete"], "before": {}}},
    {"address": "t_key.new", "type": "t_key",
     "change": {"actions": ["create"], "after": {"value_wo": null}}},
    {"address": "t_key.old", "type": "t_key",
     "change": {"actions": ["update"], "before": {"public": false}, "after": {"public": true}}}],
    "output_changes": {"password": {"actions": ["create"], "after": "x", "after_sensitive": false}}})");
  return plan;
}

BOOST_AUTO_TEST_SUITE(guard_slips)

BOOST_AUTO_TEST_CASE(a_regex_can_ask_for_lines) {
  const Document doc =
      Document().add(Resource("t_vm", "a").set("script", "sh\nexport KEY\ndone\n"));
  const auto guard = [&](const char* pattern) {
    return none(doc, resources(), with("script", regex(pattern)));
  };
  for (const char* found : {"(?m)^export", "(?m)KEY$", "(?m:^done)", "sh.*KEY"})
    BOOST_TEST((!guard(found) && !guard(found).undecided()), found);
  BOOST_TEST(guard("done$").undecided());
}

BOOST_AUTO_TEST_CASE(a_star_in_front_excuses_no_key_and_no_name) {
  for (const char* pattern :
       {"*t_db.gone[prod]", "*.gone[prod]", "*t_db.gone[0]", "*t_db.one[0]", "*module.m[0].*",
        "t_db.gone[\"Prod\"]", "*t_disk.mian", "*.t_db.one", "*.t_db.*", "module.M.*"})
    BOOST_TEST(none(real_plan(), destroys(pattern)).undecided(), pattern);
  for (const char* pattern : {"*t_db.gone[\"dev\"]", "t_disk.*mian", "module.*.t_db.one"})
    BOOST_TEST(none(real_plan(), destroys(pattern)), pattern);
}

BOOST_AUTO_TEST_CASE(a_doubted_name_after_a_starred_type_points_to_the_manual) {
  const std::string message = none(real_plan(), destroys("*t_disk.mian")).message();
  BOOST_TEST(message.find("Confirm a spelling") != std::string::npos, message);
  BOOST_TEST(none(real_plan(), destroys("*t_disk.*mian")));
}

BOOST_AUTO_TEST_CASE(a_plan_does_not_show_whether_these_are_set) {
  BOOST_TEST(all(real_plan(), planned_outputs(), with("sensitive")).undecided());
  BOOST_TEST(none(real_plan(), planned_outputs(), without("sensitive")).undecided());
  BOOST_TEST(all(real_plan(), planned_outputs(), with("sensitive", false)));
  BOOST_TEST(none(real_plan(), creates("t_key"), with("value_wo")).undecided());
  BOOST_TEST(none(real_plan(), creates("t_key"), with("value_wo", "x")).undecided());
  const Plan offline = plan_offline(*native("resource t_key k { value_wo = 1 }"));
  BOOST_TEST(none(offline, creates("t_key"), with("value_wo")).undecided());
}

BOOST_AUTO_TEST_CASE(the_data_source_of_a_check_is_selected) {
  const Loaded doc = native(R"(check "up" {
      data "http" "site" { insecure = true }
      assert {
        condition     = data.http.site.status_code == 200
        error_message = "Down."
      }
    })");
  BOOST_TEST(has_data_source(doc, "http.site", with("insecure", true)));
  BOOST_TEST(count_is(doc, data_sources(), 1));
}

BOOST_AUTO_TEST_CASE(a_selector_or_path_of_another_kind_cannot_tell) {
  const Loaded doc = native("resource t_db prod_db {}\nlocals { tags = { Env = \"prod\" } }");
  BOOST_TEST(none(doc, resources("prod_*"), with("public", true)).undecided());
  BOOST_TEST(none(real_plan(), destroys("gone*")).undecided());
  BOOST_TEST(none(doc, blocks("t_db")).undecided());
  BOOST_TEST(none(doc, providers("hashicorp/t")).undecided());
  for (const char* path : {"value.Env", "tags.Env"})
    BOOST_TEST(none(doc, locals("tags"), with(path, "prod")).undecided(), path);
  BOOST_TEST(none(doc, resources(), with("lifecycle", superset({{"prevent_destroy", false}})))
                 .undecided());
}

BOOST_AUTO_TEST_CASE(a_directory_without_files_is_not_clean) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"prod/main.tf", "output o { value = var.none }"}});
  BOOST_TEST(checks_clean(folder.path()).undecided());
}

BOOST_AUTO_TEST_CASE(the_schemas_of_a_file_check_and_plan_its_root) {
  const Document file =
      conform(Document().add(Resource("a_vm", "v").set("sise", 1)), *tfpp_test::plan_schemas());
  const Root root = Root("r").file("main.tf.json", file);
  BOOST_TEST(has_diagnostic(root, "unsupported-argument"));
  BOOST_TEST(has_diagnostic(Project().add(root), "unsupported-argument"));
  BOOST_TEST(!plan_offline(root).ok);
  BOOST_TEST(!plan_offline(Project().add(root)).at("r").ok);
}

BOOST_AUTO_TEST_CASE(a_message_hides_what_a_schema_calls_sensitive) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/t": {"resource_schemas": {"t_db": {"block": {
      "attributes": {"password": {"type": "string", "optional": true, "sensitive": true}},
      "block_types": {"user": {"nesting_mode": "list", "block": {"attributes": {
        "key": {"type": "string", "optional": true, "sensitive": true}}}}}}}}}}})");
  const Loaded doc =
      load("resource t_db a {\npassword = \"hunter2\"\nuser { key = \"hunter2\" }\n}",
           {.name = "main.tf", .schemas = &schemas});
  for (const Expectation& wrong : {with("password", "x"), without("password"), without("user")}) {
    const Verdict verdict = all(doc, resources(), wrong);
    BOOST_TEST(says(verdict.message(), {"(sensitive)"}), verdict);
    BOOST_TEST(verdict.message().find("hunter2") == std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(a_combination_that_has_one_answer_for_all_values_cannot_tell) {
  const Loaded doc = native("resource t_db a { days = 3 }");
  const auto guard = [&](const auto&... expected) { return none(doc, resources(), expected...); };
  BOOST_TEST(guard(with("days", 22), with("days", 3389)).undecided());
  BOOST_TEST(guard(with("days", less_than(8)), with("days", greater_than(100))).undecided());
  BOOST_TEST(guard(with("days", 3), without("days")).undecided());
  BOOST_TEST(guard(with("days", all_of(less_than(8), at_least(8)))).undecided());
  for (const Matcher& always : {one_of(not_(3), not_(4)), one_of(at_least(8), at_most(100))})
    BOOST_TEST(says(all(doc, resources(), with("days", always)).message(), {"all_of?"}));
  BOOST_TEST(guard(with("days", greater_than(4)), with("days", less_than(5))));
  BOOST_TEST(guard(with("days", all_of(at_least(8), at_most(8)))));
  BOOST_TEST(all(doc, resources(), with("days", one_of(at_most(4), at_least(5)))));
}

BOOST_AUTO_TEST_CASE(a_key_is_no_pattern_and_a_document_has_no_derived_map) {
  const Loaded doc = native("resource t_db a { tags = { Name = \"a\", Env = \"prod\" } }");
  for (const char* path : {"tags[\"*\"]", "tags[\"E*\"]", "tags_all.Env"}) {
    BOOST_TEST(none(doc, resources(), with(path, "prod")).undecided(), path);
  }
  BOOST_TEST(all(doc, resources(), without("tags_all.Env")).undecided());
  BOOST_TEST(none(doc, resources(), with("tags[\"X*\"]", "prod")));
}

BOOST_AUTO_TEST_CASE(the_name_of_a_block_without_a_type_is_checked_too) {
  const Loaded doc = native("provider t { alias = \"west\" }\noutput db_password { value = 1 }");
  BOOST_TEST(says(none(doc, providers("west")).message(), {"alias", "t.west"}));
  BOOST_TEST(none(doc, providers("t.wset"), with("region", "x")).undecided());
  BOOST_TEST(none(doc, outputs("db_pasword"), without("sensitive")).undecided());
  BOOST_TEST(none(doc, outputs("*db_pasword"), without("sensitive")));
  BOOST_TEST(none(doc, outputs("password")));
  BOOST_TEST(none(doc, providers("east")));
}

BOOST_AUTO_TEST_CASE(a_path_or_name_that_cannot_exist_cannot_tell) {
  const Loaded doc = native(R"(resource t_vm a {
      policy = jsonencode({ Statement = [{ Resource = "*" }] })
    })");
  const auto guard = [&](const Expectation& one) { return none(doc, resources(), one); };
  BOOST_TEST(guard(with("provisioner[\"local-exec\"].cmd", "x")).undecided());
  BOOST_TEST(none(doc, resources("t_vm.")).undecided());
  BOOST_TEST(
      guard(with("policy", json_text(superset({{"Statement[0].Resource", "*"}})))).undecided());
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_over_an_unknown_collection_may_generate_nothing) {
  const Loaded doc = native(R"(variable sizes {}
    resource a_vm v {
      dynamic disk {
        for_each = var.sizes
        content { size = disk.value }
      }
    })");
  for (const Schemas* schemas : {tfpp_test::plan_schemas(), static_cast<const Schemas*>(nullptr)}) {
    const Plan plan = plan_offline(*doc, {.schemas = schemas});
    BOOST_TEST_REQUIRE(plan.ok, plan.diagnostics);
    BOOST_TEST(all(plan, creates("a_vm"), with("disk")).undecided());
  }
}

BOOST_AUTO_TEST_CASE(the_variables_of_a_local_module_check_a_guard_on_its_calls) {
  LocalModule module("modules/db");
  module.add(Variable("public").default_(false));
  Root root("prod");
  root.add(root.call("db", module));
  const Project project = Project().add(std::as_const(root), std::as_const(module));
  BOOST_TEST(!warns(none(project, modules(), with("public", true)), "variable"));
  BOOST_TEST(none(project, modules(), with("public", true), with("version")));
  for (const char* slip : {"publc", "sorce"}) {
    const Verdict verdict = none(project, modules(), with(slip, true));
    BOOST_TEST(verdict.undecided(), verdict);
    BOOST_TEST(says(verdict.message(), {"did you mean"}));
  }
  BOOST_TEST(has_module(project, "db", without("publc")).undecided());
  BOOST_TEST(warns(none(project, modules(), with("password")), "no selected module has"));
  BOOST_TEST(warns(all(project, modules(), without("publics")), "did you mean public?"));
  const tfpp_test::ScratchDirectory folder;
  project.save(folder.path());
  BOOST_TEST(none(folder.path() / "prod", modules(), with("publc", true)).undecided());
  // A remote module may have any variable.
  root.add(Module("vpc").source("acme/vpc/aws"));
  BOOST_TEST(none(Project().add(std::as_const(root), std::as_const(module)), modules(),
                  with("publc", true)));
}

BOOST_AUTO_TEST_CASE(a_selector_that_stays_in_the_root_names_the_calls_that_it_skips) {
  LocalModule module("modules/db");
  module.add(Output("db_password").value("x"));
  Root root("prod");
  root.add(root.call("db", module));
  const Project project = Project().add(root, module);
  for (const Selector& selector : {outputs("*_password"), variables(), locals()})
    BOOST_TEST(says(none(project, selector).message(), {"not searched", "module.db"}));
  BOOST_TEST(none(project, resources()).message().find("not searched") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_pattern_that_matches_no_type_of_the_schemas_gets_a_warning) {
  const Loaded doc = native("resource a_vm v {}\nresource t_security_group g {}");
  const Plan typed = plan_offline(*doc, {.schemas = tfpp_test::plan_schemas()});
  BOOST_TEST(!warns(none(typed, creates("*_vm.other")), ""));
  BOOST_TEST(!warns(none(doc, resources("t_bucket")), ""));
  BOOST_TEST(warns(none(typed, creates("*_bucket")), "no known type"));
}

BOOST_AUTO_TEST_CASE(a_slip_after_a_star_for_the_provider_cannot_tell) {
  const Loaded doc = native("resource t_security_group g {}");
  const Plan typed = plan_offline(*doc, {.schemas = tfpp_test::plan_schemas()});
  for (const char* type : {"*_security_grup", "*_security_groups"}) {
    const Verdict verdict = none(typed, creates(type));
    BOOST_TEST((verdict.undecided() && says(verdict.message(), {"t_security_group?"})), type);
  }
}

BOOST_AUTO_TEST_CASE(a_name_that_differs_by_a_plural_cannot_tell) {
  const Loaded doc = native("resource t_bucket logs { public = true }\nresource t_bucket asset {}");
  for (const char* slip : {"t_bucket.log", "t_bucket.assets"})
    BOOST_TEST(none(doc, resources(slip), with("public", true)).undecided(), slip);
  BOOST_TEST(none(doc, resources("t_bucket.*log"), with("public", true)));
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_over_nothing_is_unset_even_without_schemas) {
  const Plan plan = plan_offline(*native(R"(resource t_vm v {
      dynamic disk {
        for_each = []
        content {}
      }
      interface {
        dynamic access {
          for_each = {}
          content {}
        }
      }
    })"));
  BOOST_TEST(all(plan, creates("t_vm"), without("disk"), without("interface.access")));
  BOOST_TEST(all(plan, creates("t_vm"), with("disk", List{})));
}

BOOST_AUTO_TEST_CASE(a_slip_in_a_key_or_a_pattern_cannot_tell) {
  for (const char* pattern : {"t_db.gone[\"prd\"]", "t_db.gone[\"pro_d\"]", "t_.*"})
    BOOST_TEST(none(real_plan(), destroys(pattern)).undecided(), pattern);
  BOOST_TEST(none(real_plan(), destroys("t_db.gone[\"dev\"]")));
  const Plan plan = plan_offline(*native("resource terraform_data a { input = 1 }"));
  BOOST_TEST(none(plan, creates("*"), with("inputs", 1)).undecided());
  BOOST_TEST(none(plan, creates("*"), with("public", true)));
}

BOOST_AUTO_TEST_CASE(a_key_with_dots_needs_brackets) {
  const Loaded doc = native(R"(resource x_y r { v = {
    "auto.create" = "true", "log.size" = 1, "log.size.max" = 2, app = "a", "app.io/name" = "b"
    below = [{ "a.b" = { c = 1 } }] } })");
  const Plan plan = plan_offline(*doc);
  const char* const rows[][2] = {{"v.auto.create", R"(v["auto.create"])"},
                                 {"v.log.size.max", R"(v["log.size.max"])"},
                                 {"v.app.io/name", R"(v["app.io/name"])"},
                                 {"v.below[0].a.b.c", R"(v.below[0]["a.b"].c)"}};
  for (const auto& [path, brackets] : rows) {
    for (const Verdict& verdict :
         {none(doc, resources(), with(path, "true")), all(doc, resources(), without(path)),
          has(doc, resources(), with(path)), none(doc, resources().where(with(path))),
          none(plan, creates(), with(path)), all(plan, creates(), without(path))}) {
      BOOST_TEST(verdict.undecided(), path << ": " << verdict);
      BOOST_TEST(says(verdict.message(), {brackets}));
    }
    BOOST_TEST(has(doc, resources(), with(brackets)));
  }
  BOOST_TEST(none(doc, resources(), with("v.auto.delete")));
  BOOST_TEST(none(doc, resources(), with(R"(v["auto"].create)")));
}

BOOST_AUTO_TEST_CASE(a_nested_object_does_not_hide_a_key_with_dots) {
  const Loaded doc = native(R"(module m {
    source = "acme/kafka/aws"
    v = { a = { b = 1 }, "a.b" = 2 }
  })");
  BOOST_TEST(has(doc, modules(), with("v.a.b", 1)));
  BOOST_TEST(none(doc, modules(), with("v.a.b", 3)));
  const Verdict verdict = none(doc, modules(), with("v.a.b", 2));
  BOOST_TEST(verdict.undecided());
  BOOST_TEST(says(verdict.message(), {R"(v["a.b"])"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_guard_slips_tests
