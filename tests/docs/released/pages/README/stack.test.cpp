#define BOOST_TEST_MODULE stack
// stack.test.cpp
#include <boost/test/unit_test.hpp>
#include <tfpp/predicates.hpp>
#include "stack.hpp"
using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(the_file_holds_what_was_built) {
  const tfpp::Loaded loaded = tfpp::load_file("main.tf.json");
  BOOST_TEST_REQUIRE(loaded.diagnostics().empty(), loaded.diagnostics());
  BOOST_TEST(diff(*loaded, stack()) == tfpp::no_changes);
}
BOOST_AUTO_TEST_CASE(each_resource_has_an_owner) {
  BOOST_TEST(all(stack(), resources("aws_*"), with("tags.Owner")));
}
