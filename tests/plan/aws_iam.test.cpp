// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan/aws_iam.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace aws_iam_mock_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::aws_schemas;
using tfpp_test::plan_of;
using tfpp_test::says;
using tfpp_test::with_statement;

Plan planned(const std::string& body, const Schemas* schemas = aws_schemas()) {
  return plan_of(R"(
    resource "aws_s3_bucket" "b" {}
    output "json" { value = data.aws_iam_policy_document.d.json }
    output "minified" { value = data.aws_iam_policy_document.d.minified_json }
    data "aws_iam_policy_document" "d" {
    )" + body + "\n}",
                 {.schemas = schemas, .mocks = with_iam_policy_documents()});
}

BOOST_AUTO_TEST_SUITE(aws_iam_mock)

BOOST_AUTO_TEST_CASE(writes_statements_as_the_provider_does) {
  const std::string body = R"(
    policy_id = "p"
    statement {
      sid       = "Read"
      actions   = ["a:One", "a:Two", "a:One"]
      resources = ["home/&{aws:username}"]
      principals {
        type        = "*"
        identifiers = ["*"]
      }
      condition {
        test     = "Bool"
        variable = "tls"
        values   = [false]
      }
    }
    statement {
      effect      = "Deny"
      actions     = []
      not_actions = ["b"]
      not_principals {
        type        = "AWS"
        identifiers = ["*"]
      }
    })";
  for (const Schemas* schemas : {aws_schemas(), static_cast<const Schemas*>(nullptr)}) {
    BOOST_TEST(
        output_is(planned(body, schemas), "minified",
                  R"({"Version":"2012-10-17","Id":"p","Statement":[{"Sid":"Read","Effect":"Allow",)"
                  R"("Action":["a:Two","a:One"],"Resource":"home/${aws:username}","Principal":"*",)"
                  R"("Condition":{"Bool":{"tls":"false"}}},)"
                  R"({"Effect":"Deny","NotAction":"b","NotPrincipal":{"AWS":"*"}}]})"));
  }
  BOOST_TEST(output_is(planned(""), "json", "{\n  \"Version\": \"2012-10-17\"\n}"));
}

BOOST_AUTO_TEST_CASE(later_documents_replace_statements_by_sid) {
  const Plan plan = planned(R"(
    source_policy_documents = ["", jsonencode({Statement = [{Sid = "A"}, {Sid = "B"}, {Action = "c"}]})]
    override_policy_documents = [jsonencode({Statement = {Sid = "B", Action = ["b"]}})]
    statement { sid = "A" })");
  BOOST_TEST(output_is(plan, "minified",
                       R"({"Version":"2012-10-17","Statement":[{"Sid":"A","Effect":"Allow"},)"
                       R"({"Sid":"B","Action":["b"]},{"Action":"c"}]})"));
}

BOOST_AUTO_TEST_CASE(a_read_that_waits_stays_unknown) {
  const Plan plan = planned("depends_on = [aws_s3_bucket.b]\nstatement { actions = [\"*\"] }");
  BOOST_TEST(output_is(plan, "json", known_after_apply()));
  BOOST_TEST(output_is(plan, "json", with_statement(superset({{"Action", "*"}}))));
}

BOOST_AUTO_TEST_CASE(what_may_be_replaced_or_omitted_cannot_tell) {
  for (const char* body : {"statement { actions = split(\",\", aws_s3_bucket.b.id) }",
                           "override_policy_documents = [aws_s3_bucket.b.policy]\nstatement {}"}) {
    const Plan plan = planned(body);
    BOOST_TEST(plan.ok, plan);
    BOOST_TEST(
        output_is(plan, "json", with_statement(superset({{"Action", anything()}}))).undecided(),
        body);
  }
}

BOOST_AUTO_TEST_CASE(only_an_invalid_document_fails_the_plan) {
  BOOST_TEST(
      says(planned("statement { sid = \"A\" }\nstatement { sid = \"A\" }").diagnostics.text(),
           {"data.aws_iam_policy_document.d", "sid \"A\""}));
  BOOST_TEST(!planned(R"(source_policy_documents = ["{"])"));
  BOOST_TEST(plan_of("locals {}", {.mocks = with_iam_policy_documents()}).diagnostics.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace aws_iam_mock_tests
