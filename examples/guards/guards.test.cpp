// SPDX-License-Identifier: BSL-1.0
// Runs each guard on a right stack, and on the same stack with one mistake.
#define BOOST_TEST_MODULE guards
#include "guards.hpp"

#include <tfpp/edit.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

using namespace guards;

namespace {

Document stack() {
  const Resource logs("aws_s3_bucket", "logs");
  const auto read = Data("aws_iam_policy_document", "read")
                        .block("statement", {{"actions", List{"s3:ListBucket"}},
                                             {"resources", List{logs.attr("arn")}}});
  const Object trust{
      {"Effect", "Allow"}, {"Action", "sts:AssumeRole"}, {"Principal", var("trusted")}};
  const auto role =
      Resource("aws_iam_role", "app")
          .set("assume_role_policy", fn::jsonencode(Object{{"Statement", List{trust}}}));
  const auto image = Data("aws_ami", "app").set("owners", List{"self"});

  Document doc;
  doc.add(Provider("aws").block("default_tags", {{"tags", Object{{"Owner", "platform"}}}}));
  doc.add(Variable("trusted").default_(Object{{"Service", "ec2.amazonaws.com"}}));
  doc.add(logs, read, role, image);
  doc.add(Resource("aws_iam_role_policy", "app")
              .set("role", role.attr("id"))
              .set("policy", read.attr("json")));
  doc.add(Resource("aws_s3_bucket_public_access_block", "logs")
              .set("bucket", logs.attr("id"))
              .set("block_public_acls", true)
              .set("block_public_policy", true));
  doc.add(Resource("aws_vpc_security_group_ingress_rule", "web")
              .set("security_group_id", "sg-1")
              .set("cidr_ipv4", "0.0.0.0/0")
              .set("ip_protocol", "tcp")
              .set("from_port", 443)
              .set("to_port", 443));
  doc.add(Resource("aws_db_instance", "app")
              .set("instance_class", "db.t4g.micro")
              .set("storage_encrypted", true)
              .set("deletion_protection", true));
  doc.add(Resource("aws_instance", "app")
              .set("ami", image.attr("id"))
              .block("metadata_options", {{"http_tokens", "required"}}));
  return doc;
}

/// Requires that `guard` passes, and that it certainly fails once `path` has the `wrong` value.
/// @param path `ARGUMENT` or `BLOCK.ARGUMENT`
void finds(Verdict (*guard)(const Stack&), std::string_view address, std::string_view path,
           const Value& wrong) {
  static const Schemas schemas = *load_schemas(GUARD_SCHEMAS);
  Document doc = stack();
  BOOST_TEST(guard(planned(doc, schemas)));

  doc.edit<Block>(address, [&](Block& block) {
    const auto dot = path.find('.');
    if (dot == std::string_view::npos) {
      block.set(path, wrong);
    } else {
      block.edit_blocks(path.substr(0, dot),
                        [&](Body& nested) { nested.set(path.substr(dot + 1), wrong); });
    }
  });
  const Verdict verdict = guard(planned(doc, schemas));
  BOOST_TEST((!verdict && !verdict.undecided()), verdict);
}

}  // namespace

BOOST_AUTO_TEST_CASE(finds_a_wildcard_action) {
  finds(no_wildcard_actions, "data.aws_iam_policy_document.read", "statement.actions",
        List{"s3:*"});
}

BOOST_AUTO_TEST_CASE(finds_an_open_role) {
  finds(no_role_trusts_everyone, "var.trusted", "default", Object{{"AWS", "*"}});
}

BOOST_AUTO_TEST_CASE(finds_an_open_port) {
  finds(ssh_is_closed, "aws_vpc_security_group_ingress_rule.web", "from_port", 0);
}

BOOST_AUTO_TEST_CASE(finds_an_unencrypted_database) {
  finds(databases_are_encrypted, "aws_db_instance.app", "storage_encrypted", nullptr);
}

BOOST_AUTO_TEST_CASE(finds_an_unprotected_database) {
  finds(databases_are_protected, "aws_db_instance.app", "deletion_protection", false);
}

BOOST_AUTO_TEST_CASE(finds_a_public_database) {
  finds(databases_are_private, "aws_db_instance.app", "publicly_accessible", true);
}

BOOST_AUTO_TEST_CASE(finds_a_public_bucket) {
  finds(buckets_are_private, "aws_s3_bucket_public_access_block.logs", "bucket", "another");
}

BOOST_AUTO_TEST_CASE(finds_a_missing_owner) {
  finds(everything_has_an_owner, "provider.aws", "default_tags.tags", Object{{"Team", "web"}});
}

BOOST_AUTO_TEST_CASE(finds_an_instance_without_tokens) {
  finds(instances_require_tokens, "aws_instance.app", "metadata_options.http_tokens", "optional");
}

BOOST_AUTO_TEST_CASE(finds_a_foreign_image) {
  finds(images_are_our_own, "data.aws_ami.app", "owners", List{"self", "123456789012"});
}
