// SPDX-License-Identifier: BSL-1.0
// Runs the guards on roots whose account, workspace or build outputs are not known. Law G5: no
// guard passes because of a value that the user did not give.
#include "guards.hpp"
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/temporary_directory.hpp>

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <string>

using namespace guards;

namespace {

Stack stack_of(const std::string& text, const Deployment& deployment = {}) {
  static const Schemas schemas = *load_schemas(GUARD_SCHEMAS);
  const TemporaryDirectory folder;
  std::ofstream(folder.path() / "main.tf") << text;
  return planned(load_directory(folder.path()), schemas, deployment);
}

bool fails(const Verdict& verdict) { return !verdict.passed() && !verdict.undecided(); }

bool says(const Verdict& verdict, const char* part) { return verdict.message().contains(part); }

std::string open_group(const std::string& count, const std::string& range = R"("0.0.0.0/0")") {
  return "resource aws_security_group g {\ncount = " + count +
         "\ningress {\nfrom_port = 22\nto_port = 22\nprotocol = \"tcp\"\ncidr_blocks = [" + range +
         "]\n}\n}\n";
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_verdict_that_needs_the_account_asks_for_it) {
  const std::string text = "data aws_caller_identity me {}\n" +
                           open_group(R"(data.aws_caller_identity.me.account_id == "1" ? 1 : 0)");
  const Verdict unknown = ssh_is_closed(stack_of(text));
  BOOST_TEST((unknown.undecided() && says(unknown, "Pass the account")), unknown);
  BOOST_TEST(fails(ssh_is_closed(stack_of(text, {.account = "1"}))));
  BOOST_TEST(ssh_is_closed(stack_of(text, {.account = "2"})));
  BOOST_TEST(databases_are_private(stack_of(text)));
}

BOOST_AUTO_TEST_CASE(only_a_provider_with_the_same_credentials_gets_the_account) {
  const auto verdict = [](const std::string& first, const std::string& second,
                          const Deployment& given = {.account = "1"}) {
    return ssh_is_closed(stack_of(
        "variable v { type = string }\nprovider aws {\n" + first +
            "\n}\nprovider aws {\nalias = \"b\"\n" + second +
            "\n}\ndata aws_caller_identity a {}\ndata aws_caller_identity b { provider = aws.b "
            "}\n" +
            open_group("data.aws_caller_identity.a.id == data.aws_caller_identity.b.id ? 0 : 1"),
        given));
  };
  const std::string role = R"(assume_role { role_arn = "deploy" })";
  BOOST_TEST(verdict("", R"(region = "us-east-1")"));
  BOOST_TEST(verdict(role, role));
  BOOST_TEST(verdict("", role).undecided());
  BOOST_TEST(verdict(role, "").undecided());
  BOOST_TEST(verdict("", "profile = var.v").undecided());
  Deployment both{.account = "1"};
  both.mocks.data("data.aws_caller_identity.b", {{"id", "2"}});
  BOOST_TEST(fails(verdict("", role, both)));
}

BOOST_AUTO_TEST_CASE(a_verdict_that_needs_the_workspace_asks_for_it) {
  const std::string text = open_group(R"(terraform.workspace == "prod" ? 1 : 0)");
  const Verdict unknown = ssh_is_closed(stack_of(text));
  BOOST_TEST((unknown.undecided() && says(unknown, "pass the workspace")), unknown);
  BOOST_TEST(fails(ssh_is_closed(stack_of(text, {.workspace = "prod"}))));
  BOOST_TEST(ssh_is_closed(stack_of(text, {.workspace = "dev"})));
}

BOOST_AUTO_TEST_CASE(no_id_or_arn_decides_anything) {
  for (const std::string name : {"id", "arn"}) {
    const Stack stack = stack_of("resource aws_s3_bucket b {}\n" +
                                 open_group("aws_s3_bucket.b." + name + R"( == "arn:x" ? 1 : 0)"));
    BOOST_TEST(ssh_is_closed(stack).undecided());
  }
}

BOOST_AUTO_TEST_CASE(an_arn_is_no_star_and_breaks_no_policy_from_a_template) {
  const Stack stack = stack_of(R"(
    resource aws_s3_bucket b { for_each = toset(["blue"]) }
    resource aws_iam_role r {
      assume_role_policy = jsonencode(jsondecode(<<-END
        {"Statement": [{"Effect": "Allow", "Principal": {"AWS": "${aws_s3_bucket.b["blue"].arn}"}}]}
      END
      ))
    })");
  BOOST_TEST(no_role_trusts_everyone(stack));
}

BOOST_AUTO_TEST_CASE(a_bucket_with_an_unknown_name_is_told_from_another) {
  const auto guard = [](const std::string& second) {
    return buckets_are_private(stack_of(R"(
      resource aws_s3_bucket a { bucket = "a-${terraform.workspace}" }
      resource aws_s3_bucket b {}
      resource aws_s3_bucket_public_access_block both {
        for_each            = { a = aws_s3_bucket.a.bucket, b = )" +
                                        second + R"( }
        bucket              = each.value
        block_public_acls   = true
        block_public_policy = true
      })"));
  };
  BOOST_TEST(guard(R"(try(aws_s3_bucket.b.id, ""))"));
  BOOST_TEST(fails(guard("aws_s3_bucket.a.id")));
  BOOST_TEST(fails(guard(R"("logs")")));
}

BOOST_AUTO_TEST_CASE(each_object_counts_with_its_own_provider) {
  const std::string audit = R"(
    provider aws {
      alias = "audit"
      assume_role { role_arn = "arn:aws:iam::444455556666:role/ci" }
      default_tags { tags = { Owner = "security" } }
    }
    resource aws_s3_account_public_access_block audit {
      provider            = aws.audit
      block_public_acls   = true
      block_public_policy = true
    }
    data aws_caller_identity me {}
  )";
  const Stack apart = stack_of(audit + "resource aws_s3_bucket b {}");
  const Stack together = stack_of(audit + "resource aws_s3_bucket b { provider = aws.audit }");
  for (const auto guard : {buckets_are_private, everything_has_an_owner}) {
    BOOST_TEST(fails(guard(apart)));
    BOOST_TEST(guard(together));
  }
}

BOOST_AUTO_TEST_CASE(a_closed_account_covers_the_buckets_that_are_left_out) {
  const std::string text = R"(
    variable names { type = set(string) }
    resource aws_s3_bucket b { for_each = var.names }
    resource aws_s3_account_public_access_block all {
      block_public_acls   = true
      block_public_policy = true
    }
  )";
  BOOST_TEST(buckets_are_private(stack_of(text)));
  BOOST_TEST(buckets_are_private(stack_of(text + "provider aws { profile = \"shop\" }")));
  BOOST_TEST(buckets_are_private(stack_of(text + "provider aws { alias = \"west\" }")));
  BOOST_TEST(buckets_are_private(stack_of(text + R"(
    provider aws {
      alias   = "audit"
      profile = "audit"
    }
    resource aws_s3_bucket other {
      provider = aws.audit
      for_each = var.names
    })"))
                 .undecided());
}

BOOST_AUTO_TEST_CASE(a_bucket_needs_its_own_block_if_that_of_the_account_is_in_doubt) {
  const auto closed_if = [](const std::string& on) {
    return "block_public_acls = " + on + "\nblock_public_policy = " + on + "\n}\n";
  };
  const std::string account = "resource aws_s3_account_public_access_block all {\n";
  const std::string own =
      "resource aws_s3_bucket_public_access_block logs {\nbucket = aws_s3_bucket.logs.id\n" +
      closed_if("true");
  const std::string other_account = R"(
    provider aws { profile = terraform.workspace == "prod" ? "prod" : null }
    provider aws { alias = "west" }
    resource aws_s3_bucket logs { provider = aws.west }
  )";
  for (const std::string& text :
       {"variable strict {}\nresource aws_s3_bucket logs {}\n" + account + closed_if("var.strict"),
        other_account + account + closed_if("true")}) {
    BOOST_TEST(buckets_are_private(stack_of(text + own)));
    const Verdict open = buckets_are_private(stack_of(text));
    BOOST_TEST((fails(open) && says(open, "aws_s3_bucket.logs")), open);
  }
}

BOOST_AUTO_TEST_CASE(the_range_of_a_vpc_is_not_the_internet_and_decides_nothing_else) {
  const std::string vpc = "data aws_vpc v {}\n";
  const std::string range = "data.aws_vpc.v.cidr_block";
  BOOST_TEST(ssh_is_closed(stack_of(vpc + open_group("1", range))));
  BOOST_TEST(ssh_is_closed(stack_of("data aws_vpc v { cidr_block = \"10.0.0.0/20\" }\n" +
                                    open_group(range + R"( == "10.0.0.0/20" ? 0 : 1)"))));
  for (const std::string& condition :
       {range + R"( == "10.0.0.0/20")", "endswith(" + range + R"(, "/20"))",
        "contains([\"10.0.0.0/20\"], " + range + ")", "split(\"/\", " + range + ")[1] > 16"}) {
    const std::string group = open_group(condition + " ? 1 : 0");
    const Verdict verdict = ssh_is_closed(stack_of(vpc + group));
    BOOST_TEST((verdict.undecided() && says(verdict, "data.aws_vpc.v")), verdict);
  }
}

BOOST_AUTO_TEST_CASE(no_owner_of_images_is_our_own_without_an_account) {
  const std::string text = R"(data aws_ami a { owners = ["000000000000"] })";
  BOOST_TEST(fails(images_are_our_own(stack_of(text))));
  BOOST_TEST(images_are_our_own(stack_of(text, {.account = own_account})));
}

BOOST_AUTO_TEST_CASE(an_empty_source_makes_no_replica) {
  BOOST_TEST(fails(databases_are_encrypted(stack_of(
      "resource aws_db_instance d {\ninstance_class = \"a\"\nreplicate_source_db = \"\"\n}"))));
}

BOOST_AUTO_TEST_CASE(a_failure_shows_only_what_breaks_the_rule) {
  const Stack stack = stack_of(R"(
    resource aws_rds_cluster c { engine = "aurora-mysql" }
    resource aws_iam_role r {
      assume_role_policy = "{}"
      inline_policy {
        policy = jsonencode({Statement = [{Effect = "Allow", Action = "*", Resource = aws_rds_cluster.c.arn}]})
      }
    })");
  BOOST_TEST(says(databases_are_encrypted(stack), "storage_encrypted: nothing"));
  BOOST_TEST(
      says(no_wildcard_actions(stack), ")\n    inline_policy[0].policy.Statement[0].Effect"));
}

BOOST_AUTO_TEST_CASE(an_exemption_needs_an_object_and_a_reason) {
  const Stack stack = stack_of(open_group("2"));
  BOOST_TEST(says(ssh_is_closed(stack), "main.tf:1)\n    ingress"));
  BOOST_TEST(says(ssh_is_closed(stack), "cidr_blocks[0]: \"0.0.0.0/0\""));
  BOOST_TEST(with_exemptions(ssh_is_closed, stack, {{"aws_security_group.g", "The way in."}}));
  BOOST_TEST(fails(with_exemptions(ssh_is_closed, stack, {{"aws_security_group.g[0]", "One."}})));
  BOOST_TEST(
      says(with_exemptions(ssh_is_closed, stack, {{"aws_security_group.g", ""}}), "a reason"));
  BOOST_TEST(says(with_exemptions(images_are_our_own, stack, {{"aws_vpc.gone", "Old."}}),
                  "aws_vpc.gone matches nothing"));
}
