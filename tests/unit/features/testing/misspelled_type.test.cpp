// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace misspelled_type_tests {

using namespace tfpp;
using namespace tfpp::testing;

Document with_type(std::string_view type) { return Document().add(Resource(type, "main")); }

BOOST_AUTO_TEST_SUITE(misspelled_types)

BOOST_AUTO_TEST_CASE(the_message_names_the_type_and_a_way_out) {
  const Document doc = with_type("aws_s3_bucket");
  BOOST_TEST(none(doc, resources("aws_s3_buckets"), with("acl", "public")).message() ==
             "cannot tell whether \"aws_s3_buckets\" is absent, because the type looks misspelled; "
             "did you mean aws_s3_bucket?\n"
             "  if the spelling is right, see \"Confirm a spelling\" in docs/troubleshooting.md");
  BOOST_TEST(none(doc, resources("*aws_s3_buckets")));
  BOOST_TEST(!none(with_type("aws_s3_buckets"), resources("*aws_s3_buckets")));
}

BOOST_AUTO_TEST_CASE(a_slip_cannot_tell) {
  const Document doc =
      with_type("aws_s3_bucket").add(Resource("aws_iam_policy", "p"), Resource("aws_vpc", "v"));
  for (const std::string_view name :
       {"aws_s3_buket", "aws_s3_bukcet", "aws_s3_buckett", "aws_s3_backet", "aws_s3bucket",
        "AWS-S3-Bucket", "aw_s3_bucket", "aws_vcp", "aws_s3_buket.main", "resource.aws_s3_buket.*",
        "aws_s3_bukcet_*", "aws_aim_*", "asw_*"}) {
    BOOST_TEST(none(doc, resources(name)).undecided(), name);
    BOOST_TEST(count_is(doc, resources(name), 0).undecided(), name);
  }
  for (const std::string_view name :
       {"aws_vpcs", "aws_iam_policies", "aws_s3_buckets.main", "aws_s3_buckets*"})
    BOOST_TEST(none(doc, resources(name), with("acl", "public")).undecided(), name);
  BOOST_TEST(!count_is(doc, resources("aws_s3_buckets"), 1).undecided());
}

BOOST_AUTO_TEST_CASE(a_real_neighbor_is_absent) {
  constexpr std::string_view pairs[][2] = {
      {"aws_vpc", "aws_internet_gateway"},
      {"aws_s3_bucket", "aws_s3_bucket_acl"},
      {"aws_elb", "aws_lb"},
      {"aws_alb", "aws_lb"},
      {"aws_ecs_cluster", "aws_eks_cluster"},
      {"kubernetes_job_v1", "kubernetes_job_v2"},
      {"aws_vpc_ipv4_pool", "aws_vpc_ipv6_pool"},
      {"google_compute_route", "google_compute_router"},
      {"cloudflare_worker_script", "cloudflare_workers_script"}};
  for (const auto& pair : pairs) {
    BOOST_TEST(none(with_type(pair[0]), resources(pair[1])));
    BOOST_TEST(none(with_type(pair[1]), resources(pair[0])));
  }
  BOOST_TEST(none(with_type("aws_s3_bucket"), resources("aws_s3_bucket_*")));
  BOOST_TEST(none(with_type("azurerm_mssql_server"), resources("azurerm_mysql_*")));
  BOOST_TEST(
      none(with_type("acme_rule").add(Resource("acme_rules", "a")), resources("acme_rules.b")));
  for (const std::string_view odd : {"_", "_*", "__", "**"})
    BOOST_TEST(none(Document().add(Variable("v")), resources(odd)));
}

BOOST_AUTO_TEST_CASE(each_kind_has_its_own_types) {
  const Loaded doc = load(R"({"data": {"aws_subnet": {"a": {}}},
                              "ephemeral": {"random_password": {"a": {}}}})");
  BOOST_TEST(none(doc, data_sources("data.aws_subent.a")).undecided());
  BOOST_TEST(none(doc, ephemerals("random_pasword")).undecided());
  BOOST_TEST(none(doc, data_sources("aws_subnets")));
  BOOST_TEST(none(doc, resources("aws_subent")));
}

BOOST_AUTO_TEST_CASE(a_misspelled_block_type_cannot_tell) {
  const Document doc = with_type("aws_vpc");
  BOOST_TEST(none(doc, blocks("imports")).message() ==
             "cannot tell, because there is no block type \"imports\"; did you mean import?");
  for (const std::string_view type : {"import", "moved", "removed", "locals", "local"})
    BOOST_TEST(none(doc, blocks(type)), type);
}

BOOST_AUTO_TEST_CASE(schemas_decide_for_their_providers) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/acme": {"resource_schemas": {
      "acme_rule": {"block": {}}, "acme_rules": {"block": {}}, "acme_gateway": {"block": {}}}}}})");
  const Loaded doc = load(R"({"resource": {"acme_rule": {"a": {}}, "other_thing": {"a": {}}}})",
                          {.schemas = &schemas});
  BOOST_TEST(none(doc, resources("acme_rules")));
  BOOST_TEST(none(doc, resources("acme_gate*")));
  BOOST_TEST(none(doc, resources("acme_gatway")).message().find("did you mean acme_gateway?") !=
             std::string::npos);
  BOOST_TEST(none(doc, resources("acme_nonsense")).undecided());
  BOOST_TEST(none(doc, resources("other_nonsense")));
  BOOST_TEST(none(doc, resources("other_thnig")).undecided());
  BOOST_TEST(none(conform(with_type("acme_rule"), schemas), resources("acme_gatway")).undecided());

  const tfpp_test::ScratchDirectory directory;
  directory.write({{"main.tf", R"(module "m" { source = "./m" })"},
                   {"m/main.tf", R"(resource "acme_rule" "a" {})"}});
  const LoadedDirectory caller = load_directory(directory.path(), {.schemas = &schemas});
  BOOST_TEST(has_resource(caller, "acme_rule"));
  BOOST_TEST(none(caller, resources("acme_nonsense")).undecided());
}

BOOST_AUTO_TEST_CASE(a_plan_offers_its_types_whatever_their_action) {
  const Plan plan = parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "aws_db_instance.main", "type": "aws_db_instance", "name": "main",
     "change": {"actions": ["no-op"]}}]})");
  for (const std::string_view pattern :
       {"aws_db_instanse", "aws_db_instanse.*", "aws_db_instances*", "*.aws_db_instanse.*",
        R"(module.a["x.y"].module.b.aws_db_instanse.main[0])"}) {
    BOOST_TEST(none(plan, destroys(pattern)).undecided(), pattern);
    BOOST_TEST(count_is(plan, replaces(pattern), 0).undecided(), pattern);
  }
  for (const std::string_view pattern :
       {"aws_db_instance.*", "*aws_db_instanse.*", "aws_db_snapshot", "module.aws_db_instanse", "*",
        "module"})
    BOOST_TEST(none(plan, destroys(pattern)), pattern);
  BOOST_TEST(none(plan, planned_outputs("aws_db_instanse")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace misspelled_type_tests
