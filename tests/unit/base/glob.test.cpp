// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/glob.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace glob_patterns_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(glob_patterns)

BOOST_AUTO_TEST_CASE(patterns_match_any_text_and_single_bytes) {
  using detail::matches_glob;
  for (const std::string_view pattern :
       {"*", "aws_*", "*_web", "a*_w*b", "aws?web", "***", "*a*w*"})
    BOOST_TEST(matches_glob(pattern, "aws_web"), pattern);
  for (const std::string_view pattern : {"", "aws", "aws_web?", "*x*", "?", "aws_web*b"})
    BOOST_TEST(!matches_glob(pattern, "aws_web"), pattern);
  BOOST_TEST(matches_glob("*", ""));
  BOOST_TEST(!matches_glob("?", ""));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace glob_patterns_tests
