// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include <tfpp/api/evaluate/number.hpp>
#include <tfpp/impl/evaluate/arithmetic.hpp>
#include <tfpp/impl/evaluate/linked/big_numbers.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace evaluate_number_tests {

using namespace tfpp;
using detail::add, detail::divide, detail::multiply, detail::remainder, detail::subtract;
using tfpp_test::needs_linked_libraries;
using WithoutLibrary = tfpp_test::Unlinked<detail::BigNumbers>;

std::string text_of(const std::optional<EvaluatedNumber>& number) {
  return number ? number->text() : "nothing";
}
std::string read(std::string_view text) { return text_of(EvaluatedNumber::parse(text)); }
EvaluatedNumber number_of(std::string_view text) { return EvaluatedNumber::parse(text).value(); }

constexpr EvaluatedNumber seven(7);
constexpr std::optional<EvaluatedNumber> quarter = divide(EvaluatedNumber(1), EvaluatedNumber(4));
static_assert(multiply(*quarter, EvaluatedNumber(28)) == seven && *quarter < seven);
static_assert(subtract(*add(seven, seven), *detail::negated(seven))->integer() == 21);
static_assert(remainder(seven, EvaluatedNumber(4))->integer() == 3);
static_assert(!divide(seven, EvaluatedNumber(3)) && !detail::negated(EvaluatedNumber()));
static_assert(sizeof(EvaluatedNumber) <= 16);

BOOST_AUTO_TEST_SUITE(evaluate_number)

BOOST_AUTO_TEST_CASE(strings_are_read_and_written_as_terraform_does) {
  const WithoutLibrary unlinked;
  BOOST_TEST(read("0") == "0");
  BOOST_TEST(read("+12") == "12");
  BOOST_TEST(read("-1.50") == "-1.5");
  BOOST_TEST(read(".25") == "0.25");
  BOOST_TEST(read("3.") == "3");
  BOOST_TEST(read("1.5e3") == "1500");
  BOOST_TEST(read("1e-3") == "0.001");
  BOOST_TEST(read("-12e-1") == "-1.2");
  BOOST_TEST(read("999999999999999999") == "999999999999999999");
  BOOST_TEST(read("1000000000000000000000.000") == "1000000000000000000000");
  BOOST_TEST(read("-0.0") == "-0");
  BOOST_TEST(read("inf") == "+Inf");
  BOOST_TEST(read("-Inf") == "-Inf");
}

BOOST_AUTO_TEST_CASE(invalid_or_long_numbers_do_not_parse_without_the_library) {
  const WithoutLibrary unlinked;
  for (const std::string_view text :
       {"", "x", "0x10", "1_000", "1e", "-", ".", "1p4", "1000000000000000001",
        "12345678901234567890123", "1e100", "1e-100", "1e99999999999"}) {
    BOOST_TEST(read(text) == "nothing", text);
  }
}

BOOST_AUTO_TEST_CASE(numbers_are_compared_whatever_their_exponents) {
  BOOST_TEST((number_of("1e30") > number_of("999999999999999999")));
  BOOST_TEST((number_of("-1e30") < number_of("1e-30")));
  BOOST_TEST((number_of("0.1") < number_of("0.11")));
  BOOST_TEST((number_of("-0.1") > number_of("-0.11")));
  BOOST_TEST((number_of("100") == number_of("1e2")));
  BOOST_TEST((number_of("0") < number_of("1e-60")));
  BOOST_TEST((number_of("999999999999999999e-60") < number_of("1e-42")));
}

BOOST_AUTO_TEST_CASE(exact_results_are_calculated) {
  const WithoutLibrary unlinked;
  BOOST_TEST(text_of(add(number_of("0.5"), number_of("1e3"))) == "1000.5");
  BOOST_TEST(text_of(subtract(number_of("1"), number_of("1.25"))) == "-0.25");
  BOOST_TEST(text_of(multiply(number_of("-1.5"), number_of("4"))) == "-6");
  BOOST_TEST(text_of(divide(number_of("1"), number_of("-8"))) == "-0.125");
  BOOST_TEST(text_of(divide(number_of("100"), number_of("5"))) == "20");
  BOOST_TEST(text_of(divide(number_of("1.5"), number_of("0.5"))) == "3");
  BOOST_TEST(text_of(divide(number_of("1"), number_of("10"))) == "0.1");
  BOOST_TEST(text_of(remainder(number_of("-7"), number_of("3"))) == "-1");
  BOOST_TEST(text_of(remainder(number_of("7"), number_of("0"))) == "7");
  BOOST_TEST(text_of(detail::negated(number_of("0.1"))) == "-0.1");
}

BOOST_AUTO_TEST_CASE(rounding_needs_the_library) {
  const WithoutLibrary unlinked;
  BOOST_TEST(text_of(add(number_of("0.1"), number_of("0.2"))) == "nothing");
  BOOST_TEST(text_of(multiply(number_of("0.1"), number_of("10"))) == "nothing");
  BOOST_TEST(text_of(divide(number_of("1"), number_of("3"))) == "nothing");
  BOOST_TEST(text_of(divide(EvaluatedNumber(1), EvaluatedNumber(10))) == "nothing");
  BOOST_TEST(text_of(remainder(number_of("7.5"), number_of("2"))) == "nothing");
}

BOOST_AUTO_TEST_CASE(nothing_overflows) {
  const WithoutLibrary unlinked;
  const EvaluatedNumber large = number_of("999999999999999999");
  BOOST_TEST(text_of(add(large, large)) == "nothing");
  BOOST_TEST(text_of(multiply(large, large)) == "nothing");
  BOOST_TEST(text_of(add(number_of("1e60"), number_of("1"))) == "nothing");
  BOOST_TEST(text_of(multiply(number_of("1e60"), number_of("10"))) == "nothing");
  BOOST_TEST(text_of(divide(number_of("999999999999999999"), number_of("1024"))) == "nothing");
}

BOOST_AUTO_TEST_CASE(zero_has_a_sign) {
  const WithoutLibrary unlinked;
  const EvaluatedNumber zero(0);
  const EvaluatedNumber minus = detail::negated(zero).value();
  BOOST_TEST((minus == zero && minus.is_zero() && !minus.is_negative()));
  BOOST_TEST(text_of(multiply(zero, number_of("-1"))) == "-0");
  BOOST_TEST(text_of(multiply(number_of("0.1"), minus)) == "-0");
  BOOST_TEST(text_of(divide(zero, number_of("-1"))) == "-0");
  BOOST_TEST(text_of(subtract(minus, zero)) == "-0");
  BOOST_TEST(text_of(add(minus, zero)) == "0");
  BOOST_TEST(text_of(add(minus, number_of("0.1"))) == "0.1");
  BOOST_TEST(text_of(remainder(minus, seven)) == "-0");
  BOOST_TEST(text_of(subtract(number_of("1"), number_of("1"))) == "0");
}

BOOST_AUTO_TEST_CASE(infinities_are_numbers) {
  const WithoutLibrary unlinked;
  const EvaluatedNumber endless = divide(seven, EvaluatedNumber(0)).value();
  BOOST_TEST((endless.is_infinite() && !endless.is_integer() && !endless.is_zero()));
  BOOST_TEST((endless == number_of("inf") && endless > seven && number_of("-inf") < seven));
  BOOST_TEST(text_of(subtract(seven, endless)) == "-Inf");
  BOOST_TEST(text_of(multiply(endless, number_of("-0.1"))) == "-Inf");
  BOOST_TEST(text_of(divide(number_of("-1"), endless)) == "-0");
  BOOST_TEST(text_of(subtract(endless, endless)) == "nothing");
}

BOOST_AUTO_TEST_CASE(long_numbers_are_rounded_to_512_bits, *needs_linked_libraries()) {
  BOOST_TEST(read("-12345678901234567890123.50") == "-12345678901234567890123.5");
  BOOST_TEST(read("1e100") == "1" + std::string(100, '0'));
  BOOST_TEST(read("1e-100") == "0." + std::string(99, '0') + "1");
  BOOST_TEST(read("1.5p+4") == "24");
  BOOST_TEST(read("0." + std::string(200, '9')) == "1");
  for (const std::string_view text : {"1e1234", "1e-1234", "1e2000", "1e-2000", "1e1000000000"})
    BOOST_TEST(read(text) == "nothing", text);
}

BOOST_AUTO_TEST_CASE(a_result_has_the_larger_precision, *needs_linked_libraries()) {
  const EvaluatedNumber one(1);
  BOOST_TEST(text_of(divide(one, EvaluatedNumber(3))) == "0.33333333333333333334");
  BOOST_TEST(text_of(divide(one, number_of("3"))) == "0." + std::string(154, '3') + "5");
  BOOST_TEST(text_of(add(number_of("0.1"), number_of("0.2"))) == "0.3");
  BOOST_TEST(text_of(remainder(number_of("-7.5"), number_of("2"))) == "-1.5");
  const EvaluatedNumber most(2'147'483'647);
  BOOST_TEST(text_of(multiply(*multiply(most, most), most)) == "9903520300447984150353281023");
}

BOOST_AUTO_TEST_CASE(long_integers_convert_if_they_fit, *needs_linked_libraries()) {
  using Limits = std::numeric_limits<std::int64_t>;
  BOOST_TEST((number_of("9223372036854775807").integer() == Limits::max()));
  BOOST_TEST((number_of("-9223372036854775808").integer() == Limits::min()));
  for (const std::string_view text : {"9223372036854775808", "-9223372036854775809", "1e99"})
    BOOST_TEST((number_of(text).is_integer() && !number_of(text).integer()), text);
}

BOOST_AUTO_TEST_CASE(a_long_number_outlives_its_copies, *needs_linked_libraries()) {
  EvaluatedNumber kept = number_of("1e-70");
  {
    EvaluatedNumber original = number_of("1000000000000000001");
    kept = original;
    const EvaluatedNumber moved = std::move(original);
    BOOST_TEST((moved == kept));
  }
  BOOST_TEST(kept.text() == "1000000000000000001");
}

BOOST_AUTO_TEST_CASE(integers_are_distinguished_from_fractions) {
  BOOST_TEST(number_of("1e3").integer().value() == std::int64_t{1000});
  BOOST_TEST(!number_of("1.5").integer());
  BOOST_TEST(!number_of("1e30").integer());
  BOOST_TEST(number_of("1e30").is_integer());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_number_tests
