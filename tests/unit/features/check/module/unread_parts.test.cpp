// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include <tfpp/impl/features/check/module/unread_parts.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_unread_parts_tests {

using tfpp_test::check_folder;
using tfpp_test::Findings;

Findings overridden(const std::string& base, const std::string& replacement) {
  return check_folder({{"main.tf.json", base}, {"override.tf.json", replacement}});
}
std::string resource(const std::string& body) {
  return R"({"resource":{"terraform_data":{"a":{)" + body + "}}}}";
}
std::string provisioner(const std::string& body) {
  return resource(R"("provisioner":[{"local-exec":{)" + body + "}}]");
}
Findings warning(const std::string& summary) { return {"warning main.tf.json:1 " + summary}; }
Findings error(const std::string& summary) { return {"main.tf.json:1 " + summary}; }

BOOST_AUTO_TEST_SUITE(check_unread_parts)

BOOST_AUTO_TEST_CASE(a_syntax_error_in_an_overridden_value_is_a_warning) {
  const Findings expected = warning("Missing expression");
  BOOST_TEST(overridden(R"({"locals":{"a":"${"}})", R"({"locals":{"a":1}})") == expected);
  BOOST_TEST(overridden(resource(R"("input":[1,"${"])"), resource(R"("input":1)")) == expected);
  BOOST_TEST(overridden(resource(R"("count":"${")"), resource(R"("count":1)")) == expected);
  BOOST_TEST(overridden(resource(R"("input":"${")"), resource(R"("count":1)")) ==
             error("Missing expression"));
}

BOOST_AUTO_TEST_CASE(the_rest_of_the_block_is_still_checked) {
  const Findings found =
      overridden(R"({"locals":{"a":"${","b":"${var.x}"}})", R"({"locals":{"a":1}})");
  BOOST_TEST(found.back() == "main.tf.json:1 Reference to undeclared input variable");
}

BOOST_AUTO_TEST_CASE(a_default_is_read_even_if_it_is_overridden) {
  BOOST_TEST(overridden(R"({"variable":{"v":{"default":{"a":1,"a":2}}}})",
                        R"({"variable":{"v":{"default":1}}})") ==
             error("Duplicate object attribute"));
}

BOOST_AUTO_TEST_CASE(an_overridden_provisioner_may_be_incomplete) {
  BOOST_TEST(overridden(provisioner(""), provisioner(R"("command":"x")")) ==
             warning("Missing required argument"));
}

BOOST_AUTO_TEST_CASE(a_connection_may_get_its_host_from_another_file) {
  const std::string base = provisioner(R"("command":"x","connection":{"user":"u"})");
  BOOST_TEST(overridden(base, resource(R"("connection":{"host":"h"})")) ==
             warning("Missing required argument"));
  BOOST_TEST(overridden(base, resource("")) == error("Missing required argument"));
}

BOOST_AUTO_TEST_CASE(child_modules_have_unread_parts_too) {
  BOOST_TEST(!tfpp_test::check_folder_fully(
                  {{"main.tf.json", R"({"module":{"m":{"source":"./c"}}})"},
                   {"c/main.tf.json", R"({"provider":{"terraform":{"a":"${"}}})"}})
                  .has_errors());
}

BOOST_AUTO_TEST_CASE(an_override_replaces_arguments_of_the_escape_block) {
  BOOST_TEST(overridden(resource(R"("_":{"input":"${"})"), resource(R"("input":1)")) ==
             warning("Missing expression"));
}

BOOST_AUTO_TEST_CASE(a_provisioner_replaces_arguments_of_the_outer_connection) {
  const std::string text = resource(R"("connection":{"host":"${"},"provisioner":{"local-exec":)"
                                    R"({"command":"x","connection":{"host":"h"}}})");
  BOOST_TEST(check_folder({{"main.tf.json", text}}) == warning("Missing expression"));
}

BOOST_AUTO_TEST_CASE(a_provider_is_unread_unless_a_child_module_uses_it) {
  const std::string root = R"({"provider":{"p":{"a":"${"}},"module":{"m":{"source":"./c"}}})";
  BOOST_TEST(check_folder({{"main.tf.json", root}, {"c/main.tf.json", "{}"}}) ==
             warning("Missing expression"));
  BOOST_TEST(check_folder({{"main.tf.json", root},
                           {"c/main.tf.json", R"({"resource":{"p_r":{"a":{}}}})"}}) ==
             error("Missing expression"));
}

BOOST_AUTO_TEST_CASE(the_body_of_an_unused_provider_must_still_be_an_object) {
  BOOST_TEST(tfpp::check(tfpp::load(R"({"provider": {"a": [["b"]]}})")).has_errors());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_unread_parts_tests
