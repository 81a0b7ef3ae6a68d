// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace conformance_file_functions_tests {

using namespace tfpp_test;

constexpr std::string_view templates[] = {"",
                                          "plain\r\n",
                                          "a ${x} b",
                                          "${x}",
                                          "${x}${y}",
                                          "${[x, y]}",
                                          "\xEF\xBB\xBF${x}.",
                                          "$${x} %%{y}",
                                          "e\xCC\x81${x}",
                                          "%{ for k, v in y ~}\n  ${k}=${v}\n%{ endfor ~}\n",
                                          "%{ if x == 1 }one%{ else }other%{ endif }",
                                          "${true ? x : z}",
                                          "${try(z, 1)}",
                                          "${[for z in [1] : z][0]}",
                                          "${issensitive(x)}",
                                          "${length(y)} ${~ x}",
                                          "${x",
                                          "%{ if x }",
                                          "${nope(x)}",
                                          "${var.text}",
                                          R"(${file("data/a.txt")})",
                                          R"(${fileexists("nope")})",
                                          R"(${length(fileset("data", "*"))})",
                                          R"(<${templatefile("t/2", { x = x })}>)",
                                          "${templatestring(x, {})}",
                                          R"(${cidrhost("10.0.0.0/8", 1)})"};

Files module_files() {
  Files files = {{"data/binary", "\xff"}, {"data/empty", ""}, {"data/bom", "\xEF\xBB\xBFx\r\n"}};
  for (const std::string name : {"a.txt", "b.txt", "ab.json", ".hidden", "éa.txt", "a b", "[x]",
                                 "d/a.txt", "d/c.md", "d/e/a.txt", "d/e/f/g.json", "other/b.txt"})
    files["data/" + name] = name + " e\xCC\x81\n";
  std::string locals = "locals {\n";
  for (std::size_t i = 0; i < std::size(templates); ++i) {
    files["t/" + std::to_string(i)] = templates[i];
    const std::string literal = native_string(templates[i]);
    locals += "t" + std::to_string(i) + " = " + literal + "\n";
    locals += "secret" + std::to_string(i) + " = sensitive(" + literal + ")\n";
  }
  files["templates.tf"] = locals + "}\n";
  return files;
}

std::string path(Random& random) {
  static constexpr std::string_view starts[] = {"data/", "./data//", "${path.module}/data/",
                                                "nope/../data/", "data/d/"};
  static constexpr std::string_view names[] = {
      "a.txt", "a.txt", "a.txt/", "éa.txt", "binary", "empty", "bom", "d", "nope", "e/a.txt", ""};
  const std::string start(random.pick(starts));
  return disturbed(random, {'"' + start + std::string(random.pick(names)) + '"'});
}

std::string file_set(Random& random) {
  static constexpr std::string_view bases[] = {
      "data", "data", "data", "./data/", "data/d", "data/d/e/..", "data/a.txt", "nope", "da*"};
  static constexpr std::string_view directories[] = {
      "", "", "", "", "**/", "**/", "*/", "d/", "/", "{d,other}/", "?/", "../data/", "**/**/"};
  static constexpr std::string_view names[] = {
      "*",      "*",           "**",          "*.txt", "a.txt", "?.*", "??.*",      "*.{txt,json}",
      "{a,b}*", "[a-b]*",      "[^a]*",       "[!a]*", "a**",   "***", "a.txt{,x}", "\\[*",
      "*a*t",   "{d/a,b}.txt", "{a,{b,c}}.*", "",      "[",     "{a",  "[a-]*",     "a}",
      "*]",     "*?a.txt"};
  const std::string base = native_string(random.pick(bases));
  std::string pattern(random.pick(directories));
  if (random.between(0, 3) == 0) pattern += random.pick(directories);
  pattern += random.pick(names);
  return disturbed(random, {base, native_string(pattern)});
}

std::string variables(Random& random) {
  static constexpr std::string_view xs[] = {
      "1", "\"a\"", "\"b\"", "true", "null", "var.text", "var.any", "sensitive(\"s\")", "[1]"};
  static constexpr std::string_view ys[] = {
      "\"y\"",         "[]",        "[\"a\", var.text]",  "{ k = 1, l = sensitive(2) }",
      "toset([2, 1])", "var.texts", "sensitive(var.text)"};
  static constexpr std::string_view odd[] = {
      "{}",      "tomap({ x = \"a\", y = \"b\" })", "{ \"1\" = 1, x = 1 }", "var.tags",
      "var.any", "sensitive({ x = 1, y = [2] })",   "sensitive(var.tags)",  "[]",
      "null"};
  if (random.between(0, 5) == 0) return std::string(random.pick(odd));
  const std::string x(random.pick(xs));
  return "{ x = " + x + ", y = " + std::string(random.pick(ys)) + " }";
}

std::string template_number(Random& random) {
  return std::to_string(random.between<std::size_t>(0, std::size(templates) - 1));
}

std::string template_file(Random& random) {
  return disturbed(random, {"\"t/" + template_number(random) + '"', variables(random)});
}

/// Does not disturb the template. Terraform rejects a wrong one only once the variables are known,
/// but tfpp does so at once.
std::string template_string(Random& random) {
  const int choice = random.between(0, 19);
  const std::string name = (choice < 4 ? "local.secret" : "local.t") + template_number(random);
  const std::string rest = disturbed(random, {variables(random)});
  return (choice == 0 ? "var.text" : name) + (rest.empty() ? "" : ", ") + rest;
}

BOOST_AUTO_TEST_SUITE(conformance_file_functions, *needs_terraform())

BOOST_AUTO_TEST_CASE(random_calls_agree_with_terraform, *random_test()) {
  // fileset is unknown for a malformed pattern below the first directory, where Terraform's answer
  // depends on the order of the listing, and for the files that Terraform creates as it runs.
  // templatestring is unknown where OpenTofu crashes on sensitive variables.
  const bool is_opentofu = TerraformJudge::target().product == tfpp::grammar::Product::opentofu;
  test_random_calls({{"file", path},
                     {"fileexists", path},
                     {"fileset", file_set, 5},
                     {"templatefile", template_file},
                     {"templatestring", template_string, is_opentofu ? 10U : 0U}},
                    module_files());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_file_functions_tests
