// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace shared_mocks_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;
using tfpp_test::result_of;
using tfpp_test::says;

constexpr const char* needs_state = R"(
  resource terraform_data first {}
  resource terraform_data late { for_each = toset([terraform_data.first.id]) }
  resource terraform_data open { input = "*" })";

BOOST_AUTO_TEST_SUITE(shared_mocks)

BOOST_AUTO_TEST_CASE(an_optional_mock_may_match_nothing_but_must_fit) {
  const auto plan = [](const Mocks& mocks) {
    return plan_of("resource a_vm v {}", {.schemas = plan_schemas(), .mocks = mocks});
  };
  BOOST_TEST(!plan(Mocks().data("a_zones", {{"names", List{"a"}}})).ok);
  BOOST_TEST(plan(Mocks().data("a_zones", {{"names", List{"a"}}}).optional()).diagnostics.empty());
  BOOST_TEST(creates(plan(Mocks().resource("a_vm", {{"zone", "z"}}).optional()), "a_vm",
                     with("zone", "z")));
  BOOST_TEST(!plan(Mocks().resource("a_vm", {{"zoen", "z"}}).optional()).ok);
  BOOST_CHECK_THROW(static_cast<void>(Mocks().optional()), Error);
}

BOOST_AUTO_TEST_CASE(a_pattern_skips_an_attribute_that_only_other_types_have) {
  const auto plan = [](const char* pattern, const char* attribute) {
    return plan_of("resource a_new n {}",
                   {.schemas = plan_schemas(),
                    .mocks = Mocks().resource(pattern, {{"id", "i"}, {attribute, "z"}})});
  };
  BOOST_TEST(creates(plan("a_*", "zone"), "a_new", with("id", "i")));
  BOOST_TEST(!plan("a_*", "zoen").ok);
  BOOST_TEST(!plan("a_new.*", "zone").ok);
}

BOOST_AUTO_TEST_CASE(a_deferring_plan_goes_on_where_the_empty_state_stops_terraform) {
  BOOST_TEST(!plan_of(needs_state).ok);
  const Plan plan = plan_of(needs_state, {.allow_deferral = true});
  BOOST_TEST(says(plan.diagnostics.text(), {"while the state is empty"}));
  BOOST_TEST(result_of(none(plan, creates("terraform_data"), with("input", "*"))) == "fails");
  BOOST_TEST(result_of(none(plan, creates("terraform_data.late"))) == "cannot tell");
  BOOST_TEST(none(plan, creates("terraform_data.open"), with("input", "x")));
  BOOST_TEST(!plan_of("resource terraform_data a { count = -1 }", {.allow_deferral = true}).ok);
}

BOOST_AUTO_TEST_CASE(an_import_may_be_deferred_or_ignored) {
  const std::string text = R"(
    resource terraform_data first {}
    resource terraform_data old { input = "*" }
    import {
      to = terraform_data.old
      id = terraform_data.first.id
    })";
  BOOST_TEST(!plan_of(text).ok);
  BOOST_TEST(none(plan_of(text, {.allow_deferral = true}), creates("terraform_data.old")));
  BOOST_TEST(
      creates(plan_of(text, {.ignore_imports = true}), "terraform_data.old", with("input", "*")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace shared_mocks_tests
