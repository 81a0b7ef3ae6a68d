// SPDX-License-Identifier: BSL-1.0
// The laws of guards.test.cpp for policies that are partly known. Terraform's plan hides those, so
// the generator itself knows each verdict (G1, G4). Knowing more reverses none (G2), and a
// misspelled key does not pass (G3).
#include "support/policies.hpp"

#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include "support/written.hpp"
#include <tfpp/api/tools/plans/aws_iam.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace laws_policies_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::aws_schemas;
using tfpp_test::plan_of_files;
using tfpp_test::result_of;
using tfpp_test::with_statement;

/// The source of a policy, in which `local.arn` may be unknown, and what it certainly allows.
struct Policy {
  std::string blocks{};
  std::string text{};
  bool allows_all = false;
  bool allows_unknown_action = false;
};

/// Returns the elements of a list as a template of JSON has them.
std::string in_json(std::string elements) {
  constexpr std::string_view reference = "local.arn";
  if (elements.ends_with(reference))
    elements.replace(elements.size() - reference.size(), reference.size(), R"("${local.arn}")");
  return elements;
}

Policy random_policy(tfpp_test::Random& random) {
  const std::vector<std::string> actions{R"("a:Get")", R"("a:Get", "a:Put")", R"("*")",
                                         R"("*", local.arn)", "local.arn"};
  const std::vector<std::string> resources{R"("*")", "local.arn", R"("${local.arn}/*", "b")"};
  Policy out;
  std::ostringstream objects;
  std::string json;
  std::ostringstream blocks;
  for (int left = random.between(1, 3); left > 0; --left) {
    const bool allows = random.flip();
    const char* const effect = allows ? "\"Allow\"" : "\"Deny\"";
    const std::string& action = random.pick(actions);
    const std::string& resource = random.pick(resources);
    out.allows_all = out.allows_all || (allows && action.starts_with("\"*"));
    out.allows_unknown_action = out.allows_unknown_action || (allows && action == "local.arn");
    if (random.flip()) {
      objects << "{Effect = " << effect << ", Action = [" << action << "], Resource = [" << resource
              << "]},";
      json.append(json.empty() ? "" : ",")
          .append(R"({"Effect": )")
          .append(effect)
          .append(R"(, "Action": [)")
          .append(in_json(action))
          .append(R"(], "Resource": [)")
          .append(in_json(resource)) += "]}";
    } else {
      blocks << "statement {\neffect = " << effect << "\nactions = [" << action
             << "]\nresources = [" << resource << "]\n}\n";
    }
  }
  json = R"({"Statement": [)" + json + "]}";
  const std::vector<std::string> texts{"jsonencode({Statement = [" + objects.str() + "]})",
                                       "(<<END\n" + json + "\nEND\n)",
                                       "format(\"%s \", <<END\n" + json + "\nEND\n)"};
  out.text = random.pick(texts);
  if (blocks.str().empty()) return out;
  blocks << (random.flip() ? "source" : "override") << "_policy_documents = [" << out.text << ']';
  out.blocks = "data \"aws_iam_policy_document\" \"d\" {\n" + blocks.str() + "\n}\n";
  out.text = "data.aws_iam_policy_document.d.json";
  return out;
}

/// Passes the policy to a role, through a local value, a conditional or a module.
tfpp_test::Files files_of(const Policy& policy, tfpp_test::Random& random) {
  const std::vector<std::string> routes{policy.text, "local.text", "true ? local.text : \"{}\"",
                                        "false ? null : module.m.text"};
  return {
      {"m/main.tf", "variable \"text\" { type = string }\noutput \"text\" { value = var.text }"},
      {"main.tf", policy.blocks + "locals { text = " + policy.text + R"( }
            locals { arn = aws_s3_bucket.b.arn }
            resource "aws_s3_bucket" "b" {}
            module "m" {
              source = "./m"
              text   = local.text
            }
            resource "aws_iam_role" "r" { assume_role_policy = )" +
                      random.pick(routes) + " }"}};
}

std::string result_for(const Plan& plan, const char* action_key = "Action") {
  const Matcher allows_all = superset({{"Effect", "Allow"}, {action_key, is_or_contains("*")}});
  const Expectation too_wide = with("assume_role_policy", with_statement(allows_all));
  std::string result = result_of(none(plan, creates("aws_iam_role"), too_wide));
  // A condition of the selector means what an expectation does.
  BOOST_TEST(result_of(none(plan, creates("aws_iam_role").where(too_wide))) == result);
  return result;
}

BOOST_AUTO_TEST_SUITE(laws_policies)

BOOST_AUTO_TEST_CASE(a_guard_is_decided_exactly_if_no_unknown_part_matters,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(6601);
  const Mocks mocks = with_iam_policy_documents();
  const Mocks worst = Mocks(mocks).resource("aws_s3_bucket", {{"arn", "*"}});
  for (std::size_t round = 0; round < 40 * tfpp_test::test_rounds(); ++round) {
    const Policy policy = random_policy(random);
    const tfpp_test::Files files = files_of(policy, random);
    const Schemas* const schemas = random.flip() ? aws_schemas() : nullptr;
    const Plan plan = plan_of_files(files, {.schemas = schemas, .mocks = mocks});
    const std::string at_best = policy.allows_unknown_action ? "cannot tell" : "passes";
    BOOST_TEST_CONTEXT(files.at("main.tf")) {
      BOOST_TEST(result_for(plan) == (policy.allows_all ? "fails" : at_best));
      BOOST_TEST(result_for(plan_of_files(files, {.schemas = schemas, .mocks = worst})) ==
                 (result_for(plan) == "passes" ? "passes" : "fails"));
      if (policy.allows_all) BOOST_TEST(result_for(plan, "Actoin") != "passes");
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_policies_tests
