// SPDX-License-Identifier: BSL-1.0
// Unit tests of the function in services.hpp. Link `tfpp::compiled_library` and
// `Boost::unit_test_framework`.
#define BOOST_TEST_MODULE services
#include "services.hpp"

#include <tfpp/check.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>

namespace {

using namespace tfpp;
using namespace tfpp::testing;

std::filesystem::path model() {
  return std::filesystem::path(__FILE__).replace_filename("service.tf");
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_service_gets_its_own_servers) {
  const Document doc = services(model(), {{"shop", {"a", "b"}}, {"mail", {"a"}}});
  BOOST_TEST(checks_clean(doc));
  BOOST_TEST(doc.variables().empty());
  BOOST_TEST(has_resource(doc, "terraform_data", with("input", tmpl("mail-{}", each::key))));
  BOOST_TEST(to_native(doc.at("terraform_data.shop_server").get("for_each")) ==
             R"(toset(["a", "b"]))");
}

BOOST_AUTO_TEST_CASE(only_a_service_that_asks_for_it_has_a_backup) {
  const Document doc = services(model(), {{"shop", {"a"}, true}, {"mail", {"a"}}});
  BOOST_TEST(to_native(doc.at("terraform_data.shop_backup").get("input")) ==
             R"([terraform_data.shop_server["a"].id])");
  BOOST_TEST(!doc.find("terraform_data.mail_backup"));
}

BOOST_AUTO_TEST_CASE(the_validation_of_the_template_applies) {
  BOOST_CHECK_THROW(services(model(), {{"Shop", {"a"}}}), Error);
}
