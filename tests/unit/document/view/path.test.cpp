// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/view/path.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace testing_path_tests {

using namespace tfpp;

std::string steps(std::string_view path) {
  std::string out;
  for (const detail::PathStep& step : detail::read_path(path))
    out += step.is_index ? "#" + std::to_string(step.index) + ";" : step.name + ";";
  return out;
}

std::string rejected(std::string_view path) {
  try {
    return "accepted: " + steps(path);
  } catch (const Error& error) {
    const std::string what = error.what();
    return what.substr(0, what.find(';'));
  }
}

BOOST_AUTO_TEST_SUITE(path)

BOOST_AUTO_TEST_CASE(parses_names_indexes_and_keys) {
  BOOST_TEST(steps("") == "");
  BOOST_TEST(steps("ami") == "ami;");
  BOOST_TEST(steps("tags.Name") == "tags;Name;");
  BOOST_TEST(steps("ebs_block_device[10].volume_size") == "ebs_block_device;#10;volume_size;");
  BOOST_TEST(steps("a[0][1]") == "a;#0;#1;");
  BOOST_TEST(steps("[0].a") == "#0;a;");
  BOOST_TEST(steps(R"(tags["a.b/c"].d)") == "tags;a.b/c;d;");
  BOOST_TEST(steps(R"(tags["a\"]b"])") == "tags;a\"]b;");
  BOOST_TEST(steps("tags.with-dash.é") == "tags;with-dash;é;");
}

BOOST_AUTO_TEST_CASE(rejects_a_malformed_path_with_a_reason) {
  BOOST_TEST(rejected(".a") == "\".a\" is not a valid path: a name is missing");
  BOOST_TEST(rejected("a.") == "\"a.\" is not a valid path: a name is missing");
  BOOST_TEST(rejected("a..b") == "\"a..b\" is not a valid path: a name is missing");
  BOOST_TEST(rejected("a[0]b") == "\"a[0]b\" is not a valid path: expected a dot between names");
  BOOST_TEST(rejected("a[0") == "\"a[0\" is not a valid path: a bracket is not closed");
  BOOST_TEST(rejected("a[") ==
             "\"a[\" is not a valid path: expected an index or a quoted key in the brackets");
  BOOST_TEST(rejected("a[-1]") ==
             "\"a[-1]\" is not a valid path: expected an index or a quoted key in the brackets");
  BOOST_TEST(
      rejected("a[99999999999999999999]") ==
      "\"a[99999999999999999999]\" is not a valid path: expected an index or a quoted key in the "
      "brackets");
  BOOST_TEST(rejected("a[\"b]") ==
             "\"a[\"b]\" is not a valid path: expected a quoted key in the brackets");
  BOOST_TEST(rejected("a[\"${b}\"]") ==
             "\"a[\"${b}\"]\" is not a valid path: expected a quoted key in the brackets");
  BOOST_TEST(rejected("a]") == "\"a]\" is not a valid path: expected a dot between names");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_path_tests
