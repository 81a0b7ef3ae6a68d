// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/similar_names.hpp>

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace similar_names_tests {

using tfpp::detail::edit_distance;
using tfpp::detail::SimilarNames;

constexpr std::string_view best(std::string_view name,
                                std::initializer_list<std::string_view> candidates) {
  SimilarNames similar(name);
  for (const std::string_view candidate : candidates) similar.consider(candidate);
  return similar.best();
}

BOOST_AUTO_TEST_SUITE(similar_names)

BOOST_AUTO_TEST_CASE(counts_edits_up_to_a_limit) {
  static_assert(edit_distance("", "", 2) == 0);
  static_assert(edit_distance("count", "count", 2) == 0);
  static_assert(edit_distance("count", "cuont", 2) == 2);
  static_assert(edit_distance("kitten", "sitting", 3) == 3);
  static_assert(edit_distance("kitten", "sitting", 2) == 3);
  static_assert(edit_distance("", "ab", 2) == 2);
  const std::string long_word(64, 'x');
  BOOST_TEST(edit_distance(long_word, long_word, 2) == 3u);
  BOOST_TEST(edit_distance(long_word.substr(1), long_word.substr(1), 2) == 0u);
}

BOOST_AUTO_TEST_CASE(allows_at_most_two_edits) {
  static_assert(best("descripti", {"description"}) == "description");
  BOOST_TEST(best("descript", {"description"}).empty());
}

BOOST_AUTO_TEST_CASE(requires_half_of_the_longer_name_to_match) {
  BOOST_TEST(best("nil", {"null"}) == "null");
  BOOST_TEST(best("ip", {"id"}) == "id");
  BOOST_TEST(best("ami", {"arn"}).empty());
  BOOST_TEST(best("a", {"b"}).empty());
  BOOST_TEST(best("", {"to"}).empty());
}

BOOST_AUTO_TEST_CASE(prefers_fewer_edits_and_then_the_earlier_candidate) {
  BOOST_TEST(best("skripts", {"script", "scripts"}) == "scripts");
  BOOST_TEST(best("web", {"web1", "web2"}) == "web1");
  BOOST_TEST(best("web", {"web1", "web", "web2"}) == "web");
}

BOOST_AUTO_TEST_CASE(reports_whether_a_candidate_is_the_best_so_far) {
  SimilarNames similar("web");
  BOOST_TEST(!similar.consider("database"));
  BOOST_TEST(similar.consider("web1"));
  BOOST_TEST(!similar.consider("web2"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace similar_names_tests
