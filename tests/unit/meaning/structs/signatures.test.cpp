// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/structs.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace signatures_tests {

std::string_view name_in(const char* signature) {
  std::string_view name;
  return *tfpp::detail::find_names(&signature, 1, &name).begin();
}

/// Returns the name in the signature that MSVC prints for these template arguments.
std::string name_for_msvc(const std::string& arguments) {
  const std::string signature =
      "const char *__cdecl tfpp::detail::signature<" + arguments + ">(void) noexcept";
  return std::string(name_in(signature.c_str()));
}

BOOST_AUTO_TEST_SUITE(signatures)

BOOST_AUTO_TEST_CASE(those_of_msvc_name_enumerators) {
  BOOST_TEST(name_for_msvc("void,Size::large") == "large");
  BOOST_TEST(name_for_msvc("void,`anonymous-namespace'::Size::default_") == "default");
  BOOST_TEST(name_for_msvc("void,unscoped") == "unscoped");
  for (const char* number : {"void,(enum Size)0x5", "void,-3", "void,(enum Flag)true"})
    BOOST_TEST(name_for_msvc(number).empty());
}

BOOST_AUTO_TEST_CASE(those_of_msvc_name_members) {
  const std::string member = "&unconstructed<struct Queue>->value->size";
  BOOST_TEST(name_for_msvc("struct Queue," + member) == "size");
  BOOST_TEST(name_for_msvc("struct Queue,struct MemberAddress<int>{const int*:" + member + "}") ==
             "size");
}

BOOST_AUTO_TEST_CASE(an_unknown_form_asks_for_boost_describe) {
  for (const char* signature :
       {"", "signature", "const char *signature() noexcept",
        "signature<&object<struct Queue>>(void)", "signature() [Value = &object.sizes[0]]",
        "signature() [with Value = Size::large; T = int*]"})
    BOOST_TEST(tfpp_test::rejects([&] { name_in(signature); }, {"Boost.Describe"}), signature);
  const char* const address = "signature<struct Queue,0x8>(void)";
  std::string_view name;
  BOOST_TEST(tfpp_test::rejects([&] { tfpp::detail::find_member_names(&address, 1, &name); },
                                {"Boost.Describe"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace signatures_tests
