// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include <tfpp/impl/features/check/rules/unevaluated.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_unevaluated_tests {

using namespace tfpp;
using tfpp_test::check_folder;
using tfpp_test::Findings;

Findings found(const std::string& members) {
  return check_folder({{"main.tf.json", "{" + members + "}"}});
}
Findings warning(const std::string& summary) { return {"warning main.tf.json:1 " + summary}; }
Findings error(const std::string& summary) { return {"main.tf.json:1 " + summary}; }

BOOST_AUTO_TEST_SUITE(check_unevaluated)

BOOST_AUTO_TEST_CASE(errors_in_unused_provider_configurations_are_warnings) {
  const std::string resource = R"(, "resource": {"p_r": {"a": {}}})";
  const auto provider = [](const std::string& members) {
    return R"("provider": {"p": {)" + members + "}}";
  };
  const std::pair<std::string, std::string> errors[] = {
      {R"("a": "${var.nope}")", "Reference to undeclared input variable"},
      {R"("a": "${nofunc(1)}")", "Call to unknown function"},
      {R"("a": "${1 + []}")", "Invalid operand"},
      {R"("a": "${1+}")", "Invalid expression"},
      {R"("a": 1, "a": 2)", "Duplicate argument"},
      {R"("a": {"b": 1, "b": 2})", "Duplicate object attribute"},
      {R"("dynamic": [])", "Missing block label"},
      {R"("dynamic": false)", "Incorrect JSON value type"},
  };
  for (const auto& [members, summary] : errors) {
    BOOST_TEST_CONTEXT(members) {
      BOOST_TEST(found(provider(members)).front() == warning(summary).front());
      BOOST_TEST(found(provider(R"("alias": "x", )" + members) + resource).front() ==
                 warning(summary).front());
      BOOST_TEST(found(provider(members) + resource).front() == error(summary).front());
    }
  }
  // Terraform reads these even in an unused configuration.
  BOOST_TEST(found(provider(R"("alias": "a", "alias": "b")")) == error("Duplicate argument"));
  BOOST_TEST(found(provider(R"("lifecycle": false)")) == error("Incorrect JSON value type"));
}

BOOST_AUTO_TEST_CASE(errors_that_matter_only_on_removal_are_warnings) {
  const auto removed = [](const std::string& members) {
    return R"("removed": {"from": "terraform_data.a", )" + members + "}";
  };
  BOOST_TEST(found(removed(R"("connection": {"host": "${var.nope}"})")) ==
             warning("Reference to undeclared input variable"));
  BOOST_TEST(found(removed(R"("connection": {"host": "${nofunc(1)}"})")) ==
             warning("Call to unknown function"));
  const auto provisioner = [&](const std::string& command) {
    return removed(R"("provisioner": {"local-exec": {"when": "destroy", "command": ")" + command +
                   "\"}}");
  };
  BOOST_TEST(found(provisioner("${1 + []}")) == warning("Invalid operand"));
  BOOST_TEST(found(provisioner("${var.nope}")) ==
             error("Invalid reference from destroy provisioner"));
}

BOOST_AUTO_TEST_CASE(errors_in_connection_arguments_that_every_provisioner_replaces_are_warnings) {
  const auto with_inner = [](const std::string& connection) {
    return found(R"("resource": {"terraform_data": {"a": {"connection": {"host": "${var.nope}"},)"
                 R"("provisioner": {"local-exec": {"command": "x", "connection": )" +
                 connection + "}}}}}");
  };
  BOOST_TEST(with_inner(R"({"host": "h"})") == warning("Reference to undeclared input variable"));
  BOOST_TEST(with_inner(R"({"user": "u"})") == error("Reference to undeclared input variable"));
}

BOOST_AUTO_TEST_CASE(provider_meta_is_evaluated_only_for_the_resources_of_its_provider) {
  const std::string meta = R"("terraform": {"provider_meta": {"p": {"a": "${local.no}"}}})";
  BOOST_TEST(found(meta) == warning("Reference to undeclared local value"));
  BOOST_TEST(found(meta + R"(, "data": {"p_d": {"a": {}}})") ==
             error("Reference to undeclared local value"));
}

BOOST_AUTO_TEST_CASE(an_invalid_validation_message_is_a_warning) {
  const auto validated = [](const std::string& condition, const std::string& message) {
    return found(R"("variable": {"v": {"validation": [{"condition": ")" + condition +
                 R"(", "error_message": ")" + message + R"("}]}})");
  };
  const std::string valid = "${var.v > 2}";
  BOOST_TEST(validated(valid, "Got ${var.v.") == warning("Invalid attribute name"));
  BOOST_TEST(validated(valid, "${nope(1)}") == warning("Call to unknown function"));
  BOOST_TEST(validated(valid, "${1 + true}") == warning("Invalid operand"));
  BOOST_TEST(validated(valid, "${var.x}") == error("Reference to undeclared input variable"));
  BOOST_TEST(validated("${nope(var.v)}", "m") == error("Call to unknown function"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_unevaluated_tests
