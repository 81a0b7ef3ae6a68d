// SPDX-License-Identifier: BSL-1.0
// Which values a difference hides, and which it still shows. laws/secrets.test.cpp tries all
// messages.
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <string>

namespace compare_secrets_tests {

using namespace tfpp;

/// Returns whether `diff` shows the change of the value that `~` stands for.
bool shows(const std::string& pattern) {
  const auto version = [&](char digit) {
    std::string text = pattern;
    std::ranges::replace(text, '~', digit);
    Loaded loaded = load(text, {.name = "main.tf"});
    BOOST_TEST_REQUIRE(static_cast<bool>(loaded), loaded.diagnostics());
    return loaded;
  };
  const Difference found = diff(*version('7'), *version('8'));
  BOOST_TEST(!found.empty());
  return found.text().find_first_of("78") != std::string::npos;
}

BOOST_AUTO_TEST_SUITE(compare_secrets)

BOOST_AUTO_TEST_CASE(a_credential_is_hidden_in_any_case_and_word_style) {
  for (const std::string name : {"DB_PASSWORD", "API_KEY", "GITHUB_TOKEN", "adminPassword",
                                 "password_wo", "secret_string", "secret_data", "client-secret"}) {
    BOOST_TEST_INFO_SCOPE(name);
    BOOST_TEST(!shows("resource t r { " + name + R"( = "~" })"));
    BOOST_TEST(!shows("resource t r { v = jsonencode({ " + name + R"( = "~" }) })"));
    BOOST_TEST(!shows("resource t r { v = [{ name = \"" + name + R"(", value = "~" }] })"));
    BOOST_TEST(!shows("variable " + name + R"( { default = "~" })"));
  }
}

BOOST_AUTO_TEST_CASE(a_name_that_only_mentions_a_credential_is_shown) {
  for (const std::string name :
       {"password_length", "secret_arn", "creation_token", "key", "headers"})
    BOOST_TEST(shows("resource t r { " + name + R"( = "~" })"), name);
}

BOOST_AUTO_TEST_CASE(only_the_member_that_reaches_a_secret_is_hidden) {
  const std::string login = "\noutput o {\nsensitive = true\nvalue = \"${local.c.name}:x\"\n}";
  BOOST_TEST(!shows(R"(locals { c = { name = "~", version = "1" } })" + login));
  BOOST_TEST(shows(R"(locals { c = { name = "a", version = "~" } })" + login));
}

BOOST_AUTO_TEST_CASE(a_literal_beside_a_reference_to_a_secret_is_shown) {
  BOOST_TEST(
      shows(R"(resource t r { v = yamlencode({ tag = "~", auth = { password = var.p } }) })"));
  BOOST_TEST(
      shows("variable d { type = map(object({ a = string, b~ = optional(string) })) }\n"
            "resource t r {\nfor_each = var.d\nv = sensitive(each.value.a)\n}"));
}

BOOST_AUTO_TEST_CASE(a_comment_is_hidden_only_in_the_blocks_around_a_secret) {
  BOOST_TEST(!shows("resource t r {\n# Was ~.\nuser { token = \"x\" }\n}"));
  BOOST_TEST(shows("resource t r {\ntoken = \"x\"\nrule {\n# Rule ~.\nn = 1\n}\n}"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace compare_secrets_tests
