// SPDX-License-Identifier: BSL-1.0
// Which values a difference hides, and which it still shows. laws/secrets.test.cpp tries all
// messages.
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <sstream>
#include <string>

namespace compare_secrets_tests {

using namespace tfpp;

/// Returns whether `diff` shows the change of the value that `~` stands for.
bool shows(const std::string& pattern) {
  const auto version = [&](char digit) {
    std::string text = pattern;
    std::ranges::replace(text, '~', digit);
    Loaded loaded = load(text, {.name = "main.tf"});
    BOOST_TEST_REQUIRE(static_cast<bool>(loaded), loaded.diagnostics());
    return loaded;
  };
  const Difference found = diff(*version('7'), *version('8'));
  BOOST_TEST(!found.empty());
  return found.text().find_first_of("78") != std::string::npos;
}

BOOST_AUTO_TEST_SUITE(compare_secrets)

BOOST_AUTO_TEST_CASE(a_credential_is_hidden_in_any_case_and_word_style) {
  for (const std::string name :
       {"DB_PASSWORD", "API_KEY", "GITHUB_TOKEN", "adminPassword", "password_wo", "secret_string",
        "secret_data", "client-secret", "OPENAI_KEY", "DB_PASSWORD_PROD", "SLACK_WEBHOOK",
        "passwords", "api_keys", "tokenForCi"}) {
    BOOST_TEST_INFO_SCOPE(name);
    BOOST_TEST(!shows("resource t r { " + name + R"( = "~" })"));
    BOOST_TEST(!shows("resource t r { v = jsonencode({ " + name + R"( = "~" }) })"));
    BOOST_TEST(!shows("resource t r { v = [{ name = \"" + name + R"(", value = "~" }] })"));
    BOOST_TEST(!shows("variable " + name + R"( { default = "~" })"));
  }
}

BOOST_AUTO_TEST_CASE(a_name_that_only_mentions_a_credential_is_shown) {
  for (const std::string name :
       {"password_length", "secret_arn", "creation_token", "key", "headers", "http_tokens",
        "secretKeyRef", "DB_PASSWORD_FILE", "token_ttl_seconds", "tokenizer"})
    BOOST_TEST(shows("resource t r { " + name + R"( = "~" })"), name);
}

BOOST_AUTO_TEST_CASE(only_the_member_that_reaches_a_secret_is_hidden) {
  const std::string login = "\noutput o {\nsensitive = true\nvalue = \"${local.c.name}:x\"\n}";
  BOOST_TEST(!shows(R"(locals { c = { name = "~", version = "1" } })" + login));
  BOOST_TEST(shows(R"(locals { c = { name = "a", version = "~" } })" + login));
}

BOOST_AUTO_TEST_CASE(a_literal_beside_a_reference_to_a_secret_is_shown) {
  BOOST_TEST(
      shows(R"(resource t r { v = yamlencode({ tag = "~", auth = { password = var.p } }) })"));
  BOOST_TEST(
      shows("variable d { type = map(object({ a = string, b~ = optional(string) })) }\n"
            "resource t r {\nfor_each = var.d\nv = sensitive(each.value.a)\n}"));
}

BOOST_AUTO_TEST_CASE(a_comment_is_hidden_anywhere_in_a_block_with_a_secret) {
  BOOST_TEST(!shows("resource t r {\n# Was ~.\nuser { token = \"x\" }\n}"));
  BOOST_TEST(!shows("resource t r {\ntoken = \"x\"\nrule {\n# Rule ~.\nn = 1\n}\n}"));
}

/// Returns a resource whose argument is a heredoc.
std::string with_text(const std::string& text) {
  return "resource t r {\nv = <<EOT\n" + text + "\nEOT\n}";
}

BOOST_AUTO_TEST_CASE(a_name_and_value_pair_counts_in_text_and_in_either_order) {
  for (const char* text : {R"([{"name": "DB_PASSWORD", "value": "~"}])",
                           "[{\n\"value\": \"a}~\",\n\"name\": \"API_KEY\"\n}]",
                           "env:\n  - name: A\n    value: b\n  - value: ~\n    name: TOKEN"})
    BOOST_TEST(!shows(with_text(text)), text);
  BOOST_TEST(
      !shows(R"(resource t r { v = jsonencode([{ value = "~", name = "${var.a}_PASSWORD" }]) })"));
  BOOST_TEST(!shows("resource t r {\nname = \"/${var.env}/db_password\"\nvalue = \"~\"\n}"));
  BOOST_TEST(shows(with_text(
      "[{\"name\": \"TOKEN\", \"value\": \"a\"},\n{\"name\": \"PORT\", \"value\": \"~\"}]")));
}

BOOST_AUTO_TEST_CASE(a_key_names_its_value_too) {
  BOOST_TEST(!shows(R"(resource t r { v = [{ key = "AUTH_TOKEN", value = "~" }] })"));
  BOOST_TEST(!shows(with_text(R"({"Key": "AUTH_TOKEN", "Value": "~"})")));
  BOOST_TEST(shows(R"(resource t r { v = [{ key = "Team", value = "~" }] })"));
}

BOOST_AUTO_TEST_CASE(common_shapes_of_credentials_are_hidden) {
  for (const char* body :
       {R"(DB_PASS = "~")", R"(Authorization = "Basic ~")", R"(v = "Bearer ~")",
        R"(shared_key = "~")", R"(plaintext_value = "~")", R"(v = "register --token ~")",
        R"(v = "Uid=app;Pwd={~};")", R"(v = "User Id=app;Password=$a~;")",
        R"(set_sensitive { value = "~" })"})
    BOOST_TEST(!shows(std::string("resource t r {\n") + body + "\n}"), body);
  for (const char* body :
       {R"(bypass = "~")", R"(authorization = "~")", R"(shard_key = "~")", R"(v = "TOKEN=`cat ~`")",
        R"(secret_key_ref { secret = "~" })", R"(token_validity_units { access_token = "~" })"})
    BOOST_TEST(shows(std::string("resource t r {\n") + body + "\n}"), body);
}

BOOST_AUTO_TEST_CASE(the_name_of_its_holder_does_not_reveal_a_password) {
  for (const char* local :
       {R"(business_units = [{ admin_password = "~" }])", R"(org_units = { api_token = "~" })",
        R"(token_validity_units = { password = "~" })", R"(api_key_ref = { password = "~" })"})
    BOOST_TEST(!shows(std::string("locals {\n") + local + "\n}"), local);
}

BOOST_AUTO_TEST_CASE(a_login_command_hides_only_its_environment_and_credential_flags) {
  const auto exec = [](const std::string& body) {
    return "provider p {\nexec {\n" + body + "\n}\n}\n";
  };
  BOOST_TEST(shows(exec(R"(args = ["get-token", "--region", local.r])") + R"(locals { r = "~" })"));
  BOOST_TEST(shows(exec("command = \"~\"\nenv = { A = \"a\" }")));
  BOOST_TEST(!shows(exec(R"(args = ["--client-secret", local.r])") + R"(locals { r = "~" })"));
  BOOST_TEST(!shows(exec(R"(args = concat(["--client-secret", "~"], var.more))")));
  BOOST_TEST(!shows(exec(R"(env = { A = "~" })")));
  BOOST_TEST(!shows("provider p { exec = local.e }\nlocals { e = { env = { A = \"~\" } } }"));
}

BOOST_AUTO_TEST_CASE(all_lines_of_a_secret_are_hidden_and_no_others) {
  for (const std::string secret :
       {"password: a@", "password: |\n  a\n\n  b@", "TOKEN=\"a\nb@\"",
        "url: pg://${lookup(var.m, \"a\")}:a@b@h",
        "-----BEGIN RSA PRIVATE KEY-----\na@\n-----END RSA PRIVATE KEY-----",
        "login --token \\\n  a@", "token: a\nSECRET=$(cat <<E\nb@\nE\n)", "token: a\nssh_key: b@",
        "token: a\ncredentials:\n  pin: b@"}) {
    const auto with = [&](char digit) {
      return std::string(secret).replace(secret.find('@'), 1, 1, digit);
    };
    BOOST_TEST(shows(with_text(with('0') + "\ntag: v~")), secret);
    BOOST_TEST(!shows(with_text(with('~') + "\ntag: v")), secret);
  }
  BOOST_TEST(!shows("resource t r { password = \"tag: ~\\ntoken: a\\n\" }"));
}

BOOST_AUTO_TEST_CASE(a_hidden_line_still_shows_that_it_has_changed) {
  const auto text = [](const char* before, const char* after) {
    return diff(*load(with_text(before), {.name = "main.tf"}),
                *load(with_text(after), {.name = "main.tf"}))
        .text();
  };
  BOOST_TEST(
      text("a: 1\ntoken: x", "a: 1\ntoken: y")
          .ends_with(
              "- line 2: (sensitive value), old\n        + line 2: (sensitive value), new\n"));
  BOOST_TEST(text("a: 1\ntoken: quince", "a: 1\nother: quince").find("quince") ==
             std::string::npos);
}

/// Returns the report and the printed changes.
std::string printed(const std::string& before, const std::string& after) {
  const Difference found =
      diff(*load(before, {.name = "main.tf"}), *load(after, {.name = "main.tf"}));
  std::ostringstream out;
  out << found.text();
  for (const Change& change : found) out << change << '\n';
  return out.str();
}

BOOST_AUTO_TEST_CASE(a_literal_that_a_secret_replaces_is_hidden) {
  const auto version = [](std::string value, const char* seed) {
    return "variable p { sensitive = true }\nlocals { q = var.p }\nresource t r {\nv = " +
           value.replace(value.find('@'), 1, seed) + "\n}";
  };
  for (const char* value : {"@", "[1, @]", "{ seed = @ }", "jsonencode({ a = var.p, seed = @ })",
                            R"("{\"seed\": \"a${@}\"}")", "<<E\na\nb${@}\nE"}) {
    for (const char* secret : {"var.p", "local.q", "random_password.a.result"}) {
      const std::string literal = version(value, "\"quince\"");
      for (const std::string& text :
           {printed(literal, version(value, secret)), printed(version(value, secret), literal)})
        BOOST_TEST((!text.empty() && !text.contains("quince")), text);
    }
  }
  BOOST_TEST(printed(version("@", "\"a\""), version("@", "var.other")).find("\"a\" -> var.other") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_comments_of_a_block_that_reads_a_secret_are_hidden) {
  BOOST_TEST(!shows("resource t r {\n# it is correct-~\npassword = var.p\n}"));
  BOOST_TEST(!shows("variable p { sensitive = true }\nresource t r {\n# it is ~\nv = var.p\n}"));
  BOOST_TEST(!shows("resource t r {\n# the password is ~\nv = 1\n}"));
  BOOST_TEST(shows("variable p {}\nresource t r {\n# it is ~\nv = var.p\n}"));
}

BOOST_AUTO_TEST_CASE(a_number_or_a_dot_after_the_word_for_a_credential_counts) {
  for (const std::string name : {"DB_PASSWORD2", "db.password.prod", "API_KEY_BACKEND"})
    BOOST_TEST(!shows("resource t r { v = { \"" + name + R"(" = "~" } })"), name);
}

BOOST_AUTO_TEST_CASE(what_a_reference_to_a_secret_replaces_is_hidden) {
  const auto report = [](const std::string& before, const std::string& after) {
    const std::string pin = "variable pin { sensitive = true }\n";
    return diff(*load(pin + before, {.name = "a.tf"}), *load(pin + after, {.name = "a.tf"})).text();
  };
  const std::string local = report("locals { q = \"quince\" }\nresource t r { seed = local.q }",
                                   "resource t r { seed = var.pin }");
  BOOST_TEST(local.find("quince") == std::string::npos, local);
  const std::string script =
      report("resource t r {\nv = <<E\nlogin quince\nkept\nufw enable\nend\nE\n}",
             "resource t r {\nv = <<E\nlogin ${var.pin}\nkept\nend\nE\n}");
  BOOST_TEST(script.find("quince") == std::string::npos, script);
  BOOST_TEST(script.find("- line 3: (sensitive value)") != std::string::npos, script);
}

BOOST_AUTO_TEST_CASE(a_secret_shows_only_its_name_policy_tags_and_references) {
  for (const std::string name : {"description", "metadata", "access_key_id", "creation_statements"})
    BOOST_TEST(!shows("resource t_secret r { " + name + R"( = "~" })"), name);
  for (const char* body :
       {R"(name = "~")", R"(policy = "~")", R"(tags = { a = "~" })", "kms = t.k~.id"})
    BOOST_TEST(shows(std::string("resource t_secret r {\n") + body + "\n}"), body);
  BOOST_TEST(shows("locals { a = \"~\" }\nresource t_secret r { description = local.a }"));
}

BOOST_AUTO_TEST_CASE(a_printed_change_hides_what_the_report_hides) {
  const std::string text = printed("resource azurerm_key_vault_secret r { value = \"quince\" }",
                                   "resource azurerm_key_vault_secret r { value = \"quinces\" }");
  BOOST_TEST((!text.empty() && !text.contains("quince")), text);
}

BOOST_AUTO_TEST_CASE(a_shared_change_quotes_no_hidden_value) {
  for (const bool has_own_values : {false, true}) {
    const auto version = [&](const std::string& word) {
      std::string text = "resource t last { password = \"" + word + "\" }\n";
      for (char name = 'a'; name < 'm'; ++name)
        text += std::string("resource t ") + name + " { v = \"" + word +
                (has_own_values ? std::string("-") + name : "") + "\" }\n";
      return *load(text, {.name = "main.tf"});
    };
    const std::string text = diff(version("pear17"), version("plum42")).text();
    BOOST_TEST(text.find(" in 12 blocks") != std::string::npos, text);
    BOOST_TEST(text.find("plum") == std::string::npos, text);
  }
}

BOOST_AUTO_TEST_CASE(a_very_long_flat_list_in_json_is_reported_as_text_without_its_secret) {
  const auto report = [](const std::string& start) {
    const auto version = [&](char last) {
      std::string text = start + R"("a":[)";
      for (int i = 0; i < 11'000; ++i) text += "0,";
      return Document().add(Locals().set("v", text + last + "]}"));
    };
    return diff(version('1'), version('2')).text();
  };
  const std::string plain = report("{");
  BOOST_TEST((plain.contains("0,2]}") && plain.size() < 1000U), plain.substr(0, 1000));
  BOOST_TEST(!report(R"({"credentials":{"k":"quince"},)").contains("quince"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace compare_secrets_tests
