// SPDX-License-Identifier: BSL-1.0
#include "emitter.hpp"

#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(both_environments_are_valid) { BOOST_TEST(checks_clean(infrastructure())); }

BOOST_AUTO_TEST_CASE(no_service_runs_an_image_without_a_version) {
  BOOST_TEST(none(infrastructure(), resources(), with("input.image", substring(":latest"))));
}

BOOST_AUTO_TEST_CASE(the_shop_survives_a_lost_replica_in_production) {
  BOOST_TEST(all(environment("prod"), resources("terraform_data.web"),
                 with("input.replicas", at_least(2))));
}
