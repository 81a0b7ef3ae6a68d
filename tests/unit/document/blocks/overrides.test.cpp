// SPDX-License-Identifier: BSL-1.0
#include "support/written_file.hpp"
#include <tfpp/blocks/overrides.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

namespace blocks_overrides_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(overrides)

BOOST_AUTO_TEST_CASE(writes_resource_data_and_module_overrides) {
  BOOST_TEST(written_in<TestFile>(OverrideResource(Resource("aws_instance", "web")[0])
                                      .comment("no server")
                                      .values({{"id", "i-1"}, {"tags", {{"a", nullptr}}}})
                                      .override_during(Command::plan),
                                  OverrideData(data("aws_ami", "base")).values({{"id", "ami-1"}}),
                                  OverrideModule(Module("net"))
                                      .outputs({{"vpc_id", "vpc-1"}})
                                      .override_during(Command::apply)) ==
             R"({"override_resource":{"//":"no server","target":"aws_instance.web[0]",)"
             R"("values":{"id":"i-1","tags":{"a":null}},"override_during":"plan"},)"
             R"("override_data":{"target":"data.aws_ami.base","values":{"id":"ami-1"}},)"
             R"("override_module":{"target":"module.net","outputs":{"vpc_id":"vpc-1"},)"
             R"("override_during":"apply"}})");
}

BOOST_AUTO_TEST_CASE(requires_an_address_as_target) {
  BOOST_TEST(
      rejects([] { return OverrideResource("web"); }, {"target", "expected a static reference"}));
  BOOST_TEST(rejects([] { return OverrideModule(var("a") + 1); },
                     {"target", "expected a static reference"}));
}

BOOST_AUTO_TEST_CASE(version_dependent_strings_require_a_target) {
  TestFile file;
  file.add(OverrideResource(resource("a", "b")).values({{"id", "${x}"}, {"n", 1}}));
  BOOST_TEST(rejects([&] { return to_json(file); }, {"override_resource", "values"}));
  const auto written = [&](grammar::Version version) {
    return to_json(
        file, {.layout = Layout::compact, .target = Target{grammar::Product::terraform, version}});
  };
  BOOST_TEST(says(written({1, 14}), {R"("id":"${x}")"}));
  BOOST_TEST(says(written({1, 15}), {R"("id":"$${x}")"}));
}

BOOST_AUTO_TEST_CASE(rejects_overriding_a_target_twice_in_a_file) {
  const OverrideResource one(resource("a", "b"));
  const OverrideResource two(resource("a", "b"));
  BOOST_TEST(rejects([&] { return TestFile().add(one, two); },
                     {"override_resource with target \"a.b\"", line_of(one), line_of(two),
                      "unique within a test file"}));
  BOOST_TEST((written_in<TestFile>(one, OverrideData(data("a", "b"))) != ""));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_overrides_tests
