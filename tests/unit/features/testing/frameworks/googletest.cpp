// SPDX-License-Identifier: BSL-1.0
// Verdicts in GoogleTest.
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

namespace {

using namespace tfpp;
using namespace tfpp::testing;

const Document& doc() {
  static const Document document = Document().add(Output("ip").value(1));
  return document;
}

TEST(Verdicts, PassOrFail) {
  EXPECT_TRUE(has_output(doc(), "ip", with("value", 1)));
  EXPECT_FALSE(has_output(doc(), "op"));
  ASSERT_TRUE(round_trips(doc())) << "and more";
}

TEST(Verdicts, ArePrintedAsTheirMessages) {
  EXPECT_NONFATAL_FAILURE(EXPECT_TRUE(has_output(doc(), "name")),
                          "Actual: false (there is no output \"name\"; found output.ip");
  EXPECT_FATAL_FAILURE(ASSERT_TRUE(none(doc(), outputs())),
                       "expected no matching output, found output.ip");
}

TEST(Verdicts, ThatCannotTellFailEitherWay) {
  EXPECT_NONFATAL_FAILURE(EXPECT_TRUE(Verdict::cannot_tell("cannot tell why")), "cannot tell why");
  EXPECT_NONFATAL_FAILURE(EXPECT_FALSE(Verdict::cannot_tell("cannot tell why")), "cannot tell why");
}

TEST(Verdicts, ShowTheirWarningsWhenTheyPass) {
  const Schemas schemas = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/a": {"resource_schemas": {"a_vm": {"block": {}}}}}})");
  const Plan plan = plan_offline(Document().add(Resource("a_vm", "a")), {.schemas = &schemas});
  ::testing::internal::CaptureStderr();
  EXPECT_TRUE(none(plan, creates("*_bucket")));
  EXPECT_NE(::testing::internal::GetCapturedStderr().find("warning: no known type"),
            std::string::npos);
}

}  // namespace
