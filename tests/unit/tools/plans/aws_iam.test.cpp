// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/api/tools/plans/aws_iam.hpp>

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
    override_policy_documents = [jsonencode({Statement = [{Sid = "B", Action = ["b"]}]})]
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

Plan with_source(const std::string& statement) {
  return planned("source_policy_documents = [jsonencode({ Statement = [" + statement + "] })]");
}

BOOST_AUTO_TEST_CASE(a_condition_on_a_number_is_dropped_with_a_warning) {
  const Plan plan = with_source(
      R"({ Effect = "Deny", Condition = { NumericLessThan = { "s3:TlsVersion" = 1.2 } } },
                                   { Effect = "Allow", Condition = { Bool = { a = true, b = 1 } } })");
  BOOST_TEST(output_is(
      plan, "minified",
      R"({"Version":"2012-10-17","Statement":[{"Effect":"Deny"},{"Effect":"Allow","Condition":{"Bool":{"a":"true"}}}]})"));
  BOOST_TEST(says(
      plan.diagnostics.text(),
      {R"(drops the condition "NumericLessThan" on "s3:TlsVersion" in source_policy_documents[0])"}));
  BOOST_TEST(!with_source("{ Condition = { NumericEquals = { a = [1] } } }").ok);
}

BOOST_AUTO_TEST_CASE(a_source_has_keys_in_any_case_and_any_string_means_everyone) {
  BOOST_TEST(output_is(
      with_source(R"({ effect = "Allow", action = "*", Principal = "arn:aws:iam::1:root" })"),
      "json", with_statement({{"Effect", "Allow"}, {"Action", "*"}, {"Principal", "*"}})));
}

BOOST_AUTO_TEST_CASE(a_source_may_be_a_template_with_unknown_parts) {
  const Plan plan = planned(
      R"(override_policy_documents = ["{\"Statement\": [{\"Action\": \"*\", \"Resource\": \"${aws_s3_bucket.b.arn}\"}]}"])");
  BOOST_TEST(output_is(plan, "json", with_statement(superset({{"Action", "*"}}))));
}

BOOST_AUTO_TEST_CASE(an_unreadable_source_is_named_with_its_line_and_cause) {
  const auto error = [](const std::string& text) {
    return planned(R"(source_policy_documents = ["{}", ")" + text + "\"]").diagnostics.text();
  };
  BOOST_TEST(says(error(R"({\n\"Statement\": [],\n})"),
                  {"In source_policy_documents[1], line 2 is not valid JSON: Trailing comma"}));
  for (const char* text : {R"(// note\n{})", R"(\ufeff{})"})
    BOOST_TEST(says(error(text), {"line 1 is not valid JSON"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace aws_iam_mock_tests
