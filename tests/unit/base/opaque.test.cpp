// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/opaque.hpp>

#include <boost/test/unit_test.hpp>

#include <memory>

namespace base_opaque_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(base_opaque)

BOOST_AUTO_TEST_CASE(copies_and_releases_its_value) {
  const auto shared = std::make_shared<int>(7);
  detail::Opaque first = detail::Opaque::of(shared);
  const detail::Opaque second = first;
  BOOST_TEST(shared.use_count() == 3);
  first = {};
  BOOST_TEST(shared.use_count() == 2);
  BOOST_TEST(first.get<std::shared_ptr<int>>() == nullptr);
  BOOST_TEST(**second.get<std::shared_ptr<int>>() == 7);
}

BOOST_AUTO_TEST_CASE(creates_its_value_on_demand) {
  detail::Opaque number;
  BOOST_TEST(number.ensure<int>()++ == 0);
  BOOST_TEST(number.ensure<int>() == 1);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace base_opaque_tests
