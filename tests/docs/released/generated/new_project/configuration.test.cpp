#include "configuration.hpp"

#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

static tfpp::Plan plan(const Settings& given) {
  return plan_offline(folder_with(configuration(given))).at(".");
}

BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  // This also fails for a remote module that the target install_modules has not installed.
  BOOST_TEST(checks_clean(folder_with(configuration(settings())), check_options()));
}

// If this fails, run build/generate, and commit what it writes.
BOOST_AUTO_TEST_CASE(the_generated_files_are_current) {
  BOOST_TEST(folder_with(configuration(settings())).is_current(output_folder, save_options()));
}

BOOST_AUTO_TEST_CASE(a_service_gets_its_name_and_port) {
  BOOST_TEST(creates(plan({{"demo", 8080}}), "terraform_data.demo",
                     with("input.name", "acme-dev-demo"), with("input.port", 8080)));
}

BOOST_AUTO_TEST_CASE(no_service_uses_a_privileged_port) {
  const auto privileged = with("input.port", less_than(1024));
  BOOST_TEST(none(plan(settings()), creates("terraform_data"), privileged));
  // Try each guard on something that it must find.
  BOOST_TEST(has(plan({{"ssh", 22}}), creates("terraform_data"), privileged));
}
