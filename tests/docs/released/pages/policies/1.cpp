#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
using namespace tfpp;
using namespace tfpp::testing;

int main() {
  const Resource logs("aws_s3_bucket", "logs");
  const auto admin = Data("aws_iam_policy_document", "admin")
                         .block("statement", {{"actions", List{"s3:*"}}, {"resources", List{logs.attr("arn")}}});
  const Object list{{"Effect", "Allow"}, {"Action", "s3:ListBucket"}, {"Resource", logs.attr("arn")}};
  Document doc;
  doc.add(logs, admin, Resource("aws_iam_policy", "admin").set("policy", admin.attr("json")));
  doc.add(Resource("aws_iam_policy", "list").set("policy", fn::jsonencode(Object{{"Statement", List{list}}})));
  const Plan plan = plan_offline(doc, {.mocks = with_iam_policy_documents()});

  const Matcher allows_all = superset({{"Effect", "Allow"}, {"Action", is_or_contains(regex(R"(\*$)"))}});
  const Matcher too_wide = json_text(superset({{"Statement", is_or_contains(allows_all)}}));
  std::cout << none(plan, creates("aws_iam_policy"), with("policy", too_wide)) << '\n';
if (std::getenv("BLOCK_3")) {
std::cout << none(plan, data_sources("aws_iam_policy_document"),
                  with("statement", contains(superset({{"actions", contains("s3:*")}})))) << '\n';
} else if (std::getenv("BLOCK_5")) {
const Mocks mocks = with_iam_policy_documents().resource("aws_*", [](const MockedInstance&) {
  return Object{{"arn", tmpl("arn:{}", expr("self.arn"))}};
});
const Plan mocked = plan_offline(doc, {.mocks = mocks});
const Matcher for_everything = json_text(superset({{"Statement", contains(superset({{"Resource", "*"}}))}}));
std::cout << none(mocked, creates("aws_iam_policy"), with("policy", for_everything)) << '\n';
} else if (std::getenv("BLOCK_7")) {
const Mocks shared = Mocks().data("aws_caller_identity", {{"account_id", "123456789012"}}).optional();
const Plan deployed = plan_offline(
    doc, {.mocks = shared, .allow_deferral = true, .ignore_imports = true, .unknown_workspace = true, .allow_missing_files = true});
std::cout << creates(deployed, "aws_s3_bucket") << '\n';
} else if (std::getenv("BLOCK_9")) {
const auto own_id = [](const MockedInstance&) {
  return Object{{"id", expr("self.bucket")}, {"bucket", expr("self.bucket")}};
};
const Plan mocked = plan_offline(doc, {.mocks = Mocks().resource("aws_s3_bucket", own_id)});
std::cout << each_has(mocked, creates("aws_s3_bucket"), creates("aws_s3_bucket_public_access_block"), {"bucket"},
                      with("block_public_acls", true)) << '\n';
} else if (std::getenv("BLOCK_11")) {
const Schemas schemas = *load_schemas("aws.json");
const auto tagged = Provider("aws").alias("tagged").block("default_tags", {{"tags", {{"Owner", "shop"}}}});
Document buckets;
buckets.add(tagged, logs, Resource("aws_s3_bucket_public_access_block", "logs").set("bucket", logs.attr("id")));
buckets.add(Resource("aws_s3_bucket", "site").set("tags", {{"Owner", "web"}}), Resource("aws_s3_bucket", "orders").provider(tagged));
const auto without_default = creates("aws_*").having("tags").where_provider(without("default_tags.tags.Owner"));
std::cout << none(plan_offline(buckets, {.schemas = &schemas}), without_default, without("tags.Owner")) << '\n';
}
}
