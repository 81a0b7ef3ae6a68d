// SPDX-License-Identifier: BSL-1.0
#include "support/shapes.hpp"
#include <tfpp/impl/features/schemas/packed.hpp>
#include <tfpp/schema_diff.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace schema_packed_tests {

using namespace tfpp;
using namespace tfpp_test;

using detail::SchemaRecord;
using detail::SchemaWord;

BOOST_AUTO_TEST_SUITE(schema_packed)

BOOST_AUTO_TEST_CASE(keeps_everything_and_packs_to_the_same_bytes_again) {
  const std::string bytes = detail::pack(shapes());
  const Schemas again = detail::unpack(nullptr, bytes);
  BOOST_TEST(diff(shapes(), again).empty());
  BOOST_TEST(again.providers().at(0).version() == "2.3.0");
  BOOST_TEST(again.resource("shapes_server").description() == "A server.");
  BOOST_TEST((detail::pack(again) == bytes));
}

BOOST_AUTO_TEST_CASE(rejects_every_damaged_byte_and_every_truncation) {
  const std::string bytes = detail::pack(Schemas().add(tfpp::detail::built_in_schema()));
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    std::string damaged = bytes;
    damaged[i] ^= 4;
    BOOST_CHECK_THROW(detail::unpack(nullptr, damaged), Error);
    BOOST_CHECK_THROW(detail::unpack(nullptr, bytes.substr(0, i)), Error);
  }
}

BOOST_AUTO_TEST_CASE(rejects_cycles_and_references_to_the_wrong_records) {
  const SchemaWord list = SchemaRecord::type_header(SchemaRecord::Kind::list, 1);
  const auto is_valid = [](std::vector<SchemaWord> words) {
    words.insert(words.begin(), std::size(SchemaRecord::zeros), 0);
    return detail::ImageCheck(words).is_valid(0);
  };
  BOOST_TEST(is_valid({list, 0, list, 6}));
  BOOST_TEST(!is_valid({list, 6}));
  BOOST_TEST(!is_valid({list, 0, list, 7}));
  BOOST_TEST(!is_valid({list, 99}));
  BOOST_TEST(!is_valid({0, list, 6}));
  BOOST_TEST(!is_valid({list}));
}

BOOST_AUTO_TEST_CASE(rejects_trees_that_are_too_deep_or_exponentially_large) {
  const auto is_valid = [](int levels, std::size_t width) {
    detail::ImageBuilder builder;
    SchemaWord type = 0;
    for (int i = 0; i < levels; ++i)
      type = builder.type(SchemaRecord::Kind::tuple, std::vector(width, type));
    return detail::ImageCheck(builder.image()).is_valid(type);
  };
  BOOST_TEST(is_valid(10, 2));
  BOOST_TEST(!is_valid(60, 2));
  BOOST_TEST(!is_valid(1000, 1));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_packed_tests
