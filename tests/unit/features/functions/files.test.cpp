// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/features/functions/template_scope.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace evaluate_files_and_templates_tests {

using namespace tfpp_test;

using Program = std::optional<tfpp::grammar::Target>;
constexpr Program terraform{{tfpp::grammar::Product::terraform, {1, 15}}};
constexpr Program opentofu{{tfpp::grammar::Product::opentofu, {1, 11}}};

struct Text {
  std::string_view name;
  std::string_view content;
};

constexpr Text files[] = {{"a.txt", "hello"},
                          {"t/x", "${x}!"},
                          {"t/marks", "${issensitive(x.a[0])}"},
                          {"t/number", "\n${tonumber(x)}"},
                          {"t/unused", "${true ? 1 : length([for v in [] : x])}"},
                          {"t/outer", R"(${templatefile("t/x", { x = 1 })})"},
                          {"t/endless", R"(${templatefile("t/endless", {})})"},
                          {"t/provider", "${provider::p::f()}"}};

constexpr Text locals[] = {{"text", "${x}!"},
                           {"value", "${x}"},
                           {"number", "12"},
                           {"broken", "${"},
                           {"file", R"(${file("a.txt")})"},
                           {"exists", R"(${fileexists("a.txt")})"},
                           {"set", R"(${length(fileset(".", "a*"))})"}};

/// A scope with files, directories, and local values that hold templates.
class Disk final : public tfpp::detail::EvaluationHooks {
 public:
  using Entries = std::vector<tfpp::DirectoryEntry>;

  explicit Disk(Program program) : program_(program) {}

  tfpp::ReferencedValue value_of(const tfpp::SyntaxNode& reference) override {
    for (const Text& local : locals)
      if (local.name == (*reference.begin()).text())
        return {tfpp::EvaluatedValue::string(local.content), 1};
    return {};
  }
  tfpp::ReferencedFile file_at(std::string_view path) override {
    for (const Text& one : files)
      if (one.name == path) return {tfpp::ReferencedFile::Kind::file, std::string(one.content)};
    return {};
  }
  std::optional<Entries> files_in(std::string_view path) override {
    using enum tfpp::ReferencedFile::Kind;
    if (path == ".") return Entries{{"a.txt", file}, {"b1.txt", file}, {"d", directory}};
    if (path == "d") return Entries{{"c.txt", file}, {"e", directory}};
    if (path == "d/e") return Entries{{"f.md", file}};
    if (path == "odd")
      return Entries{{"]*", file}, {"éa.md", file}, {"pipe", unknown}, {"bin\xff", file}};
    if (path == "hidden") return std::nullopt;
    // The system ends a cycle of symbolic links at some depth.
    if (path.starts_with("loop")) return Entries{{"link", path.size() < 200 ? directory : unknown}};
    return Entries();
  }
  const tfpp::detail::ProviderFunctions* functions_of(std::string_view local_name) override {
    asked_provider = local_name;
    return nullptr;
  }
  void lacks_library(std::string_view operation) override { lacking = operation; }
  bool may_short_circuit() override { return true; }
  Program target() override { return program_; }

  std::string asked_provider{};
  std::string lacking{};

 private:
  Program program_;
};

BOOST_AUTO_TEST_SUITE(evaluate_files_and_templates)

BOOST_AUTO_TEST_CASE(fileset_matches_names_and_directories) {
  for (const Program& program : {terraform, opentofu, Program()}) {
    Disk disk(program);
    test_cases(disk, {
                         {R"(fileset(".", "*.txt"))", R"(toset(["a.txt", "b1.txt"]))"},
                         {R"(fileset("d", "**"))", R"(toset(["c.txt", "e/f.md"]))"},
                         {R"(fileset("./d/", "**/*.{md,txt}"))", R"(toset(["c.txt", "e/f.md"]))"},
                         {R"(fileset("", "*/e/?.md"))", R"(toset(["d/e/f.md"]))"},
                         {R"(fileset("d/e", "../../[^a][0-9x]*"))", R"(toset(["../../b1.txt"]))"},
                         {R"(length(fileset("nope", "*")))", "0"},
                         {R"(length(fileset(".", "")))", "0"},
                         {R"(issensitive(fileset(".", sensitive("a*"))))", "true"},
                         {R"(fileset(".", "["))", call_error},
                         {R"(fileset(".", "[]"))", call_error},
                         {R"(fileset(".", "{a"))", call_error},
                     });
  }
}

BOOST_AUTO_TEST_CASE(fileset_is_unknown_if_a_listing_is) {
  Disk disk(terraform);
  test_cases(disk, {
                       {R"(fileset("/", "*"))", "unknown(set of string)"},
                       {R"(fileset(local.a, "*"))", "unknown(set of string)"},
                       {R"(fileset("hidden", "*"))", "unknown(set of string)"},
                       {R"(fileset("odd", "pipe*"))", "unknown(set of string)"},
                       {R"(fileset("odd", "bin*"))", "unknown(set of string)"},
                       {R"(fileset(".", "d\\/*"))", "unknown(set of string)"},
                       {R"(fileset(".", "d*/["))", "unknown(set of string)"},
                       {R"(fileset("loop", "**"))", "unknown(set of string)"},
                   });
  test_cases({
      {R"(fileset(".", "*"))", "unknown(set of string)"},
  });
}

BOOST_AUTO_TEST_CASE(fileset_follows_the_program_where_patterns_differ) {
  Disk older(terraform);
  test_cases(older, {
                        {R"(fileset(".", "[!a]*.txt"))", R"(toset(["a.txt"]))"},
                        {R"(length(fileset("odd", "*.md")))", "0"},
                        {R"(fileset("d", "**/**/*"))", R"(toset(["e/f.md"]))"},
                        {R"(fileset(".", "{d/c,a}.txt"))", call_error},
                        {R"(fileset(".", "[a-]*"))", call_error},
                    });
  Disk newer(opentofu);
  test_cases(newer, {
                        {R"(fileset(".", "[!a]*.txt"))", R"(toset(["b1.txt"]))"},
                        {R"(fileset("odd", "*.md"))", R"(toset(["éa.md"]))"},
                        {R"(fileset("d", "**/**/*"))", R"(toset(["c.txt", "e/f.md"]))"},
                        {R"(fileset(".", "{d/{c,x},a}.txt"))", R"(toset(["a.txt", "d/c.txt"]))"},
                        {R"(fileset(".", "a}"))", call_error},
                        {R"(fileset(".", "{./a,b}.txt"))", "unknown(set of string)"},
                        {R"(fileset(".", "\\a.txt"))", "unknown(set of string)"},
                    });
  Disk either(std::nullopt);
  test_cases(either, {
                         {R"(fileset(".", "{d/c,a}.txt"))", "unknown(set of string)"},
                     });
}

#ifndef _WIN32
BOOST_AUTO_TEST_CASE(a_backslash_escapes_a_special_character) {
  for (const Program& program : {terraform, opentofu}) {
    Disk disk(program);
    test_cases(disk, {
                         {R"(fileset("odd", "[\\]]\\*"))", R"(toset(["]*"]))"},
                         {R"(fileset(".", "{\\{,a}.txt"))", R"(toset(["a.txt"]))"},
                         {R"(fileset(".", "a\\"))", call_error},
                     });
  }
}
#endif

BOOST_AUTO_TEST_CASE(the_budget_ends_expensive_patterns) {
  std::string braces;
  for (int i = 0; i < 40; ++i) braces += "{,}";
  for (const Program& program : {terraform, opentofu}) {
    Disk disk(program);
    const std::string call = R"(fileset(".", ")" + braces + "x\")";
    const tfpp::ParsedSyntax parsed = tfpp::parse_expression(call);
    tfpp::EvaluationBudget budget(1000);
    BOOST_TEST(!tfpp::detail::evaluate(parsed.tree(), call, disk, budget).value.is_known());
    BOOST_TEST(budget.is_exhausted());
  }
}

BOOST_AUTO_TEST_CASE(templates_hide_marks_and_results_have_them_all) {
  Disk disk(terraform);
  test_cases(
      disk,
      {
          {R"(templatefile("t/x", { x = sensitive(1) }))", R"("1!")"},
          {R"(issensitive(templatefile("t/x", { x = 1, y = [sensitive(1)] })))", "true"},
          {R"(issensitive(templatefile(sensitive("t/x"), { x = 1 })))", "true"},
          {R"(templatefile("t/marks", { x = tomap({ a = tolist([sensitive(1)]) }) }))", "false"},
          {"issensitive(templatestring(local.text, { x = 1, y = sensitive(1) }))", "true"},
          {R"(templatefile("t/x", sensitive({ x = [] })))", call_error},
      });
  const std::string detail =
      detail_of(R"(templatefile("t/number", { x = sensitive("pw") }))", disk);
  BOOST_TEST(detail.find("line 2 of the template") != std::string::npos, detail);
  BOOST_TEST(detail.find("pw") == std::string::npos, detail);
}

BOOST_AUTO_TEST_CASE(templates_need_every_variable_that_they_name) {
  Disk disk(terraform);
  test_cases(disk, {
                       {R"(templatefile("t/unused", {}))", argument_error},
                       {R"(templatefile("t/unused", { x = local.a }))", "1"},
                       {"templatestring(local.text, {})", argument_error},
                       {"templatestring(local.text, [])", argument_error},
                   });
}

BOOST_AUTO_TEST_CASE(templatestring_gives_a_string_and_reads_no_files_in_terraform) {
  Disk disk(terraform);
  test_cases(disk, {
                       {"templatestring(local.value, { x = 1 })", R"("1")"},
                       {"templatestring(local.value, { x = local.a })", "unknown(string)"},
                       {"templatestring(local.number, {})", R"("12")"},
                       {"templatestring(local.value, { x = [] })", call_error},
                       {"templatestring(local.value, { x = null })", call_error},
                       {"templatestring(local.broken, {})", argument_error},
                       {"templatestring(local.file, {})", call_error},
                       {"templatestring(local.exists, {})", call_error},
                       {"templatestring(local.set, {})", call_error},
                   });
}

BOOST_AUTO_TEST_CASE(only_opentofu_converts_a_template_to_a_string) {
  constexpr std::string_view call = "[for n in [12] : templatestring(n, {})]";
  test_cases({{call, argument_error}}, terraform);
  test_cases({{call, R"(["12"])"}}, opentofu);
}

BOOST_AUTO_TEST_CASE(opentofu_nests_templates_and_keeps_types) {
  Disk disk(opentofu);
  test_cases(disk,
             {
                 {R"(templatefile("t/outer", {}))", R"("1!")"},
                 {R"(templatefile("t/endless", {}))", "unknown(dynamic)"},
                 {"templatestring(local.value, { x = [1] })", "[1]"},
                 {"templatestring(local.value, { x = null })", "null"},
                 {"templatestring(local.a, {})", "unknown(dynamic)"},
                 {"issensitive(templatestring(local.text, { x = 1, y = sensitive(1) }))", "false"},
                 {"templatestring(local.broken, {})", call_error},
                 {"templatestring(local.file, {})", R"("hello")"},
                 {"templatestring(local.set, {})", "1"},
                 {"file(local.a)", "unknown(string)"},
             });
}

BOOST_AUTO_TEST_CASE(what_only_opentofu_allows_is_unknown_without_a_target) {
  Disk disk(std::nullopt);
  test_cases(disk, {
                       {R"(templatefile("t/outer", {}))", "unknown(dynamic)"},
                       {"templatestring(local.value, { x = null })", "unknown(string)"},
                       {"templatestring(local.value, { x = [] })", "unknown(string)"},
                       {"templatestring(local.file, {})", "unknown(string)"},
                       {"templatestring(local.set, {})", "unknown(string)"},
                   });
}

BOOST_AUTO_TEST_CASE(templates_have_the_providers_of_the_module) {
  Disk disk(terraform);
  test_cases(disk, {
                       {R"(templatefile("t/provider", {}))", "unknown(dynamic)"},
                   });
  BOOST_TEST(disk.asked_provider == "p");
}

BOOST_AUTO_TEST_CASE(the_scope_of_a_template_asks_the_module) {
  Disk disk(terraform);
  const tfpp::EvaluatedValue variables = tfpp::EvaluatedValue::object({});
  tfpp::detail::functions::rendering::TemplateScope scope(disk, variables, {});
  scope.lacks_library("md5");
  BOOST_TEST(disk.lacking == "md5");
  BOOST_TEST(scope.may_short_circuit());
  BOOST_TEST(!scope.may_have_function("newer").value_or(false));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_files_and_templates_tests
