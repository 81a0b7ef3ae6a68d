// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/function_versions.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>

namespace grammar_function_versions_tests {

using namespace tfpp::grammar;

static_assert(function_since("upper") == Since{});
static_assert(function_since("core::upper") == scoped_functions_since);
static_assert(function_since("provider::aws::arn_parse") == scoped_functions_since);
static_assert(function_since("strcontains") == Since{{1, 5}, {}});
static_assert(function_since("core::strcontains") == Since{{1, 8}, {1, 7}});
static_assert(function_since("core::ephemeralasnull") == Since{{1, 10}, {1, 11}});
static_assert(function_since("core::urldecode") == Since{never, {1, 7}});

BOOST_AUTO_TEST_CASE(the_function_table_is_sorted_and_lists_only_later_additions) {
  BOOST_TEST(std::ranges::is_sorted(function_versions, {}, &FunctionVersion::name));
  for (const FunctionVersion& one : function_versions) BOOST_TEST((one.since != Since{}), one.name);
}

}  // namespace grammar_function_versions_tests
