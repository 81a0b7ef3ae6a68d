// SPDX-License-Identifier: BSL-1.0
#include <tfpp/plan.hpp>
#include <tfpp/plan/aws_iam.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
#include <string>

namespace iam_policies_program {

using namespace tfpp;
using namespace tfpp::testing;

Matcher allows(const char* action) {
  return json_text(
      superset({{"Statement", is_or_contains(superset({{"Action", is_or_contains(action)}}))}}));
}

int run() {
  const Resource logs("aws_s3_bucket", "logs");
  const auto admin =
      Data("aws_iam_policy_document", "admin")
          .block("statement", {{"actions", List{"s3:*"}}, {"resources", List{logs.attr("arn")}}});
  const auto fixed =
      Data("aws_iam_policy_document", "fixed")
          .block("statement", {{"actions", List{"s3:GetObject"}}, {"resources", List{"*"}}});
  const Object list{{"Action", "s3:ListBucket"}, {"Resource", logs.attr("arn")}};
  Document doc;
  doc.add(logs, admin, fixed, Resource("aws_iam_policy", "admin").set("policy", admin.attr("json")),
          Resource("aws_iam_policy", "fixed").set("policy", fixed.attr("minified_json")),
          Resource("aws_iam_policy", "list")
              .set("policy", fn::jsonencode(Object{{"Statement", List{list}}})));
  const Plan plan = plan_offline(doc, {.mocks = with_iam_policy_documents()});
  std::cout << plan.find("aws_iam_policy.fixed")->after["policy"].as<std::string>() << '\n';

  const Selector documents = data_sources("aws_iam_policy_document");
  const Expectation wide = with("statement", contains(superset({{"actions", contains("s3:*")}})));
  for (const Verdict& verdict :
       {creates(plan, "aws_iam_policy.admin", with("policy", allows("s3:*"))),
        creates(plan, "aws_iam_policy.list", with("policy", allows("s3:ListBucket"))),
        creates(plan, "aws_iam_policy.list", with("policy", allows("s3:*"))),
        has(plan, documents, wide), none(plan, documents, wide), all(plan, documents, wide),
        count_is(plan, documents, 1, wide)})
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';
  return 0;
}

}  // namespace iam_policies_program
