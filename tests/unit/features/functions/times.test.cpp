// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace evaluate_time_functions_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_time_functions)

BOOST_AUTO_TEST_CASE(formatdate_replaces_placeholders) {
  test_cases({
      {R"(formatdate("YY YYYY M MM MMM MMMM D DD", "0987-03-04T00:00:00Z"))",
       R"("87 0987 3 03 Mar March 4 04")"},
      {R"(formatdate("EEE EEEE h hh H HH AA aa", "2024-02-29T00:00:00Z"))",
       R"("Thu Thursday 0 00 12 12 AM am")"},
      {R"(formatdate("H AA aa m mm s ss", "2024-02-29T13:04:05.9Z"))", R"("1 PM pm 4 04 5 05")"},
      {R"(formatdate("Z ZZZ ZZZZ ZZZZZ", "2024-01-01T00:00:00-00:00"))", R"("Z UTC +0000 +00:00")"},
      {R"(formatdate("Z ZZZ", "2024-01-01T00:00:00-00:30"))", R"("-00:30 -0030")"},
      {R"(formatdate("h 'o''clock' ''é 'a''", "2024-01-01T00:00:00Z"))", R"("0 o'clock 'é a'")"},
      {R"(formatdate("YYYY", timestamp()))", "unknown(string)"},
  });
}

BOOST_AUTO_TEST_CASE(formatdate_rejects_other_letters_and_open_quotes) {
  for (const std::string layout : {"x", "YYY", "MMMMM", "DDD", "EE", "A", "ZZ", "'", "'a''b"})
    test_cases({{"formatdate(\"" + layout + R"(", "2024-01-01T00:00:00Z"))", argument_error}});
}

BOOST_AUTO_TEST_CASE(malformed_timestamps_are_errors) {
  for (const std::string stamp :
       {"", "2024-01-01", "2023-02-29T00:00:00Z", "2024-00-01T00:00:00Z", "2024-01-01t00:00:00Z",
        "2024-01-01T24:00:00Z", "2024-01-01T00:00:60Z", "2024-01-01T00:00:00.Z",
        "2024-01-01T00:00:00", "2024-01-01T00:00:00+0100", "2024-01-01T00:00:00+25:00"}) {
    const std::string literal = '"' + stamp + '"';
    test_cases({{"formatdate(\"\", " + literal + ")", argument_error},
                {"timeadd(" + literal + ", \"0\")", call_error},
                {"timecmp(" + literal + ", \"\")", argument_error}});
  }
}

BOOST_AUTO_TEST_CASE(timeadd_keeps_the_zone_and_drops_fractions) {
  test_cases({
      {R"(timeadd("2023-12-31T23:00:00+05:30", "1.5h1m"))", R"("2024-01-01T00:31:00+05:30")"},
      {R"(timeadd("2024-03-01T00:00:00Z", "-1ns"))", R"("2024-02-29T23:59:59Z")"},
      {R"(timeadd("2024-01-01T00:00:00.5Z", "+499ms999us1µs"))", R"("2024-01-01T00:00:01Z")"},
      {R"(timeadd("0000-01-01T00:00:00Z", "-1s"))", R"("-0001-12-31T23:59:59Z")"},
      {R"(timeadd("9999-12-31T23:59:59Z", "1s"))", R"("10000-01-01T00:00:00Z")"},
      {R"(timeadd("1970-01-01T00:00:00Z", "-9223372036854775808ns"))", R"("1677-09-21T00:12:43Z")"},
      {R"(timeadd("1970-01-01T00:00:00Z", "-0"))", R"("1970-01-01T00:00:00Z")"},
  });
}

BOOST_AUTO_TEST_CASE(malformed_and_huge_durations_are_errors) {
  for (const std::string duration :
       {"", "1", "1d", ".s", "1h-1m", "9223372036854775808ns", "9223372036854775809ns", "2562048h",
        "2562047.9h", "2562047h1h"})
    test_cases({{R"(timeadd("2024-01-01T00:00:00Z", ")" + duration + "\")", call_error}});
}

BOOST_AUTO_TEST_CASE(timecmp_compares_instants_and_is_lenient) {
  test_cases({
      {R"(timecmp("2024-01-01T01:00:00+01:00", "2024-01-01T00:00:00Z"))", "0"},
      {R"(timecmp("2024-01-01T00:00:00Z", "2024-01-01T00:00:00.000000001Z"))", "-1"},
      {R"(timecmp("2024-01-01T0:00:00,5-24:60", "2024-01-02T01:00:00Z"))", "1"},
      {R"(timecmp("2024-01-01T00:00:00Z", ""))", argument_error},
      {R"(timeadd("2024-01-01T0:00:00Z", "0"))", call_error},
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_time_functions_tests
