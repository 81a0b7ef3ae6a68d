// SPDX-License-Identifier: BSL-1.0
#include <tfpp/check.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/format.hpp>
#include <tfpp/load.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>

#include <boost/test/unit_test.hpp>

#include <format>
#include <sstream>
#include <string>
#include <vector>

namespace format_tests {

using namespace tfpp;

void expect_same_text(const auto& result) {
  std::ostringstream stream;
  stream << result;
  BOOST_TEST(!stream.str().empty());
  BOOST_TEST(std::format("{}", result) == stream.str());
}

/// A type of the program, which any stream prints.
struct Own {
  template <class Stream>
  friend Stream& operator<<(Stream& stream, const Own& /*own*/) {
    return stream;
  }
};

BOOST_AUTO_TEST_SUITE(formatting)

BOOST_AUTO_TEST_CASE(each_result_has_the_text_that_a_stream_gets) {
  const Document doc = Document().add(Output("o").value(List{var("missing")}));
  const Diagnostics found = check(doc);
  expect_same_text(found);
  expect_same_text(found[0]);
  expect_same_text(found[0].range);
  expect_same_text(found[0].severity);
  expect_same_text(diff(Document(), doc));
  expect_same_text(*diff(Document(), doc).begin());
  expect_same_text(load("{"));
  expect_same_text(verify(doc));
  expect_same_text(testing::checks_clean(doc));
  expect_same_text(doc);
  expect_same_text(doc.at("output.o"));
  expect_same_text(doc.kind());
  expect_same_text(type("list(string)"));
}

BOOST_AUTO_TEST_CASE(a_width_and_a_container_work_as_for_a_string) {
  BOOST_TEST(std::format("{:>8}", Severity::error) == "   error");
  BOOST_TEST(std::format("{}", std::vector{Severity::error, Severity::note}) ==
             R"(["error", "note"])");
}

BOOST_AUTO_TEST_CASE(the_types_of_a_program_are_left_alone) {
  BOOST_TEST((!std::formattable<Own, char>));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace format_tests
