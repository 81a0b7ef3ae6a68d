// SPDX-License-Identifier: BSL-1.0
#include <tfpp/identifiers.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace identifiers_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(identifiers)

BOOST_AUTO_TEST_CASE(converts_any_string_to_an_identifier) {
  BOOST_TEST(identifier("repo-001.js") == "repo-001_js");
  BOOST_TEST(identifier("web") == "web");
  BOOST_TEST(identifier("1st") == "_1st");
  BOOST_TEST(identifier("-a") == "_-a");
  BOOST_TEST(identifier(".a b/c") == "_a_b_c");
  BOOST_TEST(identifier("") == "_");
  BOOST_TEST(identifier("...") == "___");
  BOOST_TEST(identifier("\xC3\xA4\xE2\x82\xAC") == "\xC3\xA4_");
  for (const char* text : {"a", "1", "", " ", "a.b", "\xC3\xA4", "\xE2\x82\xAC", "-", "${x}", "\n"})
    BOOST_TEST(detail::text::is_identifier(identifier(text)));
  BOOST_CHECK_THROW(static_cast<void>(identifier("\xFF")), Error);
}

BOOST_AUTO_TEST_CASE(detects_colliding_strings) {
  Identifiers names;
  BOOST_TEST(names("repo.js") == "repo_js");
  BOOST_TEST(names("repo.js") == "repo_js");
  BOOST_TEST(names("other") == "other");
  BOOST_CHECK_EXCEPTION(static_cast<void>(names("repo_js")), Error, [](const Error& e) {
    return std::string_view(e.what()).starts_with(
        "\"repo.js\" and \"repo_js\" both become the identifier repo_js");
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace identifiers_tests
