// SPDX-License-Identifier: BSL-1.0
// What the command prints and writes.
#include "command/sandbox.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <sstream>
#include <string>
#include <string_view>

namespace command_output_tests {

namespace json = boost::json;
using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

/// Replaces each `@` with text that a terminal or CI runner would act on, in JSON's spelling.
std::string with_controls(std::string_view json) {
  std::string out;
  for (const char c : json)
    out += c == '@' ? R"(\u001b[2J\u009b\u007f\r\n::error::forged\n)" : std::string(1, c);
  return out;
}

bool is_harmless(const std::string& output) {
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find_first_not_of(' '));
    // JSON has U+FFFD in place of an invalid byte.
    if (const auto at = line.find("\uFFFD"); at != std::string::npos) line.erase(at, 3);
    if (line.starts_with("::error::") ||
        !std::ranges::all_of(line, [](char c) { return c >= ' ' && c <= '~'; }))
      return false;
  }
  return true;
}

json::value sarif_run(const Sandbox& box, const std::string& arguments) {
  return json::parse(box.run("tfpp check --format sarif " + arguments).out).at("runs").at(0);
}

json::value first_location(const json::value& run) {
  return run.at_pointer("/results/0/locations/0/physicalLocation");
}

BOOST_AUTO_TEST_SUITE(command_output)

BOOST_AUTO_TEST_CASE(control_characters_are_escaped_in_every_output) {
  const std::string name = "\x1b\xff\n::error::forged";
  const Sandbox box(
      Files{{"a/" + name + ".tf.json",
             with_controls(R"({"resource": {"terraform_data": {"x": {"a@": 1}, "@": {}}}})")},
            {"b/main.tf.json", with_controls(R"({"locals": {"a": {"@": "@"}}})")},
            {"c/main.tf.json", R"({"locals": {"a": {}}})"},
            {"d/" + name + ".tf", "locals {\na=<<E\n::error::forged\n\x1b\nE\n}\n"},
            {"e/" + name + ".json", ""},
            {"event", with_controls(R"({"diagnostics": [{"summary": "@", "detail": "@"}]})")},
            {"empty.json", R"({"provider_schemas": {"p": {}}})"},
            {"s.json", with_controls(R"({"provider_schemas": {"p": {"resource_schemas": {"p_@": {},
         "p_a": {"block": {"description": "@", "attributes": {"@": {"type": "bool"}}}}}}}})")}});
  for (const char* script :
       {"tfpp check a", "tfpp check --format json a", "tfpp check --format sarif a",
        "tfpp check --format github a", "tfpp check e", "tfpp check e/*", "tfpp graph a",
        "tfpp diff b c", "tfpp fmt --check d", "tfpp fmt --diff d", "tfpp fmt a", "tfpp hcl a/*",
        "tfpp explain <event", "tfpp schema show p_a --schemas s.json",
        "tfpp schema show 'p_*' --schemas s.json", "tfpp schema diff s.json empty.json",
        "tfpp check --format e/*", "tfpp check --disable e/* c", "tfpp init \"$(echo e/*)2\""}) {
    const ProcessResult result = box.run(script);
    const std::string output = result.out + result.err;
    BOOST_TEST(has(output, "\\u001b"), script << ": " << output);
    BOOST_TEST(is_harmless(output), script << ": " << output);
  }
}

BOOST_AUTO_TEST_CASE(sarif_paths_are_uris) {
  const Sandbox box(Files{{"a:b #1/100%\xe9.tf", "locals { a = var.x }\n"}});
  const auto uri = [&](const std::string& arguments) {
    return std::string(
        first_location(sarif_run(box, arguments)).at_pointer("/artifactLocation/uri").as_string());
  };
  BOOST_TEST(uri("a*") == "a%3Ab%20%231/100%25%E9.tf");
  BOOST_TEST(uri("\"$PWD\"/a*").starts_with("file:///"));
  BOOST_TEST(uri("- <\"$(echo a*/*)\"") == "%3Cstdin%3E");
}

BOOST_AUTO_TEST_CASE(annotations_count_columns_in_code_points) {
  const Sandbox box(Files{{"a/main.tf.json", "{\r\n\t\t\"locals\": {\"a\": \"e\u0301${var.x}\"}}"},
                          {"b/main.tf", "\xEF\xBB\xBFlocals { a = \"e\u0301${var.x}\" }\n"}});
  for (const char* arguments : {"a", "- <a/main.tf.json"}) {
    BOOST_TEST(first_location(sarif_run(box, arguments)).at("region") ==
               json::parse(R"({"startLine":2,"startColumn":24,"endLine":2,"endColumn":29})"));
  }
  BOOST_TEST(has(box.run("tfpp check --format github a").out, ",line=2,col=24,"));
  BOOST_TEST(has(box.run("tfpp check --format github b").out, ",line=1,col=19,"));
}

BOOST_AUTO_TEST_CASE(sarif_messages_have_no_placeholders) {
  const Sandbox box(
      Files{{"a/main.tf", "locals {"}, {"b/main.tf", "variable \"v\" {}\nvariable \"v\" {}\n"}});
  BOOST_TEST(has(sarif_run(box, "a").at_pointer("/results/0/message/text").as_string(), "add }}."));
  BOOST_TEST(sarif_run(box, "b").at_pointer("/tool/driver/rules/0/shortDescription/text") ==
             "Duplicate declaration");
}

BOOST_AUTO_TEST_CASE(graph_exits_with_1_after_errors) {
  const Sandbox box(Files{{"a.tf", "locals { a = var.x }\n"}, {"b.tf", "locals {"}});
  const ProcessResult result = box.run("tfpp graph .");
  BOOST_TEST(result.status == 1);
  BOOST_TEST(has(result.out, "\"var.x\" [color=gray"));
  BOOST_TEST(box.run("tfpp graph b.tf").status == 1);
}

BOOST_AUTO_TEST_CASE(graph_keeps_the_old_file_if_writing_fails) {
  std::string locals;
  for (int i = 0; i < 200; ++i) locals += "locals { a" + std::to_string(i) + " = 1 }\n";
  const Sandbox box(Files{{"main.tf", locals}, {"g.dot", "old\n"}});
  BOOST_TEST(box.run("trap '' XFSZ; ulimit -f 1; tfpp graph -o g.dot").status == 2);
  BOOST_TEST(box.run("cat g.dot; ls").out == "old\ng.dot\nmain.tf\n");
  BOOST_TEST(has(box.run("tfpp graph -o /dev/stdout | cat").out, "local.a199"));
}

BOOST_AUTO_TEST_CASE(messages_name_flags_instead_of_cpp_options) {
  const Sandbox box(
      Files{{"main.tf.json", R"({"terraform": {"backend": {"local": {"path": "${a}"}}}})"}});
  const ProcessResult result = box.run("tfpp hcl main.tf.json");
  BOOST_TEST(has(result.err, "--target"), result.err);
  BOOST_TEST(!has(result.err, "Options::"));
}

BOOST_AUTO_TEST_CASE(hcl_breaks_long_lines_and_fmt_does_not) {
  const std::string value = "f({ name = " + std::string(100, 'x') + " })";
  const std::string flat = "locals {\n  a = " + value + "\n}\n";
  const Sandbox box(
      Files{{"a.tf.json", R"({"locals": {"a": "${)" + value + R"(}"}})"}, {"b.tf", flat}});
  BOOST_TEST(has(box.run("tfpp hcl a.tf.json").out, "a = f({\n    name = x"));
  BOOST_TEST(box.run("tfpp hcl a.tf.json --line-width 0").out == flat);
  BOOST_TEST(box.run("tfpp hcl a.tf.json --line-width=-1").status == 2);
  BOOST_TEST(box.run("tfpp fmt --check b.tf").status == 0);
}

Files module_and_schemas() {
  return {{"app/main.tf", "variable \"env\" {}\n"},
          {"schemas.json", R"({"format_version": "1.0", "provider_schemas": {
             "registry.terraform.io/example/cloud": {"provider": {"block": {}}}}})"}};
}

BOOST_AUTO_TEST_CASE(a_dash_as_the_output_prints_what_the_file_would_hold) {
  for (const std::string command : {"json app/main.tf", "hcl app/main.tf", "cpp app", "graph app",
                                    "schema pack schemas.json"}) {
    BOOST_TEST_CONTEXT(command) {
      const Sandbox box(module_and_schemas());
      const ProcessResult printed = box.run("tfpp " + command + " -o -");
      BOOST_TEST(printed.status == 0, printed.err);
      BOOST_TEST(box.run("ls").out == "app\nschemas.json\n");
      BOOST_TEST(box.run("tfpp " + command + " -o ./- && test -s ./-").status == 0);
      BOOST_TEST((printed.out == box.run("cat ./-").out));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_dash_as_the_output_is_refused_for_a_directory) {
  for (const std::string command :
       {"json app", "hcl app", "gen --schemas schemas.json", "gen module app"}) {
    BOOST_TEST_CONTEXT(command) {
      const Sandbox box(module_and_schemas());
      const ProcessResult result = box.run("tfpp " + command + " -o -");
      BOOST_TEST(result.status == 2);
      BOOST_TEST(has(result.err, "to standard output; name a directory"), result.err);
      BOOST_TEST(box.run("ls").out == "app\nschemas.json\n");
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_output_tests
