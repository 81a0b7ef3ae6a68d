// SPDX-License-Identifier: BSL-1.0
// What lets a guard answer for a deployed root, and what its failure says.
#include "support/linked_libraries.hpp"
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/load.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_deployed_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Plan plan_of(const tfpp_test::Files& files, const OfflineOptions& options = {}) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  return plan_offline(load_directory(folder.path()), options);
}

/// Plans `terraform_data.x` with this input, beside an unknown `var.u`.
Plan plan_with(const std::string& input, const OfflineOptions& options = {},
               const std::string& more = {}) {
  return plan_of(
      {{"main.tf", "variable u { type = string }\nresource terraform_data x {\ninput = " + input +
                       "\n}\n" + more}},
      options);
}

std::string outcome(const Verdict& verdict) {
  return verdict.passed() ? "passes" : verdict.undecided() ? "cannot tell" : "fails";
}

Verdict has_no_star(const Plan& plan) {
  const Matcher star = superset({{"Action", is_or_contains("*")}});
  return none(plan, creates("terraform_data.x"),
              with("input", json_text(superset({{"Statement", contains(star)}}))));
}

BOOST_AUTO_TEST_SUITE(plan_deployed)

BOOST_AUTO_TEST_CASE(variable_files_lie_between_the_automatic_ones_and_the_options) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"prod.vars", "a = \"file\"\nb = \"file\"\nother = 1\n"}});
  const auto planned = [&](const char* name) {
    return plan_of(
        {{"main.tf", "variable a {}\nvariable b {}\noutput o { value = [var.a, var.b] }"},
         {"terraform.tfvars", "a = \"auto\""}},
        {.variables = {{"b", "option"}}, .variable_files = {(folder.path() / name).string()}});
  };
  BOOST_TEST(output_is(planned("prod.vars"), "o", List{"file", "option"}));
  BOOST_TEST(has_diagnostic(planned("prod.vars"), "undeclared-variable-value"));
  BOOST_TEST(!planned("none.tfvars"));
}

BOOST_AUTO_TEST_CASE(a_named_workspace_wins_over_the_unknown_one) {
  const std::string input = "terraform.workspace";
  BOOST_TEST(creates(plan_with(input, {.unknown_workspace = true}), "terraform_data.x",
                     with("input", unknown())));
  BOOST_TEST(creates(plan_with(input, {.workspace = "prod", .unknown_workspace = true}),
                     "terraform_data.x", with("input", "prod")));
}

BOOST_AUTO_TEST_CASE(a_missing_file_is_unknown_only_with_the_option_or_a_writer) {
  const std::string hash = R"(filemd5("dist/job.zip"))";
  BOOST_TEST(!plan_with(hash));
  const Plan allowed = plan_with(hash, {.allow_missing_files = true});
  BOOST_TEST(creates(allowed, "terraform_data.x", with("input", unknown())));
  BOOST_TEST(says(allowed.diagnostics.text(), {"warning", "dist/job.zip"}));
  BOOST_TEST(plan_with("filemd5(data.archive_file.a.output_path)", {},
                       R"(data archive_file a { output_path = "job.zip" })"));
  BOOST_TEST(says(plan_with(hash, {.mocks = Mocks().function("filemd5", "x")}).diagnostics.text(),
                  {"only a provider's function can be mocked"}));
}

BOOST_AUTO_TEST_CASE(try_and_coalesce_keep_the_known_parts_of_a_text) {
  for (const std::string call : {R"(try(local.p, ""))", R"(coalesce("", local.p, "{}"))"}) {
    for (const std::string action : {"*", "get"}) {
      const Plan plan = plan_with(call, {},
                                  "locals { p = jsonencode({Statement = [{Action = \"" + action +
                                      "\", Resource = var.u}]}) }");
      BOOST_TEST(outcome(has_no_star(plan)) == (action == "*" ? "fails" : "passes"), call);
    }
  }
  // This index may fail, so the fallback may apply.
  const Plan open = plan_with(R"(try("a${split("", var.u)[3]}", "*"))", {.allow_deferral = true});
  BOOST_TEST(none(open, creates("terraform_data.x"), with("input", "*")).undecided());
}

BOOST_AUTO_TEST_CASE(yamldecode_keeps_the_known_parts_of_a_deployed_root,
                     *tfpp_test::needs_linked_libraries()) {
  const auto guard = [](const std::string& action, bool is_deployed) {
    const std::string yaml = "Statement:\\n- Action: " + action + "\\n  Resource: arn:${var.u}\\n";
    return outcome(has_no_star(
        plan_with("jsonencode(yamldecode(\"" + yaml + "\"))", {.allow_deferral = is_deployed})));
  };
  BOOST_TEST(guard("'*'", true) == "fails");
  BOOST_TEST(guard("get", true) == "passes");
  BOOST_TEST(guard("${var.u}", true) == "cannot tell");
  BOOST_TEST(guard("get", false) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(a_known_violation_fails_beside_an_optional_statement) {
  for (const std::string action : {"*", "get"}) {
    const std::string expected = action == "*" ? "fails" : "cannot tell";
    const Plan joined = plan_with("jsonencode({Statement = concat([{Action = \"" + action +
                                  R"("}], var.u != "" ? [{Action = "put"}] : [])}))");
    BOOST_TEST(outcome(has_no_star(joined)) == expected);
    const Plan generated = plan_with(
        "data.aws_iam_policy_document.p.json", {.mocks = with_iam_policy_documents()},
        "data aws_iam_policy_document p {\nstatement { actions = [\"" + action +
            "\"] }\ndynamic statement {\nfor_each = split(\",\", var.u)\ncontent {}\n}\n}");
    BOOST_TEST(outcome(has_no_star(generated)) == expected, has_no_star(generated));
  }
}

BOOST_AUTO_TEST_CASE(a_loop_over_a_set_with_an_unknown_element_has_no_order) {
  for (const char* text : {R"(join(",", [for n in toset(["z", var.u]) : n]))",
                           R"("%{ for n in toset(["z", var.u]) }${n},%{ endfor }")"})
    BOOST_TEST(
        none(plan_with(text), creates("terraform_data.x"), with("input", "1,z,")).undecided());
  BOOST_TEST(none(plan_with(R"(join(",", [for n in ["z", var.u] : n]))"),
                  creates("terraform_data.x"), with("input", "1,z,")));
}

BOOST_AUTO_TEST_CASE(what_is_left_out_matters_only_if_it_could_match) {
  const auto planned = [](const std::string& more) {
    return plan_of({{"main.tf", "variable n {}\nmodule m {\nsource = \"./m\"\ncount = var.n\n}"},
                    {"m/main.tf", "resource terraform_data a { input = \"egress\" }\n" + more}});
  };
  const Plan plan = planned("");
  BOOST_TEST(none(plan, creates("aws_db_instance")));
  BOOST_TEST(none(plan, data_sources("aws_ami")));
  BOOST_TEST(none(plan, creates("terraform_data"), with("input", "ingress")));
  BOOST_TEST(none(plan, creates("terraform_data"), with("input", "egress")).undecided());
  BOOST_TEST(all(plan, creates("terraform_data"), with("input", "egress")).undecided());
  BOOST_TEST(count_is(plan, creates("terraform_data"), 0).undecided());
  BOOST_TEST(none(plan, creates("terraform_dta")).undecided());
  Plan rest = plan;
  BOOST_TEST(exempt(rest, "module.m[0].terraform_data.a") == 1U);
  BOOST_TEST(exempt(rest, "module.m[0].terraform_data.b") == 0U);
  BOOST_TEST(none(rest, creates()).undecided());
  BOOST_TEST(exempt(rest, "module.m") == 1U);
  BOOST_TEST(none(rest, creates()));
  BOOST_TEST(none(planned("module r { source = \"acme/r/aws\" }"), creates("aws_db_instance"))
                 .undecided());
}

BOOST_AUTO_TEST_CASE(the_mock_of_a_late_read_applies_or_is_reported) {
  const auto planned = [](bool defers) {
    return plan_with(
        "data.t_d.a.name",
        {.mocks = Mocks().data("t_d", {{"name", "n"}}), .allow_deferral = defers},
        "resource terraform_data first {}\ndata t_d a { key = terraform_data.first.id }");
  };
  BOOST_TEST(creates(planned(true), "terraform_data.x", with("input", "n")));
  BOOST_TEST(says(planned(false).diagnostics.text(), {"Mock does not apply", "allow_deferral"}));
}

BOOST_AUTO_TEST_CASE(a_plan_names_the_provider_of_each_object) {
  const Plan plan =
      plan_of({{"main.tf",
                "provider t {\nalias = \"eu\"\nregion = \"eu\"\n}\nresource t_a own {}\n"
                "module m {\nsource = \"./m\"\nproviders = { t = t.eu }\n}"},
               {"m/main.tf", "resource t_a passed {}"}});
  BOOST_TEST_REQUIRE(plan);
  BOOST_TEST(plan.find("t_a.own")->provider == "t");
  BOOST_TEST(plan.find("module.m.t_a.passed")->provider == "t.eu");
  BOOST_TEST(outcome(all(plan, providers("t"), with("region"))) == "fails");
  BOOST_TEST(count_is(plan, creates("t_a").where_provider(with("region")), 1));
  const Plan real = parse_plan(R"({"resource_changes": [{"address": "module.m[0].t_a.a[1]"}],
    "configuration": {"root_module": {"module_calls": {"m": {"module": {"resources":
    [{"address": "t_a.a", "provider_config_key": "module.m:t.eu"}]}}}}}})");
  BOOST_TEST(real.changes.at(0).provider == "module.m.t.eu");
}

BOOST_AUTO_TEST_CASE(a_failure_names_the_line_and_the_part_that_matched) {
  BOOST_TEST(says(
      has_no_star(plan_with(R"(jsonencode({Statement = [{Action = ["get", "*"]}]}))")).message(),
      {"main.tf:2)\n    input.Statement[0].Action[1]: \"*\""}));
  const Resource built("terraform_data", "x");
  const std::string place = "deployed.test.cpp:" + std::to_string(__LINE__ - 1);
  BOOST_TEST(says(none(plan_offline(Document().add(built)), creates()).message(), {place}));
  BOOST_TEST(
      says(none(plan_offline(Project().add(Root("a").add(built))), creates()).message(), {place}));
}

BOOST_AUTO_TEST_CASE(a_failure_in_a_secret_names_the_part_without_its_value) {
  for (const std::string secret : {"sensitive(var.u)", "sensitive(\"id\")"}) {
    const std::string message =
        has_no_star(
            plan_with("<<E\n{\"Statement\": [{\"Action\": [\"get\", \"*\"], \"Sid\": \"a${" +
                      secret + "}\"}]}\nE"))
            .message();
    BOOST_TEST(says(message, {"main.tf:2)\n    input.Statement[0].Action[1]: (sensitive)"}));
  }
}

BOOST_AUTO_TEST_CASE(a_failed_plan_shows_each_error_once_and_no_warning) {
  const std::string message =
      none(plan_with("1", {},
                     "resource terraform_data y {\ncount = 9\ninput = [1][count.index + 1]\n}"),
           creates())
          .message();
  BOOST_TEST(says(message, {"Invalid index", "9 more"}));
  BOOST_TEST(message.find("Invalid index") == message.rfind("Invalid index"));
}

BOOST_AUTO_TEST_CASE(each_alternative_may_fit_another_type) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/t": {"resource_schemas": {
    "t_one": {"block": {"attributes": {"member": {"type": "string", "optional": true}}}},
    "t_many": {"block": {"attributes": {"members": {"type": ["set", "string"], "optional": true}}}}}}}})");
  const Plan plan =
      plan_of({{"main.tf", "resource t_one a { member = \"all\" }"}}, {.schemas = &schemas});
  const auto guard = [&](const char* second) {
    return outcome(none(
        plan, creates("t_*"),
        with("", one_of(superset({{"member", "all"}}), superset({{second, contains("all")}})))));
  };
  BOOST_TEST(guard("members") == "fails");
  BOOST_TEST(guard("users") == "cannot tell");
}

BOOST_AUTO_TEST_CASE(a_secret_stays_hidden_in_base64_and_under_its_usual_names) {
  for (const char* input :
       {R"(base64encode("#!/bin/sh\nexport API_TOKEN=k3Yx81mQ\n"))",
        R"(base64encode("run ${local.password}"))", R"({ SECRET_KEY_BASE = "k3Yx81mQ" })",
        R"({ STRIPE_KEY = "k3Yx81mQ" })", R"({ SLACK_WEBHOOK_URL = "k3Yx81mQ" })",
        R"("curl -u deploy:k3Yx81mQ host")"}) {
    const Plan plan = plan_with(input, {}, R"(locals { password = "k3Yx81mQ" })");
    for (const Verdict& verdict : {all(plan, creates("terraform_data.x"), without("input")),
                                   none(plan, creates("terraform_data.x"), with("input"))})
      BOOST_TEST(says(verdict.message(), {"(sensitive"}), input << ": " << verdict);
  }
  BOOST_TEST(says(
      none(plan_with(R"("docker run -u 1000:1000 a")"), creates("terraform_data.x"), with("input"))
          .message(),
      {"1000:1000"}));
}

BOOST_AUTO_TEST_CASE(the_iam_mock_refuses_a_statement_that_is_no_list) {
  const Plan plan =
      plan_with("1", {.mocks = with_iam_policy_documents()},
                "data aws_iam_policy_document p {\n"
                "source_policy_documents = [jsonencode({Statement = {Action = \"a\"}})]\n}");
  BOOST_TEST((!plan && says(plan.diagnostics.text(), {"its Statement is an object"})));
}

BOOST_AUTO_TEST_CASE(keeps_addresses_says_that_where_has_left_nothing) {
  const Document doc = Document().add(Resource("t_db", "a").set("env", "prod"));
  BOOST_TEST(says(keeps_addresses(doc, doc, resources("t_db").where(with("env", "test"))).message(),
                  {"that meets the conditions of where"}));
}

BOOST_AUTO_TEST_CASE(a_module_inherits_a_provider_by_its_source_unless_it_has_a_block) {
  const auto used = [](const std::string& name, const std::string& source, const std::string& call,
                       const std::string& child) {
    const Plan plan =
        plan_of({{"main.tf", "terraform {\nrequired_providers {\n" + name + " = { source = \"" +
                                 source + "\" }\n}\n}\nprovider " + name +
                                 " { region = 1 }\nmodule m {\nsource = \"./m\"\n" + call + "\n}"},
                 {"m/main.tf", "resource aws_sqs_queue q {}\n" + child}});
    BOOST_TEST_REQUIRE(plan.changes.size() == 1U, plan.diagnostics);
    return plan.changes[0].provider + ' ' +
           outcome(none(plan, creates("aws_*").where_provider(without("region"))));
  };
  BOOST_TEST(used("amazon", "hashicorp/aws", "", "") == "amazon passes");
  BOOST_TEST(used("aws", "acme/aws", "", "") == "hashicorp/aws fails");
  BOOST_TEST(used("aws", "hashicorp/aws", "", "provider aws {}") == "module.m.aws fails");
  BOOST_TEST(used("aws", "hashicorp/aws", "", R"(provider aws { version = ">= 5" })") ==
             "module.m.aws fails");
  BOOST_TEST(used("aws", "hashicorp/aws", "providers = { aws = aws }", "provider aws {}") ==
             "aws passes");
}

BOOST_AUTO_TEST_CASE(a_provider_with_for_each_may_stand_beside_the_default_one) {
  const Plan plan = plan_of({{"main.tf", R"(
    provider aws {}
    provider aws {
      alias    = "by"
      for_each = { a = "eu-west-1" }
      region   = each.value
    }
    resource aws_sqs_queue q { provider = aws.by["a"] })"}},
                            {.target = Target{Product::opentofu, {1, 11}}});
  BOOST_TEST(has(plan, creates("aws_*").where_provider(with("region", "eu-west-1"))));
}

BOOST_AUTO_TEST_CASE(a_file_named_like_working_data_is_an_input) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{".terraform-version", "1.11"}, {"shop/team.yaml", ""}, {"prod/main.tf", R"(
    resource terraform_data x {
      for_each = fileset("${path.module}/..", "*/team.yaml")
      input    = file("${path.module}/../.terraform-version")
    })"}});
  const Project project =
      Project().laid_over(folder.path()).add(Root("prod").file("more.tf", Document()));
  BOOST_TEST(creates(plan_offline(project), "terraform_data.x", with("input", "1.11")));
  BOOST_TEST(creates(plan_offline(load_directory(folder.path() / "prod")), "terraform_data.x",
                     with("input", "1.11")));
}

BOOST_AUTO_TEST_CASE(can_and_try_are_unknown_if_they_depend_on_an_unknown_element) {
  const auto is_true = [](const std::string& input) {
    const Plan plan = plan_with(input, {.allow_deferral = true}, R"(
      variable m { type = map(string) }
      locals {
        items = [jsondecode(var.u)]
        maps  = [var.m]
        known = [{ cidr = var.u }]
      })");
    return outcome(creates(plan, "terraform_data.x", with("input", true)));
  };
  for (const char* input :
       {"can(local.items[*].cidr)", "can(local.maps[*].cidr)",
        R"(can(tolist(concat(local.items, ["a"]))))", R"(can(true ? local.items : ["a"]))",
        "length(try(local.items[*].cidr, [])) == 1"})
    BOOST_TEST(is_true(input) == "cannot tell", input);
  for (const char* input :
       {"can(local.items)", "can(local.known[*].cidr)", "can(tolist(local.known))"})
    BOOST_TEST(is_true(input) == "passes", input);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_deployed_tests
