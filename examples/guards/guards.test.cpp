// SPDX-License-Identifier: BSL-1.0
// Runs each guard on a right stack, and on the same stack with one mistake.
#define BOOST_TEST_MODULE guards
#include "guards.hpp"

#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

using namespace guards;

namespace {

const Schemas& schemas() {
  static const Schemas loaded = *load_schemas(GUARD_SCHEMAS);
  return loaded;
}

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
  Document doc = stack();
  BOOST_TEST(guard(planned(doc, schemas())));

  doc.edit<Block>(address, [&](Block& block) {
    const auto dot = path.find('.');
    if (dot == std::string_view::npos) {
      block.set(path, wrong);
    } else {
      block.edit_blocks(path.substr(0, dot),
                        [&](Body& nested) { nested.set(path.substr(dot + 1), wrong); });
    }
  });
  const Verdict verdict = guard(planned(doc, schemas()));
  BOOST_TEST((!verdict.passed() && !verdict.undecided()), verdict);
}

/// Requires that `guard` passes for native syntax with `right` in place of the `@`, and that it
/// certainly fails with `wrong`.
void tells(Verdict (*guard)(const Stack&), const std::string& text, const char* right,
           const char* wrong) {
  const auto verdict = [&](const char* value) {
    const Loaded file =
        load(std::string(text).replace(text.find('@'), 1, value), {.name = "main.tf"});
    return guard(planned(*file, schemas()));
  };
  BOOST_TEST_INFO_SCOPE(text);
  BOOST_TEST(verdict(right));
  const Verdict failed = verdict(wrong);
  BOOST_TEST((!failed.passed() && !failed.undecided()), failed);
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

BOOST_AUTO_TEST_CASE(finds_ssh_in_each_kind_of_rule) {
  const std::string ports = "\nfrom_port = 22\nto_port = 22\n";
  const std::string group = "resource aws_security_group g {\ningress {";
  const std::string older = "resource aws_security_group_rule r {\nsecurity_group_id = \"sg\"";
  const std::string newer =
      "resource aws_vpc_security_group_ingress_rule r {\nsecurity_group_id = \"sg\"";
  tells(ssh_is_closed, group + ports + "protocol = \"tcp\"\ncidr_blocks = [\"@\"]\n}\n}",
        "10.0.0.0/8", "0.0.0.0/0");
  tells(
      ssh_is_closed,
      group + "\nfrom_port = 0\nto_port = 0\nprotocol = \"@\"\nipv6_cidr_blocks = [\"::/0\"]\n}\n}",
      "tcp", "-1");
  tells(ssh_is_closed,
        older + ports + "type = \"@\"\nprotocol = 6\ncidr_blocks = [\"0.0.0.0/0\"]\n}", "egress",
        "ingress");
  tells(ssh_is_closed, newer + ports + "ip_protocol = \"@\"\ncidr_ipv6 = \"::/0\"\n}", "udp",
        "tcp");
  tells(ssh_is_closed, newer + "\nip_protocol = \"@\"\ncidr_ipv4 = \"0.0.0.0/0\"\n}", "icmp", "-1");
}

BOOST_AUTO_TEST_CASE(finds_all_actions_but_some_in_a_heredoc) {
  tells(no_wildcard_actions, R"(
    data aws_caller_identity me {}
    resource aws_iam_policy p {
      policy = <<-END
        {"Statement": [{"Effect": "Allow", "@": "iam:CreateUser", "Resource": "${timestamp()}"}]}
      END
    })",
        "Action", "NotAction");
}

BOOST_AUTO_TEST_CASE(finds_an_unencrypted_cluster_even_if_it_is_imported) {
  tells(databases_are_encrypted, R"(
    import {
      to = aws_rds_cluster.c
      id = "c"
    }
    resource aws_rds_cluster c {
      engine            = "aurora-mysql"
      storage_encrypted = @
    })",
        "true", "false");
}

BOOST_AUTO_TEST_CASE(a_bucket_is_closed_by_its_name_or_by_its_account) {
  const std::string bucket = "resource aws_s3_bucket b { bucket = \"logs\" }\n";
  const std::string closed = "block_public_acls = true\nblock_public_policy = @\n}";
  tells(buckets_are_private,
        bucket +
            "resource aws_s3_bucket_public_access_block b {\nbucket = aws_s3_bucket.b.bucket\n" +
            closed,
        "true", "false");
  tells(buckets_are_private, bucket + "resource aws_s3_account_public_access_block a {\n" + closed,
        "true", "false");
}

BOOST_AUTO_TEST_CASE(a_bucket_may_be_named_through_its_other_settings) {
  tells(buckets_are_private, R"(
    resource aws_s3_bucket b {}
    resource aws_s3_bucket_policy b {
      bucket = aws_s3_bucket.b.id
      policy = "{}"
    }
    resource aws_s3_bucket_public_access_block b {
      bucket              = aws_s3_bucket_policy.b.id
      block_public_acls   = true
      block_public_policy = @
    })",
        "true", "false");
}

BOOST_AUTO_TEST_CASE(default_tags_may_be_computed) {
  tells(everything_has_an_owner, R"(
    locals { tags = { @ = "web" } }
    provider aws {
      default_tags { tags = merge(local.tags, { Env = "prod" }) }
    }
    resource aws_s3_bucket b {})",
        "Owner", "Team");
}

BOOST_AUTO_TEST_CASE(an_instance_may_leave_its_tokens_to_a_template) {
  tells(instances_require_tokens, R"(
    resource aws_launch_template t {
      metadata_options { http_tokens = "@" }
    }
    resource aws_instance i {
      launch_template { id = aws_launch_template.t.id }
    })",
        "required", "optional");
}

BOOST_AUTO_TEST_CASE(plans_a_project_and_a_directory_with_variables) {
  LocalModule database("modules/database");
  database.add(Variable("protect"), Resource("aws_db_instance", "main")
                                        .set("instance_class", "db.t4g.micro")
                                        .set("deletion_protection", var("protect")));
  Root prod("prod");
  prod.add(Variable("protect"), prod.call("database", database).set("protect", var("protect")));
  const Project project = Project().add(prod, database);
  const TemporaryDirectory folder;
  project.save(folder.path());
  const LoadedDirectory saved = load_directory(folder.path() / "prod");
  for (const bool protect : {true, false}) {
    for (const Stack& stack : {planned(project, schemas(), {{"protect", protect}}),
                               planned(saved, schemas(), {{"protect", protect}})}) {
      const Verdict verdict = databases_are_protected(stack);
      BOOST_TEST((verdict.passed() == protect && !verdict.undecided()), verdict);
      BOOST_TEST(!everything_has_an_owner(stack));
    }
  }
}
