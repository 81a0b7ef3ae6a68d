// SPDX-License-Identifier: BSL-1.0
// The result of == on blocks and values serves C++ as a bool does.
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <concepts>
#include <format>
#include <functional>
#include <map>
#include <optional>
#include <sstream>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

namespace sameness_tests {

using namespace tfpp;

template <class T>
struct Holder {
  T member;
  bool operator==(const Holder&) const = default;
};

template <class T>
void check_conditions(const T& a, const T& b) {
  BOOST_TEST(a == T(a));
  BOOST_TEST(a != b);
  BOOST_TEST((a != b));
  BOOST_TEST(!(a == b));
  BOOST_TEST((a == b) == false);
  BOOST_TEST((a == b) != (a != b));
  BOOST_TEST((a == b || b == T(b)));
  BOOST_TEST(!(a != b && b == a));
  BOOST_CHECK(a != b);
  BOOST_CHECK_EQUAL(a, a);
  BOOST_CHECK_NE(a, b);
  const bool differs = a != b;
  auto changed = a == b;
  changed = differs;
  BOOST_TEST(changed);
  BOOST_TEST((std::ostringstream() << std::boolalpha << (a == b)).str() == "false");
  BOOST_TEST(std::format("{}", a != b) == "true");
  const std::function<bool(const T&)> is_a = [&](const T& one) { return one == a; };
  BOOST_TEST(!is_a(b));
  const std::vector<T> none;
  BOOST_TEST(!(!none.empty() && none.at(0) == a));
  BOOST_TEST((bool(a != b) || none.at(0) == a));
}

template <class T>
void check_containers(const T& a, const T& b) {
  static_assert(std::equality_comparable<T>);
  const std::vector<T> both{a, b};
  BOOST_TEST((std::ranges::find(both, b) == both.begin() + 1));
  BOOST_TEST(std::count(both.begin(), both.end(), a) == 1);
  BOOST_TEST(std::ranges::any_of(both, [&](const T& one) { return one != a; }));
  BOOST_TEST(both == std::vector<T>(both), boost::test_tools::per_element());
  const auto check = [](const auto& x, const auto& y) {
    BOOST_TEST((x == auto(x) && x != y && !(x == y)));
  };
  check(both, std::vector<T>{b, a});
  check(std::optional<T>(a), std::optional<T>(b));
  check(std::map<int, T>{{1, a}}, std::map<int, T>{{1, b}});
  check(std::variant<std::monostate, T>(a), std::variant<std::monostate, T>(b));
  check(std::pair(a, a), std::pair(a, b));
  check(std::tuple(1, a), std::tuple(1, b));
  check(Holder<T>{a}, Holder<T>{b});
}

template <class T>
void check_all(const T& a, const T& b) {
  check_conditions(a, b);
  check_containers(a, b);
}

BOOST_AUTO_TEST_SUITE(sameness)

BOOST_AUTO_TEST_CASE(blocks_and_values_compare_in_tests_and_containers) {
  check_all(Variable("a"), Variable("b"));
  check_all(Body().set("a", 1), Body().set("a", 2));
  check_all(Value(1), Value(var("a")));
  check_all(Variable("a").view(), Variable("b").view());
}

BOOST_AUTO_TEST_CASE(the_advice_of_the_compile_error_works) {
  const Variable a("a");
  const Variable b("b");
  BOOST_TEST(to_native(cond(a.ref() != b.ref(), 1, 0)) == "var.a != var.b ? 1 : 0");
  BOOST_TEST(to_native(to_expr(Value(a)) == to_expr(Value(1))) == "var.a == 1");
  BOOST_TEST(to_native(bool(a == b)) == "false");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace sameness_tests
