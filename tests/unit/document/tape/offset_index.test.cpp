// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/tape/offset_index.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdint>

namespace tape_offset_index_tests {

using tfpp::detail::OffsetIndex;

std::uint32_t find(const OffsetIndex& index, std::uint32_t hash, std::uint32_t value) {
  return index.find(hash, [value](std::uint32_t found) { return found == value; });
}

BOOST_AUTO_TEST_SUITE(tape_offset_index)

BOOST_AUTO_TEST_CASE(finds_nothing_when_empty) {
  const OffsetIndex index;
  BOOST_TEST(index.empty());
  BOOST_TEST(find(index, 1, 1) == OffsetIndex::none);
}

BOOST_AUTO_TEST_CASE(finds_all_after_growing) {
  OffsetIndex index;
  for (std::uint32_t i = 0; i < 10000; ++i) index.insert(i * 2654435761U, i);
  BOOST_TEST(index.size() == 10000U);
  for (std::uint32_t i = 0; i < 10000; ++i) {
    if (find(index, i * 2654435761U, i) != i) BOOST_ERROR(i);
    if (find(index, i * 2654435761U + 1, i) != OffsetIndex::none) BOOST_ERROR(i);
  }
}

BOOST_AUTO_TEST_CASE(distinguishes_values_with_the_same_hash) {
  OffsetIndex index;
  for (std::uint32_t i = 0; i < 200; ++i) index.insert(7, i);
  for (std::uint32_t i = 0; i < 200; ++i) BOOST_TEST(find(index, 7, i) == i);
  BOOST_TEST(find(index, 7, 200) == OffsetIndex::none);
}

BOOST_AUTO_TEST_CASE(finds_the_remaining_values_after_erasing) {
  // Use few distinct hashes so that probe sequences overlap and wrap around.
  OffsetIndex index;
  for (std::uint32_t i = 0; i < 300; ++i) index.insert(i % 7, i);
  for (std::uint32_t i = 0; i < 300; i += 3) index.erase(i % 7, i);
  index.erase(1, 9000);
  BOOST_TEST(index.size() == 200U);
  for (std::uint32_t i = 0; i < 300; ++i)
    BOOST_TEST(find(index, i % 7, i) == (i % 3 == 0 ? OffsetIndex::none : i));
  for (std::uint32_t i = 0; i < 300; i += 3) index.insert(i % 7, i);
  for (std::uint32_t i = 0; i < 300; ++i) BOOST_TEST(find(index, i % 7, i) == i);
  static_cast<void>(OffsetIndex().erase(1, 1));
}

BOOST_AUTO_TEST_CASE(can_be_cleared) {
  OffsetIndex index;
  index.insert(1, 1);
  index.clear();
  BOOST_TEST(index.empty());
  BOOST_TEST(find(index, 1, 1) == OffsetIndex::none);
  index.insert(1, 2);
  BOOST_TEST(find(index, 1, 2) == 2U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tape_offset_index_tests
