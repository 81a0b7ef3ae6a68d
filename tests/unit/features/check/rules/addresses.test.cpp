// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/addresses.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_addresses_tests {

using namespace tfpp_test;

std::string moved(const std::string& from, const std::string& to) {
  return R"({"moved": {"from": ")" + from + R"(", "to": ")" + to + R"("}})";
}
std::string removed(const std::string& from, const std::string& more = "") {
  return R"({"removed": {"from": ")" + from + R"(")" + more + "}}";
}
/// An import into `to`, together with a resource `a` that has the given items.
std::string imported(const std::string& to, const std::string& items = "",
                     const std::string& more = "") {
  return R"({"import": {"to": ")" + to + R"(", "id": "x")" + more +
         R"(}, "resource": {"terraform_data": {"a": {)" + items + "}}}}";
}

BOOST_AUTO_TEST_SUITE(addresses)

BOOST_AUTO_TEST_CASE(both_addresses_of_a_move_must_be_of_the_same_kind) {
  BOOST_TEST(broken_rules(moved("t.a", "u.b")) == "");
  BOOST_TEST(broken_rules(moved("t.a[0]", "module.m.t.b")) == "");
  BOOST_TEST(broken_rules(moved("module.a[0]", "module.b")) == "");
  BOOST_TEST(broken_rules(moved("data.t.a", "t.a")) == "");
  BOOST_TEST(broken_rules(moved("module.a", "t.b")) == "moved-kinds");
  BOOST_TEST(broken_rules(moved("t.b", "module.a[0]")) == "moved-kinds");
  BOOST_TEST(broken_rules(moved("t.a.id", "module.b.x")) == "invalid-address invalid-address");
  BOOST_TEST(checked({{"main.tf.json",
                       "{\"moved\": [\n  {\"from\": \"module.a\",\n"
                       "   \"to\": \"t.b\"}]}"}}) ==
             "main.tf.json:2:3 moved-kinds: Invalid \"moved\" addresses\n");
}

BOOST_AUTO_TEST_CASE(a_removed_address_must_name_a_whole_object) {
  BOOST_TEST(broken_rules(removed("t.a")) == "");
  BOOST_TEST(broken_rules(removed("module.m.t.a")) == "");
  BOOST_TEST(checked({{"main.tf.json", removed("t.a[0]")}}) ==
             "main.tf.json:1:23 removed-instance: Resource instance keys not allowed\n");
  BOOST_TEST(checked({{"main.tf.json", removed("t.a[0]")}}, for_opentofu(8)) ==
             "main.tf.json:1:23 removed-instance: "
             "Resource instance address with keys is not allowed\n");
}

BOOST_AUTO_TEST_CASE(a_removed_block_allows_only_destroy_time_provisioners) {
  const std::string late =
      R"(, "provisioner": {"local-exec": {"when": "destroy", "command": "x"}})";
  const std::string early = R"(, "provisioner": {"local-exec": {"command": "x"}})";
  const std::string connection = R"(, "connection": {"host": "x"})";
  BOOST_TEST(broken_rules(removed("t.a", late + connection)) == "");
  BOOST_TEST(broken_rules(removed("t.a", early)) == "removed-provisioner");
  BOOST_TEST(broken_rules(removed("module.m", late + connection)) ==
             "removed-provisioner removed-connection");
  BOOST_TEST(broken_rules(removed("data.t.a", late)) == "removed-data removed-provisioner");
}

BOOST_AUTO_TEST_CASE(an_import_must_name_a_managed_resource) {
  BOOST_TEST(broken_rules(imported("terraform_data.a")) == "");
  BOOST_TEST(broken_rules(imported("resource.terraform_data.a")) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.generated")) == "");
  BOOST_TEST(broken_rules(imported("data.t.a")) == "import-address");
  BOOST_TEST(broken_rules(imported("ephemeral.t.a")) == "import-address");
  BOOST_TEST(broken_rules(imported("module.m")) == "import-address");
  BOOST_TEST(broken_rules(imported("upper(terraform_data.a)")) == "import-address");
  BOOST_TEST(broken_rules(imported("var.x")) == "invalid-address");
  BOOST_TEST(broken_rules(imported("terraform_data.a.id")) == "invalid-address");
}

BOOST_AUTO_TEST_CASE(an_import_address_with_computed_keys_must_name_a_resource) {
  const auto rules_of = [](const std::string& to) {
    return broken_rules(imported(to, R"("for_each": {})", R"(, "for_each": [])"));
  };
  BOOST_TEST(rules_of("terraform_data.a[each.key]") == "");
  BOOST_TEST(rules_of("terraform[each.key]") == "invalid-address");
  BOOST_TEST(rules_of("terraform_data.a.id[each.key]") == "invalid-address");
  BOOST_TEST(rules_of("terraform_data.a[each.key].id") == "invalid-address");
  BOOST_TEST(rules_of("data.t.a[each.key]") == "import-address");
  BOOST_TEST(rules_of("module.m[each.key]") == "import-address");
  BOOST_TEST(rules_of("terraform_data.a[*]") == "import-address");
}

BOOST_AUTO_TEST_CASE(an_import_into_a_repeated_resource_must_name_an_instance) {
  BOOST_TEST(broken_rules(imported("terraform_data.a[0]", R"("count": 1)")) == "");
  BOOST_TEST(broken_rules(imported(R"(terraform_data.a[\"k\"])", R"("for_each": {"k": 1})")) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.a", R"("count": 1)")) == "import-instance");
  BOOST_TEST(broken_rules(imported("terraform_data.a", R"("for_each": {})")) == "import-instance");
  BOOST_TEST(broken_rules(imported("terraform_data.a[0]")) == "import-instance");
  BOOST_TEST(broken_rules(imported("terraform_data.a[0]", R"("for_each": {})")) ==
             "import-instance");
  BOOST_TEST(broken_rules(imported(R"(terraform_data.a[\"0\"])", R"("count": 1)")) ==
             "import-instance");
  BOOST_TEST(broken_rules(imported("terraform_data.a[each.key]", R"("for_each": {"a": 1})",
                                   R"(, "for_each": {"a": 1})")) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.a[0]", "", R"(, "for_each": [])")) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.a[0]"), for_opentofu(8)) == "");
}

BOOST_AUTO_TEST_CASE(an_import_target_must_be_declared_unless_it_can_be_generated) {
  BOOST_TEST(broken_rules(imported("terraform_data.b[0]")) == "import-target");
  BOOST_TEST(broken_rules(imported("module.m.terraform_data.a")) == "import-target");
  BOOST_TEST(details(R"({"import": {"to": "module.nett.t.a", "id": "x"},
                         "module": {"net": {"source": "./net"}}})")
                 .find("Did you mean \"net\"?") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_import_must_use_the_provider_of_its_resource) {
  const std::string provider = R"(, "provider": "terraform")";
  BOOST_TEST(broken_rules(imported("terraform_data.b", "", provider)) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.a", R"("provider": "terraform")", provider)) ==
             "");
  BOOST_TEST(broken_rules(imported("terraform_data.a", "", provider)) == "import-provider");
  BOOST_TEST(broken_rules(imported("terraform_data.a", R"("provider": "terraform")",
                                   R"(, "provider": "other")")) == "import-provider");
  BOOST_TEST(broken_rules(R"({"import": {"to": "module.m.t.a", "id": "x", "provider": "t"},
                              "module": {"m": {"source": "./m"}}})")
                 .find("import-provider") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_import_with_a_computed_key_needs_its_target_and_provider_too) {
  const std::string each = R"(, "for_each": {"k": 1})";
  const std::string repeated = R"("for_each": {"k": 1})";
  BOOST_TEST(broken_rules(imported("terraform_data.a[each.key]", repeated, each)) == "");
  BOOST_TEST(broken_rules(imported("terraform_data.b[each.key]", repeated, each)) ==
             "import-target");
  BOOST_TEST(broken_rules(imported("terraform_data.b[terraform.workspace]"), for_opentofu(9)) ==
             "import-target");
  BOOST_TEST(broken_rules(imported("module.m[each.key].terraform_data.a", repeated, each)) ==
             "import-target");
  BOOST_TEST(broken_rules(imported("terraform_data.a[each.key]", repeated,
                                   each + R"(, "provider": "terraform")")) == "import-provider");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_addresses_tests
