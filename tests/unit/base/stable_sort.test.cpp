// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/stable_sort.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace base_stable_sort_tests {

using Strings = std::vector<std::string>;

BOOST_AUTO_TEST_SUITE(base_stable_sort)

BOOST_AUTO_TEST_CASE(keeps_equal_elements_in_order) {
  Strings words = {"ccc", "z", "bb", "a", "aa", "m"};
  tfpp::detail::sort_stably(words.begin(), words.end(),
                            [](const auto& a, const auto& b) { return a.size() < b.size(); });
  BOOST_TEST(words == (Strings{"z", "a", "m", "bb", "aa", "ccc"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace base_stable_sort_tests
