// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace check_overrides_tests {

using namespace tfpp_test;

/// Checks a file with its override and returns `file:column rule` for each diagnostic.
std::string merged(const std::string& base, const std::string& over, const Files& others = {}) {
  Files files = others;
  files["main.tf.json"] = base;
  files["x_override.tf.json"] = over;
  const ScratchDirectory folder;
  folder.write(files);
  std::string out;
  for (const tfpp::Diagnostic& one : tfpp::check(tfpp::load_directory(folder.path().string()))) {
    const bool is_base = one.range.file.ends_with("main.tf.json");
    out += (is_base ? "main:" : "override:") + std::to_string(one.range.start.column) + " " +
           one.rule + "; ";
  }
  return out;
}
/// Checks an overridden resource.
std::string resource(const std::string& base, const std::string& over) {
  const auto around = [](const std::string& members) {
    return R"({"resource":{"terraform_data":{"a":{)" + members + "}}}}";
  };
  return merged(around(base), around(over));
}
/// Checks an overridden variable.
std::string variable(const std::string& base, const std::string& over) {
  const auto around = [](const std::string& members) {
    return R"({"variable":{"a":{)" + members + "}}}";
  };
  return merged(around(base), around(over));
}

BOOST_AUTO_TEST_SUITE(check_overrides)

BOOST_AUTO_TEST_CASE(skips_replaced_values) {
  BOOST_TEST(merged(R"({"output":{"a":{"value":"${var.gone}"}}})",
                    R"({"output":{"a":{"value":1}}})") == "");
  BOOST_TEST(merged(R"({"output":{"a":{"value":"${nofunc(1)}"}}})",
                    R"({"output":{"a":{"value":1}}})") == "");
  BOOST_TEST(merged(R"({"locals":{"a":"${var.gone}"}})", R"({"locals":{"a":1}})") == "");
  BOOST_TEST(merged(R"({"data":{"terraform_remote_state":{"a":{"backend":"${var.gone}"}}}})",
                    R"({"data":{"terraform_remote_state":{"a":{"backend":"local"}}}})") == "");
  BOOST_TEST(merged(R"({"provider":{"p":{"x":"${var.gone}"}},
                        "resource":{"p_r":{"a":{}}}})",
                    R"({"provider":{"p":{"x":1}}})") == "");
  BOOST_TEST(resource(R"("input":"${var.gone}")", R"("input":1)") == "");
  BOOST_TEST(resource(R"("input":{"x":"${var.gone}"})", R"("input":{})") == "");
  BOOST_TEST(resource(R"("count":"${var.gone}")", R"("count":1)") == "");
  BOOST_TEST(resource(R"("for_each":"${var.gone}")", R"("for_each":{})") == "");
  BOOST_TEST(resource(R"("input":"${each.key}")", R"("for_each":{})") == "");
  BOOST_TEST(resource(R"("_":{"input":"${var.gone}"})", R"("input":1)") == "");
  BOOST_TEST(resource(R"("input":"${var.gone}")", R"("_":{"input":1})") == "");
  BOOST_TEST(resource(R"("store":{"input":"${var.gone}"})", R"("store":{})") == "");
  BOOST_TEST(resource(R"("provisioner":{"local-exec":{"command":"${var.gone}"}})",
                      R"("provisioner":{"local-exec":{"command":"x"}})") == "");
  BOOST_TEST(resource(R"("connection":{"host":"x","user":"${var.gone}"},
                         "provisioner":{"local-exec":{"command":"x"}})",
                      R"("connection":{"host":"x"})") == "");
}

BOOST_AUTO_TEST_CASE(skips_replaced_module_arguments) {
  const Files child = {{"c/main.tf.json", R"({"variable":{"x":{}}})"}};
  BOOST_TEST(merged(R"({"module":{"m":{"source":"./c","x":"${var.gone}"}}})",
                    R"({"module":{"m":{"x":1}}})", child) == "");
  BOOST_TEST(merged(R"({"module":{"m":{"source":"./c","x":"${module.m.gone}"}}})",
                    R"({"module":{"m":{"x":1}}})", child) == "");
  BOOST_TEST(merged(R"({"module":{"m":{"source":"./c","x":1,"count":"${var.gone}"}}})",
                    R"({"module":{"m":{"count":1}}})", child) == "");
}

BOOST_AUTO_TEST_CASE(evaluates_values_that_are_not_replaced) {
  BOOST_TEST(merged(R"({"output":{"a":{"value":"${var.gone}"}}})",
                    R"({"output":{"a":{"description":"x"}}})") == "main:28 undeclared-variable; ");
  BOOST_TEST(resource(R"("input":"${var.gone}")", R"("input":"${var.lost}")") ==
             "override:48 undeclared-variable; ");
  BOOST_TEST(resource(R"("provisioner":{"local-exec":{"command":"${var.gone}"}})",
                      R"("connection":{"host":"x"})") == "main:79 undeclared-variable; ");
}

BOOST_AUTO_TEST_CASE(still_applies_the_rules_that_terraform_checks_before_merging) {
  // Terraform keeps dependencies and conditions of all files.
  BOOST_TEST(resource(R"("depends_on":["terraform_data.gone"])", R"("depends_on":[])") ==
             "main:52 undeclared-resource; ");
  BOOST_TEST(merged(R"({"output":{"a":{"value":1,"depends_on":["var.gone"]}}})",
                    R"({"output":{"a":{"depends_on":[]}}})") == "main:42 undeclared-variable; ");
  BOOST_TEST(resource(R"("lifecycle":{"precondition":{"condition":true,"error_message":"x"}})",
                      R"("lifecycle":{"precondition":{"condition":"${path.module == 1}",
                                                      "error_message":"x"}})") ==
             "override:50 override; main:78 constant-condition; ");
  BOOST_TEST(resource(R"("provisioner":{"local-exec":{"when":"destroy","command":"${var.gone}"}})",
                      R"("provisioner":{"local-exec":{"command":"x"}})") ==
             "main:96 destroy-reference; ");
  BOOST_TEST(resource(R"("lifecycle":{"replace_triggered_by":["var.gone"]})",
                      R"("lifecycle":{"replace_triggered_by":[]})") ==
             "main:75 replace-triggered-by-reference; main:75 replace-triggered-by-target; ");
  BOOST_TEST(merged(R"({"variable":{"a":{"default":"${var.x}"}}})",
                    R"({"variable":{"a":{"default":1}}})") == "");
}

BOOST_AUTO_TEST_CASE(checks_a_default_in_its_own_file_and_after_merging) {
  const std::string base = R"("type":"number","default":"x")";
  BOOST_TEST(variable(base, R"("default":3)") == "main:45 invalid-default; ");
  BOOST_TEST(variable(base, R"("type":"string")") == "main:45 invalid-default; ");
  BOOST_TEST(variable(R"("type":"number","default":1)", R"("default":"x")") ==
             "override:18 invalid-default; ");
  BOOST_TEST(variable(R"("type":"string","default":"x")", R"("type":"number")") ==
             "override:18 invalid-default; ");
  BOOST_TEST(variable(R"("type":"number","default":1)", R"("type":"string","default":"x")") == "");
  BOOST_TEST(variable(R"("default":null,"nullable":false)", R"("nullable":true)") ==
             "main:29 invalid-default; ");
  BOOST_TEST(variable(R"("default":null,"nullable":false)", R"("default":1)") ==
             "main:29 invalid-default; ");
  BOOST_TEST(variable(R"("default":null)", R"("nullable":false)") ==
             "override:18 invalid-default; ");
  BOOST_TEST(variable(R"("nullable":false)", R"("default":null)") ==
             "override:18 invalid-default; ");
  BOOST_TEST(variable(R"("default":1)", R"("default":null,"nullable":false)") ==
             "override:18 invalid-default; override:29 invalid-default; ");
}

BOOST_AUTO_TEST_CASE(the_config_of_an_action_is_overridden_argument_by_argument) {
  const auto action = [](const std::string& argument) {
    return "action \"local_command\" \"a\" {\nconfig { " + argument + " }\n}\n";
  };
  const auto errors = [&](const std::string& base) {
    return check_folder_fully({{"main.tf", base}, {"override.tf", action("command = 1")}})
        .error_count();
  };
  BOOST_TEST(errors(action("command = var.none")) == 0U);
  BOOST_TEST(errors(action("stdin = var.none")) == 1U);
  BOOST_TEST(errors("") == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_overrides_tests
