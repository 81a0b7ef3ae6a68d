#include "configuration.hpp"

#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  // A note says what was not checked, such as a module that the target install_modules has
  // not installed.
  const tfpp::Diagnostics found = new_findings(configuration());
  BOOST_TEST((found.empty() && found.notes().empty()), found);
}

// If this fails, run build/generate, and commit what it writes.
BOOST_AUTO_TEST_CASE(the_generated_files_are_current) {
  BOOST_TEST(configuration().is_current(output_folder, save_options()));
}
