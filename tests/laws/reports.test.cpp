// SPDX-License-Identifier: BSL-1.0
// Law V1: a report shows every change, and little else. Each value of a document has a word of its
// own. Some words are replaced, and the report is searched for all of them.
// Law S4 for reports: whichever form a change takes, the report holds no secret.
#include "support/hostile_text.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace laws_reports_tests {

using namespace tfpp;

/// The bodies of resources, in which `@` stands for a word, and `~` for a long stretch of text.
constexpr const char* bodies[] = {
    "a = \"@\"",
    "a = [\"@\", \"@\", var.@]",
    "a = { @ = 1, b = { c = \"@\" } }",
    "rule {\n a = \"@\"\n}\nrule {\n a = \"@\"\n inner { b = \"@\" }\n}",
    "a = \"@~@~@\"",
    "a = <<E\n@\n~@~@\n@\nE",
    "a = jsonencode([{ a = \"@\", b = [\"@\"] }, { a = \"@\" }])",
    R"(a = "{\"a\": \"@\", \"b\": [\"${var.@}\", {\"@\": 1}]}")",
    "a = var.@ ? merge(var.@, { a = \"@\" }) : { for k in var.@ : k => \"~@\" }",
    "a = toset([\"@\", \"@\", \"@\"])",
    "# @\n# ~@~\na = 1 # @",
    "dynamic d {\n for_each = var.@\n content { a = \"@\" }\n}",
};

/// Replaces each `@` with the next result of `word`.
template <class Word>
std::string filled(std::string_view pattern, const Word& word) {
  std::string out;
  for (const char c : pattern) {
    if (c == '@') {
      out += word();
    } else if (c == '~') {
      for (int i = 0; i < 16; ++i) out += " and so on ";
    } else {
      out += c;
    }
  }
  return out;
}

Document in_syntax(const std::string& hcl, bool is_json) {
  const Document native = load(hcl, {.name = "a.tf"}).value();
  return is_json ? load(to_json(native)).value() : native;
}

bool has(const std::string& text, std::string_view part) { return text.contains(part); }

void expect_short_lines(const std::string& report) {
  for (const std::string_view line : detail::text::lines_of(report))
    BOOST_TEST(line.size() <= 160U, line);
}

/// Two versions of a file, and the words that their report must and must not have.
struct Edit {
  std::string before{};
  std::string after{};
  std::vector<std::string> shown{};
  std::vector<std::string> left_out{};

  void add_block(tfpp_test::Random& random, std::size_t number) {
    const std::string name = std::to_string(number);
    const std::string pattern = "resource t" + name + " r {\n" + random.pick(bodies) + "\n}\n";
    const int fate = random.between(0, 3);
    const bool is_unchanged = fate == 0;
    const bool is_added = fate == 1;
    std::size_t count = 0;
    const auto old_word = [&] { return "old" + name + "n" + std::to_string(count++) + "x"; };
    if (!is_added) before += filled(pattern, old_word);
    count = 0;
    after += filled(pattern, [&] {
      std::string word = old_word();
      if (is_unchanged) return left_out.emplace_back(word);
      if (!is_added && random.between(0, 2) != 0) return word;
      if (!is_added) shown.push_back(word);
      return shown.emplace_back(word.replace(0, 3, "new"));
    });
  }
};

/// Blocks in which `@` stands for a secret, and `$` for a value that a report may show.
constexpr const char* secret_blocks[] = {
    "resource t NAME {\n a = \"$\"\n password = \"@\"\n}",
    "resource t NAME {\n a = \"$\"\n env = [{ name = \"TOKEN\", value = \"@\" }]\n}",
    "resource t NAME {\n e { a = \"$\" }\n e {\n name = \"API_KEY\"\n value = \"@\"\n }\n}",
    "resource t NAME {\n a = jsonencode({ a = \"$\", b = { client_secret = \"@\" } })\n}",
    "resource t NAME {\n a = merge({ a = \"$\" }, sensitive({ @ = var.x }))\n}",
    "resource t NAME {\n a = concat([\"$\"], [\"--token\", \"@\"], [\"TOKEN=@\"])\n}",
    "resource t NAME {\n a = \"$\"\n b = var.x ? { token = \"@\" } : null\n}",
    "resource t NAME {\n a = \"$\"\n b = join(\"\", [\"pg://u:\", \"@\", \"\\u0040h\"])\n}",
    "resource t NAME {\n a = \"$\"\n b = \"~ TOKEN=@ ~\"\n}",
    "resource t NAME {\n a = <<E\n$\nexport DB_PASSWORD=@\nE\n}",
    "resource t NAME {\n a = \"$\"\n b = base64encode(<<E\nx\nTOKEN=@\nE\n)\n}",
    "resource t NAME {\n a = <<E\n{\"a\": \"$\", \"l\": [{\"value\": \"@\", \"name\": "
    "\"TOKEN\"}]}\nE\n}",
    "resource t NAME {\n a = <<E\n{\"a\": \"$\", \"b\": \"{\\\"token\\\": \\\"@\\\"}\"}\nE\n}",
    "resource t NAME {\n a = \"$\"\n # token = \"@\"\n b = 1\n}",
    "resource t NAME { a = \"$\" }\n\n# token = \"@\"\n\nlocals {}",
    "variable NAME {\n description = \"$\"\n default = { a = \"@\" }\n sensitive = true\n}",
    "resource aws_ssm_parameter NAME {\n name = \"$\"\n type = \"SecureString\"\n value = \"@\"\n}",
    "resource aws_api_gateway_api_key NAME {\n name = \"$\"\n value = var.NAME\n}\n"
    "variable NAME { default = \"@\" }",
    "resource t NAME {\n a = \"$\"\n b = jsonencode({ password = \"@\", c = \"sql -p@\" })\n}",
    "resource t NAME {\n a = \"$\"\n secret {\n name = \"db\"\n value = \"@\"\n }\n}",
    "resource t NAME {\n a = \"$\"\n value = \"@\"\n sensitive = true\n}",
    "resource t NAME {\n a = \"$\"\n sensitive_vars = { b = \"@\" }\n}",
    "resource t NAME {\n a = \"$\"\n yaml_body = \"kind: Secret\\ndata:\\n a: @\"\n}",
    "resource t NAME {\n a = \"$\"\n manifest = { kind = \"Secret\", data = { a = \"@\" } }\n}",
    "module NAME {\n source = \"a/b/$\"\n type = \"SecureString\"\n value = \"@\"\n}",
    "resource kubernetes_secret NAME { data = { a = \"@\" } }\noutput NAME { value = \"$\" }",
};

std::string secret_block(std::string pattern, const std::string& name, const std::string& version) {
  for (std::size_t at = 0; (at = pattern.find("NAME")) != std::string::npos;)
    pattern.replace(at, 4, name);
  pattern.replace(pattern.find('$'), 1, "plain" + version);
  return filled(pattern, [&] { return "hunter" + version; }) + '\n';
}

BOOST_AUTO_TEST_SUITE(laws_reports)

BOOST_AUTO_TEST_CASE(a_report_has_every_edited_word_and_none_of_an_unchanged_block,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(1130);
  for (std::size_t round = 0; round < 40 * tfpp_test::test_rounds(); ++round) {
    Edit edit;
    for (std::size_t number = 0; number < 6; ++number) edit.add_block(random, number);
    const bool is_json = round % 2 == 0;
    const std::string report =
        diff(in_syntax(edit.before, is_json), in_syntax(edit.after, is_json)).text();
    for (const std::string& word : edit.shown)
      BOOST_TEST(has(report, word), word << '\n' << report);
    for (const std::string& word : edit.left_out)
      BOOST_TEST(!has(report, word), word << '\n' << report);
    expect_short_lines(report);
  }
}

BOOST_AUTO_TEST_CASE(a_change_of_many_blocks_is_printed_once_after_the_others,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(1230);
  for (std::size_t round = 0; round < 12 * tfpp_test::test_rounds(); ++round) {
    const std::string pattern = random.pick(bodies);
    const int count = random.between(10, 40);
    const int odd = random.between(0, count - 1);
    const int words = static_cast<int>(std::ranges::count(pattern, '@'));
    const int edited = random.between(0, words - 1);
    const auto version = [&](const std::string& age) {
      std::string hcl;
      for (int block = 0; block < count; ++block) {
        int number = 0;
        const std::string body = filled(pattern, [&] {
          const int own = number++;
          return own == edited ? age + "shared" : "w" + std::to_string(own);
        });
        hcl += "resource t r" + std::to_string(block) + "x {\n" + body + "\nz = \"" +
               (block == odd ? age + "single" : "z") + "\"\n}\n";
      }
      return in_syntax(hcl, round % 2 == 0);
    };
    const std::string report = diff(version("old"), version("new")).text();
    BOOST_TEST(has(report, "newshared"), report);
    BOOST_TEST(report.find("newshared") == report.rfind("newshared"), report);
    BOOST_TEST(report.find("newsingle") < report.find("newshared"), report);
    for (int block = 0; block < count; ++block)
      BOOST_TEST(has(report, "t.r" + std::to_string(block) + "x"), report);
    expect_short_lines(report);
  }
}

BOOST_AUTO_TEST_CASE(a_rename_of_equal_blocks_is_stated_only_if_it_is_true,
                     *tfpp_test::random_test()) {
  tfpp_test::Random random(1231);
  for (std::size_t round = 0; round < 20 * tfpp_test::test_rounds(); ++round) {
    // Each name keeps its last word, or else shares nothing with the old one.
    const bool keeps_word = round % 4 != 0;
    const std::string body = filled(random.pick(bodies), [] { return "w"; });
    const int count = random.between(2, keeps_word ? 30 : 9);
    const auto name = [&](bool is_new, int number) {
      const char* const word = is_new && !keeps_word ? "other" : "word";
      return std::string(is_new ? "new_" : "old_") + word +
             std::string(static_cast<std::size_t>(number) + 1, is_new && !keeps_word ? 'y' : 'x');
    };
    const auto version = [&](bool is_new) {
      std::vector<std::string> blocks;
      for (int number = 0; number < count; ++number) {
        blocks.insert(blocks.begin() + random.between(0, number),
                      "resource t " + name(is_new, number) + " {\n" + body + "\n}\n");
      }
      std::string hcl;
      for (const std::string& block : blocks) hcl += block;
      return in_syntax(hcl, round % 2 == 0);
    };
    const std::string report = diff(version(false), version(true)).text();
    if (!keeps_word) BOOST_TEST(!has(report, "(renamed"), report);
    for (int number = 0; keeps_word && number < count; ++number) {
      const std::string before = "t." + name(false, number);
      const std::string after = "t." + name(true, number);
      const std::string in_list = detail::joined({before, " -> ", after});
      const std::string alone = detail::joined({"- ", before, "\n+ ", after});
      BOOST_TEST((has(report, in_list + ',') || has(report, in_list + '\n') ||
                  has(report, alone + " (renamed") || has(report, alone + "\n    (renamed")),
                 before << '\n'
                        << report);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_report_leaves_out_the_distant_parts_of_a_long_value) {
  for (const char* pattern :
       {"\"far~@~far\"", "<<E\nfar\nfar~@~far\nfar\nE", "f(far, \"~@~\", far)",
        "[\"far\", \"@\", \"far\"]", "1\n# far\n# far~@~far\nb = 1"}) {
    const auto version = [&](const char* word) {
      return in_syntax("locals {\na = " + filled(pattern, [&] { return word; }) + "\n}\n", false);
    };
    const std::string report = diff(version("one"), version("two")).text();
    BOOST_TEST((has(report, "one") && has(report, "two") && !has(report, "far")), report);
  }
}

BOOST_AUTO_TEST_CASE(a_report_shows_the_values_next_to_a_secret_but_never_the_secret) {
  for (const char* pattern : secret_blocks) {
    const std::string after = secret_block(pattern, "a", "2");
    for (const std::string& before :
         {std::string(), secret_block(pattern, "a", "1"), secret_block(pattern, "b", "1")}) {
      for (const bool is_json : {false, true}) {
        const std::string report =
            diff(in_syntax(before, is_json), in_syntax(after, is_json)).text();
        BOOST_TEST((has(report, "plain2") && !has(report, "hunter")), after << report);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(an_added_or_renamed_block_whose_type_says_secret_hides_all_its_values) {
  const std::string old_block =
      "resource acme_secret a {\n blob = \"hunter1\"\n n = 1\n m = 2\n}\n";
  const std::string new_block =
      "resource acme_secret b {\n part { text = local.a }\n n = 1\n m = 2\n}\n"
      "locals { a = \"hunter2\" }\n";
  for (const std::string& before : {std::string(), old_block}) {
    const std::string report = diff(in_syntax(before, false), in_syntax(new_block, false)).text();
    BOOST_TEST((has(report, "local.a") && !has(report, "hunter")), report);
  }
}

BOOST_AUTO_TEST_CASE(a_secret_that_moves_to_a_harmless_member_stays_hidden) {
  const Document marked = in_syntax("locals { a = f({ token = \"hunter\" }) }", false);
  for (const char* value : {"f({ b = \"hunter\" })", "\"hunter\"", "g({ b = \"hunter\" })"}) {
    const Document plain = in_syntax(std::string("locals { a = ") + value + " }", false);
    BOOST_TEST(!has(diff(marked, plain).text() + diff(plain, marked).text(), "hunter"), value);
  }
}

BOOST_AUTO_TEST_CASE(an_added_secret_does_not_hide_the_values_that_name_it) {
  const std::string report =
      diff(
          in_syntax("locals { env = \"dev\" }", false),
          in_syntax("locals { env = \"prod\" }\nresource a_secret a { name = \"${local.env}-db\" }",
                    false))
          .text();
  BOOST_TEST((has(report, R"("dev" -> "prod")") && has(report, "-db")), report);
}

/// Returns the reports on a text that is added, and on one in which `hunter` and `plain` change.
std::string reports_on(const std::string& after) {
  std::string before = after;
  for (const std::string word : {"hunter", "plain"}) {
    for (std::size_t at = 0; (at = before.find(word, at)) != std::string::npos; at += word.size())
      before.insert(at + word.size(), "Z");
  }
  std::string all;
  for (const bool is_json : {false, true})
    for (const std::string& old : {std::string(), before})
      all += diff(in_syntax(old, is_json), in_syntax(after, is_json)).text();
  return all;
}

/// Expects that the reports hide each `hunter`, and show each `plain`.
void expect_only_plain(const std::string& hcl) {
  const std::string report = reports_on(hcl);
  BOOST_TEST(!has(report, "hunt"), hcl << '\n' << report);
  for (std::size_t at = 0; (at = hcl.find("plain", at)) != std::string::npos; ++at) {
    BOOST_TEST(has(report, hcl.substr(at, 6)), hcl << '\n' << report);
    BOOST_TEST(has(report, "plainZ" + hcl.substr(at + 5, 1)), hcl << '\n' << report);
  }
}

BOOST_AUTO_TEST_CASE(a_copy_of_a_password_in_its_block_is_hidden) {
  for (const char* body :
       {"a = <<E\nexport DB_PASSWORD=hunter22\necho root:hunter22 | chpasswd\nplainA\nE",
        "a = [\"TOKEN=hunter22\"]\nb { c = [\"plainA\", \"-phunter22\"] }",
        "a = \"pg://u:hunter22@${var.h}\"\nb = <<E\nplainA\nlogin hunter22 ${var.x}\nE",
        "password = \"hunter22\"\nb = var.a != \"hunter22\"\nc = var.m[\"hunter22\"]",
        "password = \"hunter22\"\nb = { hunter22 = 1 }\nc = f({ hunter22 = 1 })\nd = \"plainA\"",
        R"(a = "{\"token\": \"hunter22\", \"b\": \"x hunter22\", \"c\": \"plainA\"}")",
        R"(a = "{\"token\": \"hunter\\u002622\"}")"
        "\nb = \"login hunter&22\"",
        R"(a = "{\"credentials\": {\"a\": \"hunter22\"}, \"b\": \"hunter22\", \"c\": \"plainA\"}")",
        "token = <<E\nhunter11\nhunter22\nE\nb = <<E\ncat plainA\nhunter11\nhunter22\nE",
        R"(password = "hunt2")"
        "\n"
        R"(b = "{\"b\": \"hunt2\", \"c\": \"plainA\"}")",
        R"(password = "hunter\"22")"
        "\n"
        R"(b = "{\"b\": \"hunter\\\"22\", \"c\": \"plainA\"}")"})
    expect_only_plain(std::string("resource t a {\n") + body + "\n}\n");
}

BOOST_AUTO_TEST_CASE(a_renamed_block_hides_the_copies_from_both_of_its_versions) {
  const auto block = [](const std::string& name, const std::string& password,
                        const std::string& command) {
    return in_syntax("resource t " + name +
                         " {\nsize = 1\nzone = \"north\"\nrack = 7\npassword = \"" + password +
                         "\"\ncommand = \"" + command + "\"\n}\n",
                     false);
  };
  for (const char* password : {"hunter77", "other"}) {
    const std::string report =
        diff(block("a", "hunter77", "true"), block("b", password, "login hunter77")).text();
    BOOST_TEST((has(report, "renamed") && !has(report, "hunter")), report);
  }
}

BOOST_AUTO_TEST_CASE(a_weak_password_hides_no_word_in_another_block) {
  const std::string database = "resource t a { password = \"postgres\" }\n";
  const std::string report =
      diff(in_syntax(database, false),
           in_syntax(database + "# Runs postgres.\nresource t b { engine = \"postgres\" }", false))
          .text();
  BOOST_TEST(report == "+ t.b\n    + comment: Runs postgres.\n    + engine: \"postgres\"\n");
}

BOOST_AUTO_TEST_CASE(a_weak_password_hides_no_change_of_another_argument) {
  for (const std::string secret : {"password = \"postgres\"", "env = [\"DB_PASSWORD=postgres\"]"}) {
    const auto version = [&](const std::string& image) {
      return in_syntax(
          detail::joined({"resource t a {\n", secret, "\nimage = \"", image, "\"\n}\n"}), false);
    };
    BOOST_TEST(has(diff(version("postgres:15"), version("postgres:16")).text(), "postgres:16"));
  }
}

BOOST_AUTO_TEST_CASE(a_secret_that_could_be_a_name_hides_no_key_and_no_distant_comment) {
  expect_only_plain(R"(variable a { default = { db_password = "password", b = "plainA" } })");
  expect_only_plain(R"(locals { a = f({ db_password = "password", b = "plainA" }) })");
  expect_only_plain("resource t a { token = \"web-front\" }\n# web-front plainA\nresource t b {}");
}

BOOST_AUTO_TEST_CASE(a_quoted_password_may_start_with_any_sign) {
  for (const char sign : std::string("$&(;[{`-")) {
    const std::string password = sign + std::string("hunter22");
    for (const std::string& line :
         {R"({"password": ")" + password + R"("})", "password: '" + password + "'",
          R"([{"name": "TOKEN", "value": ")" + password + R"("}])", "passwd: \"" + password + '"',
          "export DB_PASSWORD='" + password + "'", "login --password '" + password + "'"})
      expect_only_plain("resource t a {\na = <<E\n" + line + "\nE\n}\n");
  }
  expect_only_plain("resource t a {\na = <<E\nexport PASSWORD=\"$6$salt$hunter\"\nE\n}\n");
}

BOOST_AUTO_TEST_CASE(a_variable_or_a_placeholder_in_quotes_is_no_password) {
  for (const char* line : {R"(export PASSWORD="$plainA")", R"x(TOKEN="$(cat plainA)")x",
                           R"({"password": "{{ plainA }}"})", R"(password: '$${plainA}')",
                           R"(grep '"token":"[^"]*"' plainA)"})
    expect_only_plain(std::string("resource t a {\na = <<E\n") + line + "\nE\n}\n");
}

BOOST_AUTO_TEST_CASE(a_block_that_stores_a_secret_shows_only_what_describes_it) {
  for (const char* hcl :
       {"resource a_secret a {\nname = \"plainA\"\nvalue = \"hunter\"\nkey_vault_id = "
        "a.plainB.id\n}",
        "resource a_secret a {\nmetadata { note = \"hunter\" }\n"
        "data = { name = \"hunter\" }\ntags = { a = \"plainC\" }\n}",
        "resource a_secret_policy a {\npolicy = jsonencode({ Principal = \"plainA\" })\n"
        "secret_arn = \"plainB\"\n}",
        "resource a_secret_role a {\npolicy_document = \"plainA\"\ncreation_statements = "
        "\"hunter\"\n}",
        "resource a_secret a {\nfor_each = toset([\"hunter\"])\nvalue = each.key\n}",
        "resource vault_role_secret_id a {\nrole_name = \"plainA\"\nsecret_id = \"hunter\"\n}",
        "locals { a = \"hunter\" }\nresource a_secret a { data_json = jsonencode({ a = local.a }) "
        "}"})
    expect_only_plain(hcl);
}

BOOST_AUTO_TEST_CASE(a_kubernetes_secret_in_a_local_value_is_hidden) {
  for (const char* value :
       {R"({ kind = "Secret", name = "plainA", stringData = { pin = "hunter" } })",
        R"(merge(var.a, { kind = "Secret", data = { pin = "hunter" } }))",
        "<<E\nkind: Secret\nstringData:\n  pin: hunter\nE",
        "<<E\nkind: Secret\ndata:\n  pin: hunter${var.a}\nE",
        "<<E\nrefs:\n  - kind: Secret\n    name: plainA\nE"})
    expect_only_plain(std::string("locals {\na = ") + value +
                      "\n}\nresource t a { manifest = local.a }");
}

BOOST_AUTO_TEST_CASE(a_comment_is_shown_unless_it_may_hold_a_secret) {
  for (const char* hcl :
       {"# lint:plainA\nresource t a {\nuser = var.p\n# plainB\nsize = 1\n}",
        "resource t a {\npassword = var.p\n# size = \"hunter\"\nsize = 1\n}",
        "locals {\ndb_password = \"x\" # hunter\nsize = 1\n}",
        "# hunter\nresource t a { password = \"x\" }\n# plainA\nresource t b {}",
        "resource t a { password = \"Zq7kwHx3\" }\n# hunter is Zq7kwHx3\nresource t b {}",
        "resource t a {\npassword = var.p # was \"hunter\"\n}",
        "resource t a {\npassword = var.p # was hunter-7!X\n}",
        "resource t a {\npassword = var.p\n# was hunter2X\nsize = 1\n}",
        "resource t a {\n# the password was hunter22\nsize = 1\n}",
        "variable a {\nsensitive = true\n# default = \"hunter\"\n}",
        "variable pin { sensitive = true }\nmodule m {\nsource = \"a/b/c\"\n# pin = \"hunter\"\n}",
        "resource a_secret a {\n# value = \"hunter\"\nname = \"plainA\"\n}"})
    expect_only_plain(hcl);
}

BOOST_AUTO_TEST_CASE(a_hidden_comment_does_not_hide_the_same_words_elsewhere) {
  const std::string database = "# lint:ignore\nresource t a { password = \"x\" }\n";
  BOOST_TEST(diff(in_syntax(database + "resource t b {}", false),
                  in_syntax(database + "# lint:ignore\nresource t b {}", false))
                 .text() == "~ t.b\n    + comment: lint:ignore\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_reports_tests
