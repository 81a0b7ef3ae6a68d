// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/module_source.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <string>
#include <string_view>

namespace check_module_source_tests {

using namespace tfpp_test;
using tfpp::detail::RegistrySource;

/// Returns the source rules that a module call violates.
std::string broken(const std::string& source, const std::string& version = "",
                   const tfpp::CheckOptions& options = for_terraform(11)) {
  std::string text = R"({"module": {"m": {"source": ")" + source + "\"";
  if (!version.empty()) text += ", \"version\": " + version;
  const std::string rules = broken_rules(text + "}}}", options);
  for (const char* rule : {"module-source", "registry-source"})
    if (rules.find(rule) != std::string::npos) return rule;
  return "";
}

BOOST_AUTO_TEST_SUITE(module_sources)

BOOST_AUTO_TEST_CASE(a_source_is_a_path_a_registry_address_or_a_remote_address) {
  for (const std::string source :
       {"./c", "../c", "./c?x", "c/d/e", "c/d/e//f", "x.com/a/b/c", "github.com/a/b",
        "git@github.com:a/b.git", "git::https://x/y", "https://x/y", "/abs", "bitbucket.org/a/b",
        "a:b", "s3-eu-west-1.amazonaws.com/x/y", "www.googleapis.com/storage/v1/x/y", "C:\\\\x"}) {
    BOOST_TEST(broken(source) == "", source);
  }
  for (const std::string source :
       {"c", "c/d", "c/d/e/f", "c/d/e/f/g", "a.b", "foo.zip", "c/d/E", "c//d", "c/d/e?ref=1",
        "example.com/a.git", ".", "..", " ./c", "-a/b/c", "a/b_/c", "a/b/c/", "a b", ""}) {
    BOOST_TEST(broken(source) == "module-source", source);
  }
}

BOOST_AUTO_TEST_CASE(a_colon_alone_does_not_make_a_remote_address) {
  for (const std::string source :
       {"a:", "a+b.c-d:e", "git@h:p", "git::/abs", "git::git@h:p", "git::github.com/a/b",
        "git::", "s3::s3.amazonaws.com/a/b", "x.com:443/a/b"})
    BOOST_TEST(broken(source) == "", source);
  for (const std::string source :
       {":./c", ":", "c/d:e", "1a:b", "a_b:c", "git@h:", "git@:p", "me@h:p", "git::c", "git::./c",
        "::a", "gitlab.com/a/b", "github.com/a", "x.amazonaws.com", "c?x=a:b", "c//d:e"})
    BOOST_TEST(broken(source) == "module-source", source);
}

BOOST_AUTO_TEST_CASE(a_subdirectory_must_be_inside_the_package) {
  for (const std::string source :
       {"c/d/e//f/../g", "https://x/y//z/../..", "git::https://x/y?ref=a//../b", "./c//../d"})
    BOOST_TEST(broken(source) == "", source);
  for (const std::string source : {"https://x/y//../z", "c/d/e//../f", "/abs//a/../../.."})
    BOOST_TEST(broken(source) == "module-source", source);
  BOOST_TEST(broken("c/d/e//../f", "\"1.0\"") == "registry-source");
}

BOOST_AUTO_TEST_CASE(numbers_and_bools_are_read_as_invalid_sources) {
  for (const std::string source : {"12", "1.5", "true"}) {
    const std::string rules =
        broken_rules(R"({"module": {"m": {"source": )" + source + "}}}", for_terraform(11));
    BOOST_TEST(rules.find("module-source") != std::string::npos, source << ": " << rules);
  }
}

BOOST_AUTO_TEST_CASE(a_source_with_a_version_must_be_a_registry_address) {
  for (const std::string source : {"c/d/e", "x.com/a/b/c", "c/d/e//f", "X.COM/a/b/c", "a/B/c"})
    BOOST_TEST(broken(source, "\"1.0\"") == "", source);
  for (const std::string source :
       {"./c", "github.com/a/b/c", "bitbucket.org/a/b/c", "x/a/b/c", "c/d/E", "-c/d/e", "c/d_/e",
        "c/d/e?x", "git::x/y/z", "a/b", "https://x/y/z", "", "x:1/a/b/c", "a/b/c_d"})
    BOOST_TEST(broken(source, "\"1.0\"") == "registry-source", source);
}

BOOST_AUTO_TEST_CASE(targets_that_evaluate_sources_treat_a_null_version_as_absent) {
  BOOST_TEST(broken("${var.x}") == "module-source");
  BOOST_TEST(broken("${var.x}", "", for_terraform(15)) == "");
  BOOST_TEST(broken("${var.x}", "", for_opentofu(8)) == "");
  BOOST_TEST(broken("${var.x}", "", {}) == "");
  BOOST_TEST(broken("./c", "null") == "registry-source");
  BOOST_TEST(broken("./c", "null", for_terraform(15)) == "");
  BOOST_TEST(broken("./c", "null", {}) == "");
}

BOOST_AUTO_TEST_CASE(reports_a_source_at_its_location) {
  const std::string reported =
      checked({{"main.tf.json", "{\"module\": {\"m\": {\n \"source\": \"c\"}}}"}});
  BOOST_TEST(reported.find("main.tf.json:2:12 module-source: Invalid module source address\n") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_overlong_source_is_not_a_registry_address) {
  BOOST_TEST(!RegistrySource::matches(std::string(100, '/')));
  BOOST_TEST(!RegistrySource::matches(std::string(100, 'a') + "/b/c"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_module_source_tests
