// SPDX-License-Identifier: BSL-1.0
// Law S4 for copies: a report that hides a password in one place hides it in every other.
#include "command/sandbox.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace laws_copied_secrets_tests {

using namespace tfpp;
using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

constexpr const char* password = "Zq7rT9xLp2";

/// Puts `text` in the place of the `#`.
std::string with(std::string source, const std::string& text = password) {
  return source.replace(source.find('#'), 1, text) + '\n';
}

std::string report_on_added(const std::string& source) {
  return diff(Document(), load(source, {.name = "a.tf"}).value()).text();
}

BOOST_AUTO_TEST_SUITE(laws_copied_secrets)

BOOST_AUTO_TEST_CASE(a_copy_is_hidden_in_any_block_and_any_root) {
  for (const char* secret :
       {R"(resource t db { password = "#" })", "variable v {\ndefault = \"#\"\nsensitive = true\n}",
        R"(locals { url = "postgres://app:#@db" })", R"(locals { token = "#${var.env}" })",
        "/* password=# */ resource t c {}",
        "resource aws_ssm_parameter p {\ntype = \"SecureString\"\nvalue = \"#\"\n}",
        "resource terraform_data s {\nstore { input = \"#\" }\n}"}) {
    for (const char* copy :
         {R"(resource t vm { data = "connect # now" })", R"(locals { a = { "#" = 1 } })",
          R"(output o { value = upper("a#") })", R"(locals { b = "{\"DB_PW\": \"#\"}" })",
          "module m {\nsource = \"x/y/z\"\npin = [\"#\"]\n}"}) {
      const std::string report = report_on_added(with(secret) + with(copy));
      BOOST_TEST(!has(report, password), report);
      const ProcessResult trees = Sandbox(Files{{"old/a/main.tf", ""},
                                                {"new/a/main.tf", with(copy)},
                                                {"new/b/main.tf", with(secret)},
                                                {"new/c/main.tf", with(copy)}})
                                      .run("tfpp diff -r old new");
      BOOST_TEST((trees.status == 1 && !has(trees.out, password)), trees.out + trees.err);
    }
  }
}

BOOST_AUTO_TEST_CASE(words_names_and_precautions_do_not_spread) {
  const auto shows = [](const std::string& secret, const std::string& text) {
    const Sandbox box(
        Files{{"old/main.tf", ""},
              {"new/main.tf", with(secret, text) + with("locals { a = \"#\" }", text)}});
    return count_of(box.run("tfpp diff old new").out, text) == 1U;
  };
  for (const char* word : {"postgres", "web-front", "8080", "123456789012"})
    BOOST_TEST(shows(R"(resource t db { password = "#" })", word), word);
  for (const char* precaution : {R"(resource vault_generic_secret s { blob = "#" })",
                                 R"(resource kubernetes_secret s { data = { region = "#" } })",
                                 "output o {\nvalue = upper(\"#\")\nsensitive = true\n}",
                                 "module m {\nsource = \"./missing\"\nregion = \"#\"\n}"})
    BOOST_TEST(shows(precaution, "eu-west-1"), precaution);
}

BOOST_AUTO_TEST_CASE(a_key_with_a_slash_is_hidden_if_a_secret_is_computed_from_it) {
  const std::string key = password + std::string("/K7mDeNg+bPx");
  const std::string report = report_on_added(with(R"(locals { token = base64encode("#") })", key) +
                                             with(R"(resource t vm { data = "run #" })", key));
  BOOST_TEST((has(report, "t.vm") && !has(report, password)), report);
}

BOOST_AUTO_TEST_CASE(a_text_with_only_the_same_start_is_no_copy) {
  const std::string role = "arn:aws:iam::123456789012:role/platform-";
  BOOST_TEST(has(report_on_added(with(R"(locals { token = "#" })", role + "deploy") +
                                 with(R"(locals { a = "#" })", role + "reader")),
                 "reader"));
}

BOOST_AUTO_TEST_CASE(a_save_hides_a_copy_in_another_kind_of_file) {
  const auto report = [](const auto& add_secret) {
    const auto project = [&](const std::string& text) {
      Root second("b");
      add_secret(second, text);
      return Project().add(Root("a")
                               .add(Resource("terraform_data", "vm").set("input", "run " + text))
                               .file("motd", "hello\nrun " + text + '\n'),
                           second);
    };
    const tfpp_test::ScratchDirectory folder;
    project(password + std::string("old")).save(folder.path());
    return project(password + std::string("new")).save(folder.path(), {.dry_run = true}).diff;
  };
  const auto in_local = [](Root& root, const std::string& secret) {
    root.add(Locals().set("password", secret));
  };
  const auto in_values = [](Root& root, const std::string& secret) {
    root.add(Variable("pw").sensitive(true)).file("terraform.tfvars", "pw = \"" + secret + "\"\n");
  };
  const auto in_script = [](Root& root, const std::string& secret) {
    root.add(Variable("a")).file("env.sh", "export DB_PASSWORD=" + secret + '\n');
  };
  for (const std::string& text : {report(in_local), report(in_values), report(in_script)})
    BOOST_TEST((has(text, "terraform_data.vm") && !has(text, password)), text);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_copied_secrets_tests
