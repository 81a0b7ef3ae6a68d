// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/string_arena.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace string_arena_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(string_arena)

BOOST_AUTO_TEST_CASE(keeps_views_valid_as_it_grows) {
  detail::StringArena texts;
  std::vector<std::string_view> kept;
  for (std::size_t i = 0; i < 300; ++i) kept.push_back(texts.keep(std::string(i * 3, 'x')));
  kept.push_back(texts.keep(std::string(100'000, 'x')));
  for (std::size_t i = 0; i < 300; ++i) BOOST_TEST(kept[i] == std::string(i * 3, 'x'));
  BOOST_TEST(kept.back() == std::string(100'000, 'x'));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace string_arena_tests
