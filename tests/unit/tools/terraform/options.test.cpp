// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/impl/features/settings/reflection.hpp>

#include <boost/test/unit_test.hpp>

#include <concepts>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeinfo>
#include <vector>

namespace terraform_options_tests {

using namespace tfpp;

/// Returns the name, type and default of each member, other than those about the plan's files.
template <class Options>
std::vector<std::string> shared_members() {
  const Options defaults;
  std::vector<std::string> members;
  const std::string_view* next = detail::member_names<Options>().first;
  const auto add = [&]<class Member>([[maybe_unused]] const Member& member) {
    const std::string_view name = *next++;
    if (name == "out" || name == "generate_config_out" || name == "plan_file") return;
    members.push_back(std::string(name) + ' ' + typeid(Member).name());
    if constexpr (std::same_as<Member, bool>) members.back() += member ? " true" : " false";
  };
  detail::with_members(defaults, [&](const auto&... all) { (add(all), ...); });
  return members;
}

BOOST_AUTO_TEST_SUITE(terraform_options)

// Designated initializers cannot name the members of a base class, so the two structs repeat them.
BOOST_AUTO_TEST_CASE(plan_and_apply_have_the_same_planning_options) {
  BOOST_TEST(shared_members<PlanOptions>().size() == 9U);
  BOOST_TEST(shared_members<PlanOptions>() == shared_members<ApplyOptions>(),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_options_tests
