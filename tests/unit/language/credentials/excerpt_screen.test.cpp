// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/impl/compare/secrets/secret_excerpts.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace hcl_excerpt_screen_tests {

using namespace tfpp;

/// Returns the capital letters of `source` that an error on their line may show.
std::string shown(std::string_view source) {
  const detail::ExcerptScreen screen(source, source[0] != '{');
  std::string out;
  for (std::size_t at = 0; at < source.size(); ++at) {
    if (source[at] < 'A' || source[at] > 'Z') continue;
    Diagnostic error;
    error.range.start.offset = at;
    error.snippet = source.substr(0, source.find('\n', at)).substr(source.rfind('\n', at) + 1);
    if (!screen.hides(error)) out += source[at];
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(hcl_excerpt_screen)

BOOST_AUTO_TEST_CASE(quotes_nothing_of_a_broken_file_that_mentions_a_secret) {
  BOOST_TEST(shown("variable A {\n default = \"X\n sensitive = true\n}\nY").empty());
  BOOST_TEST(shown("output A {\n value = X Y\n ephemeral = true\n}\n").empty());
  BOOST_TEST(shown("resource a B {\n db_password = X Y\n}\n").empty());
  BOOST_TEST(shown("resource a B {\n url = \"pg://a:X@b\" Y\n}\n").empty());
  BOOST_TEST(shown(R"({"variable":{"A":{"default" "X","sensitive":true}}})").empty());
  BOOST_TEST(shown(R"({"variable":{"A":{"sensitive":true,"default":"X\)").empty());
}

BOOST_AUTO_TEST_CASE(quotes_other_broken_files_without_the_values_that_leave_them) {
  BOOST_TEST(shown("resource a A {\n size = B C\n}\n") == "ABC");
  BOOST_TEST(shown("variable A {\n default = X Y\n type = B\n}\n") == "AB");
  BOOST_TEST(shown("module A {\n pin = X Y\n}\nlocals {\n a = \"Z\n b = B C\n}\n") == "ABC");
}

BOOST_AUTO_TEST_CASE(quotes_no_line_whose_comment_names_a_credential) {
  const auto is_quoted = [](const char* line) {
    Diagnostic diagnostic;
    diagnostic.snippet = line;
    detail::screen_excerpt(diagnostic);
    return !diagnostic.snippet.empty();
  };
  BOOST_TEST(!is_quoted("a = lower(var.b /* password = X */)"));
  BOOST_TEST(!is_quoted("  var.b, # the token was X"));
  BOOST_TEST(!is_quoted("  var.b, //api_key: X"));
  BOOST_TEST(is_quoted(R"(a = ["arn:aws:s3:::b/*", "https://b", var.token])"));
  BOOST_TEST(is_quoted("a = lower(var.b /* a name */)"));
  BOOST_TEST(is_quoted("a = lower(var.token) # a name"));
}

BOOST_AUTO_TEST_CASE(removes_secret_excerpts_that_terraform_reports) {
  const std::string source =
      "variable a {\n default = [\n  1,\n ]\n sensitive = true\n}\nlocals {\n b = 2\n}\n";
  tfpp_test::ScratchDirectory directory;
  directory.write({{"main.tf", source}});
  const auto excerpt = [&](const std::string& file, const std::string& line) {
    Diagnostic diagnostic;
    diagnostic.range.file = file;
    diagnostic.snippet = line;
    diagnostic.snippet_offset = source.find(line);
    Diagnostics found;
    found.add(diagnostic);
    return detail::without_secret_excerpts(found, directory.path().string())[0].snippet;
  };
  BOOST_TEST(excerpt("main.tf", "  1,").empty());
  BOOST_TEST(excerpt("main.tf", " b = 2") == " b = 2");
  BOOST_TEST(excerpt("missing.tf", " default = [").empty());
  BOOST_TEST(excerpt("missing.tf", "variable a {") == "variable a {");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_excerpt_screen_tests
