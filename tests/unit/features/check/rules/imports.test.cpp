// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/imports.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_imports_tests {

using namespace tfpp_test;

std::string rules_of(const std::string& import, const std::string& resource = "") {
  return broken_rules(R"({"import": {)" + import + R"(}, "variable": {"v": {}},
    "resource": {"terraform_data": {"a": {)" +
                          resource + "}, \"b\": {}}}}",
                      for_terraform(11));
}
/// An import with `for_each` that uses `each.key` as the index and `each.value` as the ID.
std::string repeated(const std::string& for_each, const std::string& resource) {
  return rules_of(
      R"("to": "terraform_data.a[each.key]", "id": "${each.value}", "for_each": )" + for_each,
      resource);
}

BOOST_AUTO_TEST_SUITE(imports)

BOOST_AUTO_TEST_CASE(an_id_cannot_refer_to_the_imported_resource) {
  const std::string to = R"("to": "terraform_data.a", "id": )";
  BOOST_TEST(rules_of(to + R"("${terraform_data.a.id}")") == "invalid-import-id");
  BOOST_TEST(rules_of(to + R"("${true ? \"x\" : resource.terraform_data.a.id}")") ==
             "invalid-import-id");
  BOOST_TEST(rules_of(to + R"("${terraform_data.b.id}")") == "");
}

BOOST_AUTO_TEST_CASE(evaluates_the_id_for_each_element) {
  const std::string named = R"("for_each": {"k": 1})";
  BOOST_TEST(repeated(R"({"k": "x"})", named) == "");
  BOOST_TEST(repeated(R"({"k": {}})", named) == "value-type");
  BOOST_TEST(repeated(R"({"k": null})", named) == "invalid-import-id");
  BOOST_TEST(repeated(R"({"k": "x", "l": ""})", R"("for_each": {"k": 1, "l": 2})") ==
             "invalid-import-id");
  // Without elements nothing is evaluated.
  const std::string empty_id = R"("to": "terraform_data.a[each.key]", "id": "", "for_each": )";
  BOOST_TEST(rules_of(empty_id + "{}", named) == "");
  BOOST_TEST(rules_of(empty_id + R"("${var.v}")", named) == "");
}

BOOST_AUTO_TEST_CASE(evaluates_nothing_if_part_of_an_element_is_unknown) {
  const std::string named = R"("for_each": {"k": 1})";
  BOOST_TEST(repeated(R"({"k": {"id": "${terraform_data.b.id}"}})", named) == "");
  BOOST_TEST(repeated(R"({"k": null, "l": "${terraform_data.b.id}"})", named) == "");
  BOOST_TEST(repeated(R"(["${terraform_data.b.id}"])", named) == "");
}

BOOST_AUTO_TEST_CASE(the_index_must_fit_the_resource) {
  BOOST_TEST(repeated(R"({"k": "x"})", "") == "import-instance");
  BOOST_TEST(repeated(R"({"k": "x"})", R"("count": 1)") == "import-instance");
  BOOST_TEST(repeated(R"(["x"])", R"("count": 1)") == "");
  BOOST_TEST(repeated(R"(["x"])", R"("for_each": {"k": 1})") == "import-instance");
  BOOST_TEST(repeated("[]", "") == "");
  BOOST_TEST(rules_of(R"("to": "terraform_data.c[each.key]", "id": "x", "for_each": {"k": 1})") ==
             "import-target");
  BOOST_TEST(rules_of(R"("to": "terraform_data.a[each.value]", "id": "x", "for_each": [true])") ==
             "invalid-address");
  BOOST_TEST(rules_of(R"("to": "terraform_data.a[each.value.x]", "id": "x", "for_each": [{}])") ==
             "unsupported-attribute");
  BOOST_TEST(rules_of(R"("to": "terraform_data.a[var.v]", "id": "x")", R"("count": 1)") ==
             "invalid-expression");
}

BOOST_AUTO_TEST_CASE(an_index_can_use_only_each) {
  const auto indexed = [](const std::string& index) {
    const std::string for_each = R"("for_each": {"k": 1})";
    return rules_of(R"("id": "x", "to": "terraform_data.a[)" + index + "]\", " + for_each,
                    for_each);
  };
  BOOST_TEST(indexed("each.name") == "import-index");
  BOOST_TEST(indexed("each") == "invalid-address");
  BOOST_TEST(indexed("each[0]") == "invalid-index");
  BOOST_TEST(indexed("var.v") == "import-index");
  BOOST_TEST(indexed("lower(each.key)") == "import-index");
  BOOST_TEST(indexed("true ? each.key : var.v") == "");
}

BOOST_AUTO_TEST_CASE(ignores_whitespace_in_a_provider_reference) {
  BOOST_TEST(rules_of(R"("to": "terraform_data.a", "id": "x", "provider": "terraform")",
                      R"("provider": " terraform ")") == "");
}

BOOST_AUTO_TEST_CASE(a_repeated_resource_needs_an_index) {
  const std::string whole = R"("to": "terraform_data.a", "id": "x")";
  BOOST_TEST(rules_of(whole) == "");
  BOOST_TEST(rules_of(whole, R"("count": 1)") == "import-instance");
  BOOST_TEST(rules_of(whole, R"("for_each": {"k": 1})") == "import-instance");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_imports_tests
