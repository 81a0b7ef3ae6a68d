// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/temporary_directory.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <fstream>
#include <string>

namespace testing_undecided_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

std::string word_for(const Verdict& verdict) {
  if (verdict.undecided()) return "?";
  return verdict ? "yes" : "no";
}

/// Returns whether a resource with this native body matches: `yes`, `no` or `?`. All predicates
/// must agree on that, in both syntaxes.
std::string matches(const std::string& body, const Expectation& expected) {
  const Loaded native = load("resource \"t\" \"x\" {\n" + body + "\n}\n", {.name = "main.tf"});
  BOOST_TEST_REQUIRE(static_cast<bool>(native), native.diagnostics());
  std::string word = word_for(has(native, resources(), expected));
  for (const Loaded& loaded : {native, load(to_json(*native))}) {
    BOOST_TEST(word_for(all(loaded, resources(), expected)) == word, body);
    BOOST_TEST(word_for(count_is(loaded, resources(), 1, expected)) == word, body);
    const Verdict opposite = none(loaded, resources(), expected);
    BOOST_TEST(opposite.passed() == (word == "no"), body << ": " << opposite);
    BOOST_TEST(opposite.undecided() == (word == "?"), body);
  }
  return word;
}

BOOST_AUTO_TEST_SUITE(undecided_predicates)

BOOST_AUTO_TEST_CASE(a_matcher_that_confuses_a_list_with_its_element_cannot_tell) {
  const Expectation open = with("rule", superset({{"from", contains("all")}}));
  const auto rules = [](const std::string& second) {
    return "rule {\nfrom = [\"a\"]\n}\nrule {\nfrom = [" + second + "]\n}";
  };
  BOOST_TEST(matches(rules("\"all\""), open) == "?");
  BOOST_TEST(matches(rules("var.v"), open) == "?");
  BOOST_TEST(matches(rules("\"b\""), open) == "no");
  BOOST_TEST(matches(R"(v = ["a", "b"])", with("v", "b")) == "?");
  BOOST_TEST(matches(R"(v = ["a", "b"])", with("v", regex("^b"))) == "?");
  BOOST_TEST(matches(R"(v = ["a", "b"])", with("v", "c")) == "no");
  BOOST_TEST(matches(R"(v = ["a", "b"])", with("v", elements("a"))) == "no");
  BOOST_TEST(matches(R"(v = "a")", with("v", contains("a"))) == "?");
  BOOST_TEST(matches(R"(v = "a")", with("v", contains("b"))) == "no");
  BOOST_TEST(matches(R"(v = "abc")", with("v", contains("b"))) == "?");
}

BOOST_AUTO_TEST_CASE(an_expression_may_have_any_value) {
  for (const Matcher& matcher :
       {Matcher("x"), Matcher(true), Matcher(List{1}), regex("^0"), close_to(1, 1), contains("x"),
        elements(1), superset({{"a", 1}}), json_text(1)})
    BOOST_TEST(matches("v = var.v", with("v", matcher)) == "?", matcher.description());
  BOOST_TEST(matches("v = var.v", with("v.a")) == "?");
  BOOST_TEST(matches("v = var.v", without("v.a")) == "?");
  BOOST_TEST(matches("v = var.v", with("v")) == "yes");
}

BOOST_AUTO_TEST_CASE(a_question_about_the_source_has_an_answer) {
  BOOST_TEST(matches("v = var.v", with("v", var("v"))) == "yes");
  BOOST_TEST(matches("v = var.v", with("v", var("w"))) == "no");
  BOOST_TEST(matches("v = var.v", with("v", regex("var\\.v"))) == "yes");
  BOOST_TEST(matches("v = var.v", with("v", regex("var\\.w"))) == "no");
  BOOST_TEST(matches("v = var.v", with("v", regex("^[^$]"))) == "no");
  BOOST_TEST(matches("v = var.v", with("v", source_text(regex("var\\.w")))) == "no");
  BOOST_TEST(matches("v = var.v", with("v", source_text(regex("^[^$]")))) == "no");
  BOOST_TEST(matches("depends_on = [a.b]", with("depends_on", contains("a.c"))) == "no");
}

BOOST_AUTO_TEST_CASE(the_ends_of_a_template_are_known) {
  const std::string body = R"(v = "web-${var.v}.net")";
  BOOST_TEST(matches(body, with("v", "web-1.net")) == "?");
  BOOST_TEST(matches(body, with("v", "db-1.net")) == "no");
  BOOST_TEST(matches(body, with("v", "web-1.org")) == "no");
  BOOST_TEST(matches(body, with("v", regex("^web"))) == "yes");
  BOOST_TEST(matches(body, with("v", regex("^web-1"))) == "?");
  BOOST_TEST(matches(body, with("v", regex("^db"))) == "no");
  BOOST_TEST(matches(body, with("v", regex("^db|1"))) == "?");
}

BOOST_AUTO_TEST_CASE(a_known_difference_decides) {
  const std::string body = "v = { a = var.v, b = [1, var.v, 3] }";
  BOOST_TEST(matches(body, with("v", Object{{"a", 1}, {"b", List{1, 2, 3}}})) == "?");
  BOOST_TEST(matches(body, with("v", Object{{"a", 1}, {"b", List{1, 2, 4}}})) == "no");
  BOOST_TEST(matches(body, with("v", exactly({{"a", 1}}))) == "no");
  BOOST_TEST(matches(body, with("v.b", contains(3))) == "yes");
  BOOST_TEST(matches(body, with("v.b", contains(2))) == "?");
  BOOST_TEST(matches(body, with("v.b", contains_in_order(2, 3))) == "?");
  BOOST_TEST(matches(body, with("v.b", contains_in_order(2, 1))) == "no");
  BOOST_TEST(matches(body, with("v.b", elements(1, 2))) == "no");
  BOOST_TEST(matches("v = jsonencode({ a = var.v })", with("v", json_text({{"a", "*"}}))) == "?");
  BOOST_TEST(matches("v = jsonencode({ a = 1 })", with("v", json_text({{"a", "*"}}))) == "no");
}

BOOST_AUTO_TEST_CASE(keys_and_types_may_change) {
  BOOST_TEST(matches("v = { (var.k) = 1 }", with("v.a", 1)) == "?");
  BOOST_TEST(matches("v = { (var.k) = 1 }", without("v.a")) == "?");
  BOOST_TEST(matches("v = { (var.k) = 1 }", with("v", {{"a", 1}})) == "?");
  BOOST_TEST(matches(R"(v = "22")", with("v", 22)) == "?");
  BOOST_TEST(matches(R"(v = "23")", with("v", 22)) == "no");
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_may_generate_a_match) {
  const std::string dynamic = "dynamic \"rule\" {\n for_each = var.v\n content { port = 22 }\n}\n";
  const std::string fixed = "rule { port = 80 }\n";
  const Matcher ssh = contains(superset({{"port", 22}}));
  for (const std::string& body : {dynamic, fixed + dynamic}) {
    BOOST_TEST(matches(body, with("rule", ssh)) == "?");
    BOOST_TEST(matches(body, with("rule.port", 22)) == "?");
    BOOST_TEST(matches(body, without("rule[1]")) == "?");
    BOOST_TEST(matches(body, with("rule", elements({{"port", 80}}))) == "?");
    BOOST_TEST(matches("outer {\n" + body + "}", with("outer.rule", ssh)) == "?");
    BOOST_TEST(matches(body, with("other")) == "no");
  }
  BOOST_TEST(matches(fixed + dynamic, with("rule", contains({{"port", 80}}))) == "yes");
  BOOST_TEST(matches(fixed + fixed, with("rule.port", 80)) == "?");
}

BOOST_AUTO_TEST_CASE(name_what_is_unknown) {
  const Loaded loaded = load(R"({"resource": {"t": {"a": {"v": "${var.v}"}, "b": {"v": 1}}}})");
  BOOST_TEST(none(loaded, resources(), with("v", 2)).message() ==
             "cannot tell whether a resource matches:\n"
             "  t.a\n"
             R"(    v: expected 2, found "${var.v}")");
  BOOST_TEST(word_for(none(loaded, resources(), with("v", 1))) == "no");
  BOOST_TEST(word_for(count_is(loaded, resources(), 1, with("v", 1))) == "?");
  BOOST_TEST(word_for(count_is(loaded, resources(), 3, with("v", 1))) == "no");
}

BOOST_AUTO_TEST_CASE(a_file_that_was_not_read_fails_every_predicate) {
  const TemporaryDirectory directory;
  BOOST_TEST(none(directory.path(), resources()).undecided());
  std::ofstream(directory.path() / "main.tf") << R"(output "o" { value = path.root })";
  std::ofstream(directory.path() / "main.tofu") << R"(resource "t" "x" {})";
  const std::filesystem::path& path = directory.path();
  for (const Verdict& verdict :
       {none(path, resources()), has_output(path, "o"), references(path, "*", "*"),
        round_trips(path), matches_golden(path, path / "a.tf.json")}) {
    BOOST_TEST(verdict.undecided());
    BOOST_TEST(says(verdict.message(), {"main.tofu"}));
  }
  BOOST_TEST(!checks_clean(path).passed());
  BOOST_TEST(has_resource(load_directory(path, {.target = target(opentofu, "1.11")}), "t.x"));
}

std::string call(const std::string& name, const std::string& source) {
  return "module \"" + name + "\" { source = \"" + source + "\" }\n";
}

BOOST_AUTO_TEST_CASE(a_directory_includes_the_resources_of_its_local_modules) {
  const tfpp_test::ScratchDirectory directory;
  directory.write(
      {{"main.tf", call("a", "./a") + call("b", "./b/") + R"(resource "t" "x" { acl = "own" })"},
       {"a/main.tf", call("inner", "../b") + R"(variable "v" {})"},
       {"b/main.tf.json", R"({"resource":{"t":{"y":{"acl":"public","n":"${var.n}"}}},
                              "data":{"d":{"z":{}}}})"},
       {"uncalled/main.tf", R"(resource "u" "x" {})"}});
  const std::filesystem::path& path = directory.path();
  BOOST_TEST(none(load_directory(path), resources("t.y")).message() ==
             "expected no matching resource \"t.y\", found module.a.module.inner.t.y"
             " (in 2 module calls)");
  BOOST_TEST(word_for(all(path, resources(), with("acl", "own"))) == "no");
  BOOST_TEST(word_for(none(path, data_sources())) == "no");
  BOOST_TEST(word_for(none(path, resources(), with("n", 1))) == "?");
  BOOST_TEST(word_for(none(path, resources("module.b.t.y"))) == "?");
  BOOST_TEST(count_is(path, resources("t"), 3));
  std::string acl;
  BOOST_TEST(has_resource(path, "t.y", with("acl", capture(acl))));
  BOOST_TEST(acl == "public");
  BOOST_TEST(none(path, resources("u")));
  BOOST_TEST(none(path, variables()));
  BOOST_TEST(count_is(path, modules(), 3));
  BOOST_TEST(count_is(*load_directory(path), resources().without_modules(), 1));
  BOOST_TEST(count_is(path / "main.tf", resources().without_modules(), 1));
}

BOOST_AUTO_TEST_CASE(a_module_that_is_left_out_is_named) {
  const tfpp_test::ScratchDirectory directory;
  directory.write({{"broken/main.tf", "resource {"},
                   {"tofu/main.tf", ""},
                   {"tofu/more.tofu", R"(resource "u" "x" {})"},
                   {"empty/notes.txt", ""},
                   {"loop/main.tf", call("again", "./")}});
  const std::filesystem::path& path = directory.path();
  for (const auto& [source, reason] :
       tfpp_test::Files{{"git::https://user:s3cr3t@example.com/m", "not a local directory"},
                        {"./missing", "there is no directory"},
                        {"./broken", "main.tf does not load"},
                        {"./tofu", "more.tofu was not read"},
                        {"./empty", "no Terraform files"},
                        {"./loop", "it calls itself"}}) {
    directory.write({{"main.tf", call("m", source) + R"(resource "t" "x" {})"}});
    for (const Verdict& verdict : {none(path, resources("u")), all(path, resources()),
                                   count_is(path, resources(), 1), has_resource(path, "u")}) {
      BOOST_TEST(verdict.undecided(), source);
      BOOST_TEST(says(verdict.message(), {"module.m", "was left out", reason}));
      BOOST_TEST(verdict.message().find("s3cr3t") == std::string::npos);
    }
    BOOST_TEST(has_resource(path, "t"));
    BOOST_TEST(word_for(none(path, resources())) == "no");
    BOOST_TEST(none(path, outputs()));
    BOOST_TEST(none(*load_directory(path), resources("u").without_modules()));
  }
  directory.write({{"main.tf", call("m", "./tofu")}});
  BOOST_TEST(has_resource(load_directory(path, {.target = target(opentofu, "1.11")}), "u.x"));
}

BOOST_AUTO_TEST_CASE(a_module_is_searched_once_however_often_it_is_called) {
  const tfpp_test::ScratchDirectory directory;
  for (int i = 0; i < 30; ++i) {
    const std::string next = "../" + std::to_string(i + 1);
    directory.write({{std::to_string(i) + "/main.tf", call("a", next) + call("b", next)}});
  }
  directory.write({{"30/main.tf", R"(resource "t" "x" {})"}});
  BOOST_TEST(count_is(directory.path() / "0", resources(), 1U << 30U));
}

BOOST_AUTO_TEST_CASE(messages_hide_secrets_and_control_characters) {
  const Document doc = Document().add(Variable("v").sensitive(true).default_({{"key", "s3cr3t"}}));
  for (const Expectation& expected : {with("default", 1), with("default.key", "x"), with("", 1),
                                      with("", Object{}), with("default", Object{})}) {
    const std::string message = has_variable(doc, "v", expected).message();
    BOOST_TEST(says(message, {"found (sensitive)"}));
    BOOST_TEST(message.find("s3cr3t") == std::string::npos);
  }
  BOOST_TEST(says(has_resource(doc, "\x1b[2J").message(), {"\\u001b[2J"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_undecided_tests
