// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/syntax/version_matching.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace syntax_version_matching_tests {

using tfpp::detail::judge_version;
using tfpp::detail::provider_constraint_error;
using tfpp::detail::satisfies;
using tfpp::detail::VersionVerdict;

bool takes_1_11(std::string_view constraint) {
  return judge_version(constraint, {1, 11}) == VersionVerdict::accepted;
}

BOOST_AUTO_TEST_SUITE(provider_versions)

BOOST_AUTO_TEST_CASE(are_tested_by_each_operator) {
  for (const char* constraint : {"5.300.1", ">= 5", "> 5.300", "< 6", "<= 5.300.1", "!= 5", "~> 5",
                                 "~> 5.1", "~> 5.300.0", ">= 4, < 6"})
    BOOST_TEST(satisfies("5.300.1", constraint), constraint);
  for (const char* constraint : {"5.300", ">= 6", "> 5.300.1", "< 5.300.1", "!= 5.300.1", "~> 4",
                                 "~> 5.301", "~> 5.1.0", ">= 4, < 5"})
    BOOST_TEST(!satisfies("5.300.1", constraint), constraint);
}

BOOST_AUTO_TEST_CASE(have_a_stricter_syntax) {
  for (const char* constraint : {"1", " >=1.2 ,\t< 2\n", "~> 1.2.3-rc.1+b"})
    BOOST_TEST(provider_constraint_error(constraint).empty(), constraint);
  for (const char* constraint : {"v1", "1.2beta", "1-a~b", "1.2.3.0", ">=  1", "> 1, <\t2"})
    BOOST_TEST(!provider_constraint_error(constraint).empty(), constraint);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(required_versions)

BOOST_AUTO_TEST_CASE(accept_a_minor_version_if_any_release_matches) {
  for (const std::string_view constraint : {"1.11",
                                            "1.11.4",
                                            "v1.11.4",
                                            "1.11.4+build",
                                            "= 1.11.0",
                                            "!= 1.11.4",
                                            "> 1.11",
                                            ">= 1.11.5",
                                            "< 1.11.1",
                                            "<= 1.11",
                                            "~> 1.11.0",
                                            "~> 1.11.9",
                                            "~> 1.11",
                                            "~> 1.10",
                                            "~> 1",
                                            "~> 0",
                                            ">= 1.0, != 1.11.4",
                                            "!= 1.10",
                                            "> 1.11.0.5, < 1.11.1.5",
                                            "< 1.11.0.1",
                                            ">= 0.12, < 2"}) {
    BOOST_TEST(takes_1_11(constraint), constraint);
  }
  for (const std::string_view constraint :
       {"1", "1.12", "1.10.9", "< 1.11", "<1.11.0", "> 1.12", ">= 99", "<= 1.10.9", "~> 1.12",
        "~> 1.10.0", "~> 1.0.0.0", "~> 0.11", "~> 2", ">=1.0,<1.11", "1.11.0.1",
        "> 1.11.1, < 1.11.2", "> 1.11.0.5, < 1.11.1", "> 1.11, < 1.11.3, != 1.11.1, != 1.11.2",
        ">= 1.99999999999999999999999999"}) {
    BOOST_TEST((judge_version(constraint, {1, 11}) == VersionVerdict::rejected), constraint);
  }
}

BOOST_AUTO_TEST_CASE(cannot_name_prereleases) {
  for (const std::string_view constraint :
       {">= 1.0.0-beta1", "< 1.12.0-rc1", "1.11beta", ">= 99, < 1-a"})
    BOOST_TEST((judge_version(constraint, {1, 11}) == VersionVerdict::names_prerelease),
               constraint);
}

BOOST_AUTO_TEST_CASE(can_exclude_every_patch_release_one_by_one) {
  std::string constraint = "< 1.11.100";
  for (int i = 99; i >= 0; --i) constraint += ", != 1.11." + std::to_string(i);
  BOOST_TEST(!takes_1_11(constraint));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace syntax_version_matching_tests
