// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/moves.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_moves_tests {

using namespace tfpp_test;

std::string with(const std::string& resources, const std::string& more) {
  return R"({"resource":{"terraform_data":{)" + resources + "}}," + more + "}";
}
std::string moved(const std::string& from, const std::string& to) {
  return R"({"from":")" + from + R"(","to":")" + to + "\"}";
}
std::string rules(const std::string& resources, const std::string& moves) {
  return broken_rules(with(resources, "\"moved\":[" + moves + "]"), for_terraform(11));
}

BOOST_AUTO_TEST_SUITE(check_moves)

BOOST_AUTO_TEST_CASE(a_moved_object_must_not_be_declared) {
  BOOST_TEST(checked({{"main.tf.json",
                       with(R"("a":{},"b":{})",
                            "\"moved\":" + moved("terraform_data.a", "terraform_data.b"))}}) ==
             "main.tf.json:1:56 moved-object-exists: Moved object still exists\n");
  BOOST_TEST(rules(R"("b":{})", moved("terraform_data.a", "terraform_data.b")) == "");
  BOOST_TEST(rules(R"("a":{},"b":{})", moved("terraform_data.a", "resource.terraform_data.b")) ==
             "moved-object-exists");
  BOOST_TEST(rules(R"("a":{"count":0})", moved("terraform_data.a", "terraform_data.b")) ==
             "moved-object-exists");
  BOOST_TEST(rules(R"("a":{})", moved("terraform_data.a", "module.m.terraform_data.x")) ==
             "moved-object-exists");
}

BOOST_AUTO_TEST_CASE(distinguishes_instances) {
  const auto reported = [](const std::string& a, const std::string& from, const std::string& to) {
    return rules("\"a\":{" + a + "}", moved("terraform_data.a" + from, "terraform_data." + to));
  };
  BOOST_TEST(reported(R"("count":2)", "", "a[0]") == "");
  BOOST_TEST(reported("", "[0]", "a") == "");
  BOOST_TEST(reported("", "", "b[0]") == "moved-object-exists");
  BOOST_TEST(reported(R"("count":2)", "[0]", "a[1]") == "moved-object-exists");
  BOOST_TEST(reported(R"("count":2)", "[2]", "a[1]") == "");
  BOOST_TEST(reported(R"("count":"${length([1])}")", "[0]", "a[1]") == "moved-object-exists");
  BOOST_TEST(reported(R"("for_each":{"k":1})", R"([\"k\"])", R"(a[\"l\"])") ==
             "moved-object-exists");
  BOOST_TEST(reported(R"("for_each":{"l":1})", R"([\"k\"])", R"(a[\"l\"])") == "");
}

BOOST_AUTO_TEST_CASE(module_calls_follow_the_same_rules) {
  const auto reported = [](const std::string& calls, const std::string& from,
                           const std::string& to) {
    return broken_rules("{\"module\":{" + calls + "},\"moved\":" + moved(from, to) + "}",
                        for_terraform(11));
  };
  const std::string m = R"("m":{"source":"a/b/c"})";
  BOOST_TEST(reported(m, "module.m", "module.n") == "moved-object-exists");
  BOOST_TEST(reported(m, "module.n", "module.m") == "");
  BOOST_TEST(reported(R"("m":{"source":"a/b/c","count":2})", "module.m", "module.m[0]") == "");
  BOOST_TEST(reported(m, "module.m.module.n", "module.o") == "");
}

BOOST_AUTO_TEST_CASE(rejects_redundant_and_cyclic_moves) {
  const std::string a = "terraform_data.a";
  const std::string b = "terraform_data.b";
  const std::string c = "terraform_data.c";
  BOOST_TEST(rules(R"("a":{})", moved(a, a)) == "redundant-move");
  BOOST_TEST(rules(R"("c":{})", moved(a, b) + "," + moved(b, c)) == "");
  BOOST_TEST(rules(R"("c":{})", moved(a, b) + "," + moved(b, a)) == "move-cycle");
  BOOST_TEST(rules("\"d\":{}", moved(a, b) + "," + moved(b, c) + "," + moved(c, a)) ==
             "move-cycle");
  // Terraform looks for cycles last.
  BOOST_TEST(rules(R"("c":{})", moved(a, b) + "," + moved(b, c) + "," + moved(c, a)) ==
             "moved-object-exists");
}

BOOST_AUTO_TEST_CASE(moves_are_unambiguous) {
  const std::string a = "terraform_data.a";
  const std::string b = "terraform_data.b";
  const std::string c = "terraform_data.c";
  BOOST_TEST(rules(R"("c":{})", moved(a, c) + "," + moved(b, c)) == "ambiguous-move");
  BOOST_TEST(rules(R"("c":{})", moved(a, c) + "," + moved(a, b)) == "ambiguous-move");
  BOOST_TEST(rules(R"("c":{})", moved(a, c) + "," + moved(a, c)) == "");
}

BOOST_AUTO_TEST_CASE(a_removed_object_must_not_be_declared) {
  const std::string text = with(R"("a":{})", R"("removed":{"from":"terraform_data.a"})");
  BOOST_TEST(checked({{"main.tf.json", text}}, for_terraform(11)) ==
             "main.tf.json:1:36 removed-object-exists: Removed resource still exists\n");
  BOOST_TEST(checked({{"main.tf.json", text}}, for_opentofu(10)) ==
             "main.tf.json:1:51 removed-object-exists: Removed resource block still exists\n");
  BOOST_TEST(checked({{"main.tf.json", R"({"module":{"m":{"source":"a/b/c"}},
    "removed":{"from":"module.m"}})"}},
                     for_terraform(11)) ==
             "main.tf.json:1:16 removed-object-exists: Removed module still exists\n");
  BOOST_TEST(broken_rules(with(R"("b":{})", R"("removed":{"from":"terraform_data.a"})")) == "");
  // Terraform ignores `removed` blocks in override files.
  BOOST_TEST(checked({{"main.tf.json", R"({"resource":{"terraform_data":{"a":{}}}})"},
                      {"x_override.tf.json", R"({"removed":{"from":"terraform_data.a"}})"}},
                     for_terraform(11)) == "");
}

BOOST_AUTO_TEST_CASE(follows_addresses_into_local_modules) {
  const auto finds = [](const std::string& call, const std::string& block) {
    return checked(
               {{"main.tf.json", R"({"module":{"m":{"source":"./c")" + call + "}}," + block + "}"},
                {"c/main.tf.json", R"({"resource":{"terraform_data":{"a":{}}}})"}})
               .find("-object-exists") != std::string::npos;
  };
  const std::string move = "\"moved\":" + moved("module.m.terraform_data.a", "terraform_data.b");
  BOOST_TEST(finds("", move));
  BOOST_TEST(!finds(R"(,"count":1)", move));
  BOOST_TEST(finds("", R"("removed":{"from":"module.m.terraform_data.a"})"));
  BOOST_TEST(!finds("", R"("removed":{"from":"module.m.terraform_data.b"})"));
}

BOOST_AUTO_TEST_CASE(a_key_in_a_child_module_makes_it_a_move_of_one_instance) {
  BOOST_TEST(
      rules(R"("a":{"count":1})", moved("terraform_data.a", "module.m.terraform_data.a[0]")) == "");
}

BOOST_AUTO_TEST_CASE(a_number_key_differs_from_a_string_key) {
  const std::string number = "terraform_data.a[0]";
  const std::string string = R"(terraform_data.a[\"0\"])";
  BOOST_TEST(rules(R"("a":{"for_each":{"0":1}})", moved(number, string)) == "");
  BOOST_TEST(rules(R"("a":{"count":1})", moved(string, number)) == "");
}

BOOST_AUTO_TEST_CASE(moves_of_an_instance_and_of_its_resource_are_not_ambiguous) {
  BOOST_TEST(rules(R"("a":{})", moved("terraform_data.a[0]", "terraform_data.a") + "," +
                                    moved("terraform_data.b", "terraform_data.a")) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_moves_tests
