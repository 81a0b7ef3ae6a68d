// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"

#include "support/hostile_text.hpp"
#include "support/plan_failures.hpp"
#include "support/planned_values.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <string>
#include <vector>

namespace conformance_offline_plans_tests {

using namespace tfpp;
using tfpp_test::Random;
using tfpp_test::without_settings;

/// A grammar. A capital letter stands for a string, a number, a bool, a list, a map or any value.
/// The last choices of each row end the recursion. Strings may be unknown; numbers never are.
const std::map<char, std::vector<std::string>> choices = {
    {'S',
     {"upper(S)", "\"x${S}-${N}\"", "(B ? S : S)", "join(\",\", L)", "format(\"%s/%d\", S, N)",
      "lookup(M, \"a\", S)", "try(M.z, S)", "coalesce(S, \"z\")", "md5(S)", "jsonencode(V)",
      "element(concat(L, [\"e\"]), N)", "timestamp()", "terraform_data.first.id",
      "terraform_data.first.input", "tostring(terraform_data.first.output)", "var.text", "\"a\"",
      "\"\""}},
    {'N',
     {"(N + N)", "(N * 2)", "max(N, N)", "(N % 3)", "(N > N ? N : N)", "length(var.list)",
      "var.number", "0", "2"}},
    {'B',
     {"(S == S)", "(B && B)", "(B || B)", "!B", "contains(L, S)", "can(tonumber(S))", "(N < N)",
      "(S != null)", "true", "false", "true"}},
    {'L',
     {"[S, S]", "concat(L, L)", "[for v in L : \"${v}!\"]", "[for v in L : v if B]", "keys(M)",
      "distinct(L)", "(B ? L : L)", "sort([tostring(S), tostring(S)])", "var.list",
      "[\"p\", \"q\"]", "[\"r\"]"}},
    {'M',
     {"{ a = S, b = S }", "merge(M, M)", "{ for k, v in M : \"k${k}\" => v }", "tomap(M)",
      "var.object", "{ a = \"1\" }", "{ c = \"2\" }"}},
    {'V',
     {"{ x = V, y = V }", "[V, V]", "toset(L)", "sensitive(S)", "S", "L", "M", "N", "B", "null",
      "1.50", "path.module"}},
};

std::string expand(Random& random, std::string_view pattern, int depth = 3) {
  std::string out;
  for (const char c : pattern) {
    if (!choices.contains(c)) {
      out += c;
      continue;
    }
    const std::vector<std::string>& row = choices.at(c);
    out += expand(random, row[random.between(depth > 0 ? 0 : row.size() - 3, row.size() - 1)],
                  depth - 1);
  }
  return out;
}

constexpr std::string_view module_pattern = R"(
variable "text" { type = string }
variable "number" { default = 1 }
variable "list" { default = ["b", "a", "b"] }
variable "object" {
  type    = object({ a = string, b = optional(string, 7) })
  default = { a = 1 }
}
locals { shared = V }
resource "terraform_data" "first" { input = "first-${var.text}" }
resource "terraform_data" "counted" {
  count = N % 3
  input = [count.index, V, local.shared]
}
resource "terraform_data" "keyed" {
  for_each         = { a = V, "b c" = V }
  input            = [each.key, each.value, terraform_data.counted[*].input]
  triggers_replace = V
}
output "result" { value = terraform_data.first.input }
)";

BOOST_AUTO_TEST_SUITE(conformance_offline_plans, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(every_known_value_equals_terraforms, *tfpp_test::random_test()) {
  Random random(331);
  for (std::size_t round = 0; round < tfpp_test::test_rounds(); ++round) {
    Project project;
    Root root("root");
    Value text = "text";
    for (int i = 0; i < 40; ++i) {
      const std::string name = "m" + std::to_string(i);
      const auto module =
          LocalModule("root/" + name).file("main.tf", expand(random, module_pattern));
      const Module call =
          root.call(name, module).set("text", text).set("number", random.between(0, 5));
      text = random.flip() ? Value(call.attr("result")) : Value(name);
      root.add(call);
      project.add(module);
    }
    const TemporaryDirectory out;
    project.add(root).save(out.path());
    const WorkingDirectory directory(TerraformProgram(tfpp_test::TerraformJudge::program()),
                                     out.path() / "root");
    BOOST_TEST_REQUIRE(directory.init({.run = without_settings()}));
    tfpp_test::KnownValues known;
    known.compare(plan_offline(project).at("root"), directory.plan({.run = without_settings()}));
    BOOST_TEST(known.count > 150U);
  }
}

BOOST_AUTO_TEST_CASE(a_plan_fails_where_terraforms_fails) {
  for (const tfpp_test::PlanCase& one : tfpp_test::plan_cases) {
    const tfpp_test::Verdict real = tfpp_test::TerraformJudge::get_and_plan(one.files());
    const Plan offline =
        tfpp_test::plan_of_files(one.files(), {.target = tfpp_test::TerraformJudge::target()});
    BOOST_TEST_INFO_SCOPE(one.root << one.child << one.variable << one.input << '\n'
                                   << real << offline);
    BOOST_TEST(offline.ok == real.valid);
    for (const tfpp_test::Complaint& theirs : real.diagnostics) {
      // The summary of a cycle lists its members in no fixed order.
      const std::string summary = theirs.summary.substr(0, theirs.summary.find(':'));
      BOOST_TEST(offline.diagnostics.text().find(summary) != std::string::npos);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_offline_plans_tests
