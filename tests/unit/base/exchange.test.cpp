// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/exchange.hpp>

#include <boost/test/unit_test.hpp>

#include <memory>

namespace base_exchange_tests {

BOOST_AUTO_TEST_CASE(exchange_value_returns_the_previous_value_without_copying) {
  auto target = std::make_unique<int>(1);
  const auto previous = tfpp::detail::exchange_value(target, std::make_unique<int>(2));
  BOOST_TEST(*previous == 1);
  BOOST_TEST(*target == 2);
}

}  // namespace base_exchange_tests
