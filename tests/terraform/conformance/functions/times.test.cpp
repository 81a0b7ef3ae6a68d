// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace conformance_time_functions_tests {

using namespace tfpp_test;

std::string field(Random& random, int low, int high) {
  const std::string digits = std::to_string(random.between(low, high));
  return digits.size() == 1 ? '0' + digits : digits;
}

std::string timestamp(Random& random) {
  static constexpr std::string_view days[] = {"0000-01-01", "0000-02-29", "1900-02-29",
                                              "2000-02-29", "2100-03-01", "1969-12-31",
                                              "9999-12-31", "2024-04-31"};
  static constexpr std::string_view fractions[] = {
      "", "", "", "", "", "", "", ".5", ".999999999", ".0000000019", ",5"};
  static constexpr std::string_view zones[] = {"Z",      "Z",      "Z",      "Z",      "Z",
                                               "Z",      "Z",      "+00:00", "-00:00", "+05:30",
                                               "-08:00", "-00:01", "+23:59", "+24:00", "-01:60"};
  std::string text(random.pick(days));
  if (random.between(0, 3) != 0) {
    text = std::to_string(random.between(1000, 2999));
    (text += '-') += field(random, 1, 12);
    (text += '-') += field(random, 1, 30);
  }
  (text += 'T') += field(random, 0, 23);
  (text += ':') += field(random, 0, 59);
  (text += ':') += field(random, 0, 60);
  text += random.pick(fractions);
  text += random.pick(zones);
  const int choice = random.between(0, 19);
  const auto at = random.between<std::size_t>(0, text.size() - 1);
  if (choice == 0) text.erase(at, 1);
  if (choice == 1) text[at] = random.pick(std::string_view("09 tz+-:"));
  if (choice == 2) text.erase(text.find('T') + 1, 1);
  return native_string(text);
}

std::string layout(Random& random) {
  static constexpr std::string_view pieces[] = {
      "YY",  "YYYY",    "M",  "MM", "MMM",  "MMMM", "D", "DD", "EEE", "EEEE", "h",    "hh",
      "H",   "HH",      "AA", "aa", "m",    "mm",   "s", "ss", "Z",   "ZZZ",  "ZZZZ", "ZZZZZ",
      "'T'", "'it''s'", "''", "'",  "'a''", "é",    "1", "Y",  "ZZ",  "x"};
  static constexpr std::string_view gaps[] = {"", " ", "-", ":"};
  std::string text;
  for (int i = random.between(0, 6); i > 0; --i) {
    text += random.pick(pieces);
    text += random.pick(gaps);
  }
  return native_string(text);
}

std::string duration(Random& random) {
  static constexpr std::string_view signs[] = {"", "", "-", "+"};
  static constexpr std::string_view counts[] = {"1",
                                                "1",
                                                "24",
                                                "007",
                                                "90",
                                                "8760",
                                                "1.5",
                                                ".25",
                                                "3.",
                                                "0.999999999",
                                                "0.3333333333333333333333",
                                                "2562047",
                                                "1000000000"};
  static constexpr std::string_view units[] = {"h",  "h",  "h",  "m",  "m", "s",
                                               "ms", "us", "µs", "μs", "ns"};
  static constexpr std::string_view odd[] = {"",
                                             "0",
                                             "-0",
                                             "00",
                                             "1",
                                             "1d",
                                             ".h",
                                             "1h 1m",
                                             "1h-1m",
                                             "1e3s",
                                             "1.2.3s",
                                             "9223372036854775807ns",
                                             "9223372036854775808ns",
                                             "-9223372036854775808ns"};
  if (random.between(0, 7) == 0) return native_string(random.pick(odd));
  std::string text(random.pick(signs));
  for (int i = random.between(1, 3); i > 0; --i) {
    text += random.pick(counts);
    text += random.pick(units);
  }
  return native_string(text);
}

std::string format_date(Random& random) {
  return disturbed(random, {layout(random), timestamp(random)});
}
std::string add(Random& random) { return disturbed(random, {timestamp(random), duration(random)}); }
std::string compare(Random& random) {
  const std::string first = timestamp(random);
  const std::string other = timestamp(random);
  // Often only the fraction and the zone differ.
  return disturbed(random, {first, random.flip() ? other : first.substr(0, 20) + other.substr(20)});
}

BOOST_AUTO_TEST_SUITE(conformance_time_functions, *needs_terraform())

BOOST_AUTO_TEST_CASE(random_calls_agree_with_terraform, *random_test()) {
  test_random_calls({{"formatdate", format_date}, {"timeadd", add}, {"timecmp", compare}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_time_functions_tests
