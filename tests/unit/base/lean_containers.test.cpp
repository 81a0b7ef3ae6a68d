// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/base/lean_vector.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <map>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace base_lean_containers_tests {

using namespace tfpp::detail;

/// The text is too long for a string's own buffer, so the sanitizers see a lost or doubled element.
std::string text_of(std::size_t number) { return std::string(20, 'x') + std::to_string(number); }

template <class Map>
std::string entries_of(const Map& map) {
  std::string out;
  for (const auto& [key, value] : map) out.append(std::to_string(key)).append(value);
  return out;
}

BOOST_AUTO_TEST_SUITE(base_lean_containers)

BOOST_AUTO_TEST_CASE(a_vector_behaves_like_the_standard_one) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c, cert-msc51-cpp): the test must be repeatable
  LeanVector<std::string> lean;
  std::vector<std::string> standard;
  for (std::size_t step = 0; step < 2000; ++step) {
    const std::size_t number = random() % 40;
    if (number == 0) {
      const auto ends_in_two = [](const std::string& text) { return text.ends_with('2'); };
      lean.erase_if(ends_in_two);
      std::erase_if(standard, ends_in_two);
    } else if (number == 1) {
      lean.resize(step % 9);
      standard.resize(step % 9);
    } else if (number == 2) {
      lean = LeanVector<std::string>(lean);
    } else if (number < 8 && !standard.empty()) {
      lean.push_back(lean.front());
      standard.push_back(standard.front());
    } else if (number < 12 && !standard.empty()) {
      lean.pop_back();
      standard.pop_back();
    } else {
      lean.push_back(text_of(number));
      standard.push_back(text_of(number));
    }
    BOOST_TEST_REQUIRE(std::vector<std::string>(lean.begin(), lean.end()) == standard);
  }
}

BOOST_AUTO_TEST_CASE(maps_behave_like_the_standard_ones) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c, cert-msc51-cpp): the test must be repeatable
  LeanMap<std::size_t, std::string> lean;
  std::map<std::size_t, std::string> standard;
  LeanMultimap<std::size_t, std::string> lean_multi;
  std::multimap<std::size_t, std::string> standard_multi;
  for (std::size_t step = 0; step < 300; ++step) {
    const std::size_t key = random() % 30;
    if (step % 4 == 0) {
      BOOST_TEST(lean.erase(key) == (standard.erase(key) == 1));
    } else if (step % 4 == 1) {
      lean[key] += text_of(step);
      standard[key] += text_of(step);
    } else {
      BOOST_TEST(lean.emplace(key, text_of(step)).second ==
                 standard.emplace(key, text_of(step)).second);
    }
    lean_multi.emplace(key, text_of(step));
    standard_multi.emplace(key, text_of(step));
    const auto copy = lean;
    BOOST_TEST_REQUIRE(entries_of(copy) == entries_of(standard));
    BOOST_TEST(lean_multi.equal_range(key).first->second ==
               standard_multi.lower_bound(key)->second);
  }
  const auto moved = std::move(lean_multi);
  BOOST_TEST(entries_of(moved) == entries_of(standard_multi));
}

BOOST_AUTO_TEST_CASE(a_set_orders_strings_by_their_bytes) {
  const std::vector<std::string> words{"b", "", "\xC3\xA9", "a", "b", "ab", std::string("a\0", 2)};
  LeanSet<std::string> lean;
  lean.insert_all(words);
  std::vector<std::string> found;
  for (const std::string& word : lean) found.push_back(word);
  const std::set<std::string> standard(words.begin(), words.end());
  BOOST_TEST(found == std::vector<std::string>(standard.begin(), standard.end()));
  BOOST_TEST((lean.contains("ab") && !lean.contains("abc")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace base_lean_containers_tests
