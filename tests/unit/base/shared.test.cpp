// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/shared.hpp>

#include <boost/test/unit_test.hpp>

#include <memory>
#include <string>
#include <utility>

namespace shared_tests {

using tfpp::detail::Shared;

BOOST_AUTO_TEST_SUITE(shared)

BOOST_AUTO_TEST_CASE(the_value_lives_until_its_last_copy_ends) {
  auto pointer = std::make_shared<const std::string>("text");
  const std::weak_ptr<const std::string> watcher = pointer;
  Shared<std::string> first = pointer;
  pointer.reset();
  Shared<std::string> second = first;
  first = {};
  BOOST_TEST((first == nullptr));
  BOOST_TEST(second->size() == 4U);
  Shared<std::string> third = std::move(second);
  BOOST_TEST(!watcher.expired());
  third = {};
  BOOST_TEST(watcher.expired());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace shared_tests
