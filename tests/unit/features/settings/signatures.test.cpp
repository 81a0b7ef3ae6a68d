// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace signatures_tests {

std::string_view name_in(const char* signature) {
  std::string_view name;
  return *tfpp::detail::find_names(&signature, 1, &name).begin();
}

BOOST_AUTO_TEST_SUITE(signatures)

BOOST_AUTO_TEST_CASE(an_unknown_form_asks_for_boost_describe) {
  for (const char* signature :
       {"", "signature", "const char *signature() noexcept",
        "signature<&object<struct Queue>>(void)", "signature() [Value = &object.sizes[0]]",
        "signature() [with Value = Size::large; T = int*]"})
    BOOST_TEST(tfpp_test::rejects([&] { name_in(signature); }, {"Boost.Describe"}), signature);
  const char* const address = "signature() [Value = 8]";
  std::string_view name;
  BOOST_TEST(tfpp_test::rejects([&] { tfpp::detail::find_member_names(&address, 1, &name); },
                                {"Boost.Describe"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace signatures_tests
