// SPDX-License-Identifier: BSL-1.0
#include "support/written_file.hpp"
#include <tfpp/access.hpp>
#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_mock_provider_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(mock_provider)

BOOST_AUTO_TEST_CASE(writes_mocks_and_overrides) {
  const auto fake = MockProvider("aws")
                        .alias("fake")
                        .source("./mocks")
                        .override_during(Command::plan)
                        .mock_resource(MockResource("aws_instance").defaults({{"id", "i-1"}}))
                        .mock_resource(MockResource("aws_vpc").override_during(Command::apply))
                        .mock_data(MockData("aws_ami").defaults({{"ids", List{"a"}}}))
                        .override_resource(OverrideResource(resource("aws_vpc", "main")))
                        .override_data(OverrideData(data("aws_ami", "base")));
  BOOST_TEST(
      written_in<TestFile>(fake) ==
      R"({"mock_provider":{"aws":{"alias":"fake","source":"./mocks","override_during":"plan",)"
      R"("mock_resource":{"aws_instance":{"defaults":{"id":"i-1"}},)"
      R"("aws_vpc":{"override_during":"apply"}},)"
      R"("mock_data":{"aws_ami":{"defaults":{"ids":["a"]}}},)"
      R"("override_resource":{"target":"aws_vpc.main"},)"
      R"("override_data":{"target":"data.aws_ami.base"}}}})");
  BOOST_TEST(fake.ref().text() == "aws.fake");
  BOOST_TEST(MockProvider("aws").ref().text() == "aws");
}

BOOST_AUTO_TEST_CASE(mocks_ephemeral_resources) {
  const auto fake = MockProvider("aws")
                        .mock_ephemeral(MockEphemeral("aws_secret").defaults({{"value", "x"}}))
                        .override_ephemeral(
                            OverrideEphemeral(ephemeral("aws_secret", "s")).values({{"value", 1}}));
  BOOST_TEST(
      written_in<TestFile>(fake) ==
      R"({"mock_provider":{"aws":{"mock_ephemeral":{"aws_secret":{"defaults":{"value":"x"}}},)"
      R"("override_ephemeral":{"target":"ephemeral.aws_secret.s","values":{"value":1}}}}})");
  BOOST_TEST(written_in<MockFile>(MockEphemeral("a"), OverrideEphemeral(ephemeral("a", "b"))) ==
             R"({"mock_ephemeral":{"a":{}},"override_ephemeral":{"target":"ephemeral.a.b"}})");
}

BOOST_AUTO_TEST_CASE(supports_for_each_in_opentofu) {
  const auto many = MockProvider("aws").alias("a").for_each(var("regions"));
  BOOST_TEST(says(written_in<TestFile>(many), {R"("for_each":"${var.regions}")"}));
}

BOOST_AUTO_TEST_CASE(rejects_mocking_a_type_twice) {
  const auto twice = MockProvider("a").mock_data(MockData("b")).mock_data(MockData("b"));
  BOOST_TEST(rejects([&] { return TestFile().add(twice); },
                     {"mock_provider \"a\": mock_data \"b\" is declared twice", line_of(twice),
                      "unique within a block"}));
  const auto other = MockProvider("a").mock_data(MockData("b")).mock_resource(MockResource("b"));
  BOOST_TEST((written_in<TestFile>(other) != ""));
}

BOOST_AUTO_TEST_CASE(configurations_differ_by_alias_and_have_addresses) {
  TestFile file;
  file.add(MockProvider("a"), MockProvider("a").alias("x").source("./m"));
  BOOST_TEST(rejects([&] { return file.add(MockProvider("a").alias("x")); },
                     {"mock_provider \"a\" with alias \"x\" is declared twice"}));
  BOOST_TEST(file.at("mock_provider.a.x").get("source").as_string() == "./m");
  BOOST_TEST(!file.at("mock_provider.a").get("source"));
  BOOST_TEST(file.at("mock_provider.a.x").address() == "mock_provider.a.x");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_mock_provider_tests
