// SPDX-License-Identifier: BSL-1.0
// Settings in YAML and in tables.
#include "support/hostile_text.hpp"
#include "support/linked_libraries.hpp"
#include "support/written.hpp"
#include <tfpp/impl/evaluate/linked/yaml.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace settings_formats_tests {

using namespace tfpp;
using tfpp_test::says;

enum class Stage { dev, prod };

struct Account {
  std::string name;
  std::string account_id;
  int size = 1;
  bool is_open = false;
  std::optional<Stage> stage{};

  static constexpr auto optional_members = {"is_open"};
  friend bool operator==(const Account&, const Account&) = default;
};
using Accounts = std::vector<Account>;

struct Settings {
  Accounts accounts;
  std::optional<Account> primary{};
};

template <class T = Accounts>
T read(const char* name, const std::string& text, const StructOptions& options = {}) {
  return LoadedValue({.name = name, .text = text}).as<T>(options);
}

template <class T = Accounts>
std::string problems(const char* name, const std::string& text) {
  return tfpp_test::rejection([&] { return read<T>(name, text); });
}

BOOST_AUTO_TEST_SUITE(settings_formats)

BOOST_AUTO_TEST_CASE(an_enumerator_has_its_name_as_a_string) {
  BOOST_TEST(enum_name(Stage::prod) == "prod");
  BOOST_CHECK_THROW(static_cast<void>(enum_name(Stage{7})), Error);
}

BOOST_AUTO_TEST_CASE(yaml_needs_its_library_and_json_under_any_name_does_not) {
  const tfpp_test::Unlinked<detail::YamlLibrary> unlinked;
  BOOST_TEST(says(problems("a.yaml", "- name: a"), {"a.yaml:1: ", "tfpp::functions"}));
  for (const char* name : {"a.yaml", "a.csv", "a.txt"})
    BOOST_TEST(read(name, R"([{"name": "a", "account_id": "1"}, /* more */])").at(0).name == "a");
  BOOST_TEST(says(problems("a.txt", R"([{"name": "a" "size": 1}])"), {"comma"}));
  for (const char* name : {"a.json", "a.yaml.example"})
    BOOST_TEST(says(problems(name, "- name: release/*"), {"ends in .yaml", "must be JSON"}));
}

BOOST_AUTO_TEST_SUITE(yaml, *tfpp_test::needs_linked_libraries())

BOOST_AUTO_TEST_CASE(the_type_of_the_member_decides_how_a_scalar_is_read) {
  using Words = std::vector<std::string>;
  BOOST_TEST((read<Words>("a.yml", "[NO, 1.10, 012345, True, 1e3, 0x1F, 12:30, '~', a?b]") ==
              Words{"NO", "1.10", "012345", "True", "1e3", "0x1F", "12:30", "~", "a?b"}));
  BOOST_TEST((read<std::vector<int>>("a.yml", "['300', +1, 1_000, 0x1F, 0o17, -2.0]") ==
              std::vector{300, 1, 1000, 31, 15, -2}));
  BOOST_TEST(
      (read<std::vector<bool>>("a.yml", "[yes, Off, TRUE]") == std::vector{true, false, true}));
  BOOST_TEST(to_native(read<Value>("a.yml", "[NO, 1.10, 007, '1', True, ~, !!str 2]")) ==
             R"(["NO", 1.10, "007", "1", true, null, "2"])");
  BOOST_TEST(says(problems<int>("a.yml", "0755"), {"leading zero", "0o755"}));
}

BOOST_AUTO_TEST_CASE(anchors_and_merge_keys_are_expanded) {
  const auto settings = read<Settings>("a.yaml", R"(
x-templates:
  small: &small {size: 2, account_id: 01}
  open: &open {<<: *small, is_open: yes, size: 3}
accounts:
  - &first {name: a, <<: [*small, *open]}
  - {size: 9, <<: *open, name: b}
primary: *first
)");
  BOOST_TEST((settings.accounts == Accounts{{"a", "01", 2, true}, {"b", "01", 9, true}}));
  BOOST_TEST((settings.primary == settings.accounts[0]));
  BOOST_TEST(read<Settings>("a.yaml",
                            "x-unused: &u {size: 2}\naccounts: #none\n  - {name: a, account_id: b}")
                 .accounts.size() == 1U);
  BOOST_TEST(
      says(problems<Settings>("a.yaml", "primry: &p {name: a, account_id: b}\naccounts: [*p]"),
           {"a.yaml:1: primry: unknown key; did you mean \"primary\"?"}));
  BOOST_TEST(says(problems<Settings>("a.yaml", "accounts: []\nprod: &p {name: a, account_id: b}"),
                  {"a.yaml:2: prod: unknown key"}));
}

BOOST_AUTO_TEST_CASE(a_used_anchor_may_be_replaced_and_null_drops_a_merged_value) {
  BOOST_TEST((read<std::vector<int>>("a.yaml", "[&n 1, *n, &n 2, *n]") == std::vector{1, 1, 2, 2}));
  BOOST_TEST((read("a.yaml", "- &a {name: a, account_id: 1, size: 5}\n- {<<: *a, size: null}") ==
              Accounts{{"a", "1", 5}, {"a", "1", 1}}));
}

BOOST_AUTO_TEST_CASE(forms_that_resemble_a_slip_are_read) {
  using Words = std::vector<std::string>;
  BOOST_TEST((read<Words>("a.yaml.txt", "- a long\n  text\n- One\n  more text\n- a a\n- a") ==
              Words{"a long text", "One more text", "a a", "a"}));
  BOOST_TEST(read<Value>("a.yaml", "s3:Get:\nb: {s3:Put: , c : }").size() == 2U);
  BOOST_TEST((read("a.yaml", "- &a {name: a, account_id: 1}\n- !!merge <<: *a") ==
              Accounts{{"a", "1"}, {"a", "1"}}));
}

BOOST_AUTO_TEST_CASE(an_anchor_alone_excuses_no_unknown_key) {
  BOOST_TEST(says(
      problems("a.yaml", "- {name: a, account_id: 1, count: &n 2}\n- {name: b, account_id: *n}"),
      {"[0].count: unknown key"}));
}

BOOST_AUTO_TEST_CASE(all_problems_come_with_their_lines) {
  BOOST_TEST(problems("a.yaml",
                      "- name: a\n  account_id: 1\n  sise: 2\n- name: b\n  name: c\n  account_id: "
                      "2\n  stage: prd\n") ==
             "a.yaml:3: [0].sise: unknown key; did you mean \"size\"?\n"
             "a.yaml:5: [1].name: duplicate key; the first is on line 4; keep only one, or add the "
             "dash if a new item starts here\n"
             "a.yaml:7: [1].stage: expected one of dev, prod; did you mean \"prod\"?");
}

struct Server {
  int port = 80;
};

BOOST_AUTO_TEST_CASE(a_file_of_comments_alone_gives_the_defaults) {
  for (const char* text : {"", "# port: 1\n", "---\n# port: 1\n"}) {
    const tfpp_test::ScratchDirectory folder;
    folder.write({{"a.yaml", text}});
    BOOST_TEST(load_value(folder.path() / "a.yaml").as<Server>().port == 80);
    BOOST_TEST(says(problems<Account>("a.yaml", text), {"name"}));
  }
}

BOOST_AUTO_TEST_CASE(what_cannot_be_read_names_its_cause) {
  std::string repeats = "a0: &a0 [1, 1]\n";
  std::string merges = "a0: &a0 {k: 1}\n";
  for (int i = 1; i < 40; ++i) {
    const std::string start = 'a' + std::to_string(i) + ": &a" + std::to_string(i);
    const std::string both = "[*a" + std::to_string(i - 1) + ", *a" + std::to_string(i - 1) + ']';
    repeats.append(start).append(" ").append(both) += '\n';
    merges.append(start).append(" {<<: ").append(both) += "}\n";
  }
  for (const auto& [text, cause] : std::vector<std::pair<std::string, const char*>>{
           {"a: 1\n---\na: 2", ":2: a second document"},
           {"a:\n\tb: 1", ":2: invalid YAML"},
           {"a: 1\nb: \x01", ":2: invalid YAML"},
           {"a: *b", "no earlier value"},
           {"a: &a [*a]", "contains it"},
           {"a: &password", "starts with &"},
           {"a: !Ref b", "tag"},
           {"a: {{ b }}", "in quotes"},
           {"a: {<<: base}", "an alias starts with *"},
           {"a:\n  - x.com\n    y.com\n  - z.com", ":2: the next line continues this item"},
           {"a: [\n  s3:Get\n  s3:Put # write\n]", ":2: the next line continues this item"},
           {"a: [x\n  y, z]", ":1: the next line continues this item"},
           {"a: {aws:Secure:true}", "a colon and a space"},
           {"a: {note: one, two}", "a text with a comma"},
           {"a: &p 1\nb: &p 2\nc: *p", ":2: this replaces the unused anchor on line 1"},
           {"a: &p {n: 1}\nb:\n  <<: *p\n  n:\nc: 1", ":4: a key without a value"},
           {"a: 1\nb: #ops\nc: 2", ":2: # starts a comment"},
           {"- a\n- #ops", ":2: # starts a comment"},
           {"a:\n- al\n - bo\n- cy", ":2: the next line is indented too far"},
           {"a: &a {}\nb: {<<: *a, <<: *a}", "duplicate key"},
           {"a: " + std::string(100'000, '['), "256 deep"},
           {repeats, "repeat too much"},
           {merges, "repeat too much"}})
    BOOST_TEST(says(problems<Value>("a.yaml", text), {cause}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(a_table_reads_the_same_however_it_is_saved, *tfpp_test::random_test()) {
  tfpp_test::Random random(4301);
  const std::string words[] = {"a",          "007",        "NO",   "1,5", "x;y", "t\tu",
                               "say \"hi\"", "two\nlines", "Name", " b ", "${c}"};
  const std::string headers[] = {"account_id", "Account ID", "ACCOUNT-ID", "accountId"};
  for (std::size_t round = 0; round < 200 * tfpp_test::test_rounds(); ++round) {
    const char separator = random.pick(std::string(",;\t"));
    const std::string end = random.flip() ? "\n" : "\r\n";
    std::string text = random.flip() ? "\xEF\xBB\xBF" : "";
    const auto add_row = [&](const std::vector<std::string>& cells) {
      for (const std::string& cell : cells) {
        const bool quotes =
            random.flip() || cell.find_first_of({separator, '"', '\n'}) != std::string::npos;
        text.append(&cell == cells.data() ? 0 : 1, separator).append(quotes ? 1 : 0, '"');
        for (const char c : cell) text.append(c == '"' ? 2 : 1, c);
        text.append(quotes ? 1 : 0, '"');
      }
      text += end;
    };
    if (random.flip()) add_row({"Accounts; all, by name", "", ""});
    if (random.flip()) add_row({"", "", ""});
    add_row({"Name", random.pick(headers), "SIZE"});
    Accounts expected(random.between<std::size_t>(0, 4));
    for (Account& account : expected) {
      account = {random.pick(words), random.pick(words), random.between(1, 3)};
      // After an empty row, the name of a column may start a second table.
      if (random.flip() && account.name != "Name" && account.account_id != "Name") text += end;
      add_row({account.name, account.account_id,
               account.size == 1 ? "" : std::to_string(account.size)});
    }
    BOOST_TEST((read("a.CSV", text) == expected), text);
  }
}

BOOST_AUTO_TEST_CASE(other_forms_of_a_table_are_read) {
  const Accounts expected{{"a", "01"}};
  std::string wide = "\xFF\xFE";
  for (const char c : std::string("name\taccount_id\r\na\t01\r\n")) wide += {c, '\0'};
  for (const std::string& text : std::vector<std::string>{
           wide, "sep=|\nname|account_id\na|01", "name, account_id\na, \"01\"",
           "name,account_id\ra,01\r", "name,account_id\na   ,01", "name   ,account_id\na ,01 ",
           "name,account_id\n\xEF\xBB\xBF\"a\",01", "Staff list\nInternal\nname,account_id\na,01",
           "Staff, prod\n\nName*,Account ID?\na,01", "Accounts, prod\nname,account_id,size\na,01,",
           "Accounts,2026\n\nname,account_id,size\na,01,", "name,account_id,,\na,01,,\n"})
    BOOST_TEST((read("a.txt", text) == expected), text);
  BOOST_TEST((read("a.csv", "name,note,account_id,\na,n,01,x", {.ignore_unknown_keys = true}) ==
              expected));
  BOOST_TEST(read("a.tsv", "name\taccount_id\n0 issue \"x\"\t1").at(0).name == "0 issue \"x\"");
  BOOST_TEST((read("a.csv", "name,account_id,stage\na,1, prod ").at(0).stage == Stage::prod));
  BOOST_TEST(read("a.csv", "name,account_id\r\"a\nb\",1\r").at(0).name == "a\nb");
  BOOST_TEST(read("a.csv", "size,account_id,name\n1,1,\"Main St\nTown, State, 1\"").size() == 1U);
  BOOST_TEST(read("a.csv", "name,account_id\nshop,\" 1 \"").at(0).account_id == " 1 ");
  using Rows = std::vector<std::map<std::string, std::string>>;
  BOOST_TEST((read<Rows>("a.csv", "Title;\n;\nA;b\n1,5;\n") == Rows{{{"A", "1,5"}}}));
  BOOST_TEST(says(problems<Rows>("a.csv", "a;b,c\n1;2,3"), {"sep=;"}));
  for (const char* text : {"name\na;b\nc;d", ",owner\nweb,a\ndb,b",
                           "Accounts, prod\n\nid,owner\n1,b", "Accounts, prod\nid,owner\n1,b"})
    BOOST_TEST(says(problems<Rows>("a.csv", text), {"title"}));
}

BOOST_AUTO_TEST_CASE(a_wrong_column_is_reported_once) {
  const std::string found = problems("a.csv", "name,acount_id,size\na,1,x\n,2,\n");
  BOOST_TEST(says(found, {"a.csv:1: unknown column \"acount_id\"; did you mean \"account_id\"?",
                          "a.csv:2: [0].size: expected a number",
                          "a.csv:3: [1]: the required cell \"name\" is empty"}));
  BOOST_TEST(!found.contains("required column"));
}

struct Grant {
  std::string user;
  std::string group;
  std::string role;
};

BOOST_AUTO_TEST_CASE(a_row_of_the_headers_width_is_data_unless_all_its_cells_name_columns) {
  const std::string start = "user,group,role\nann,ops,admin\n\n";
  for (const std::string row : {"bo,dev,user", "bo,user,group", "#alerts,dev,x", "bo, dev, x"}) {
    const tfpp_test::ScratchDirectory folder;
    folder.write({{"a.csv", start + row}});
    const Grant last = load_value(folder.path() / "a.csv").as<std::vector<Grant>>().at(1);
    BOOST_TEST(last.user + ',' + last.group + ',' + last.role == row);
  }
  BOOST_TEST(says(problems<std::vector<Grant>>("a.csv", start + "Role,user,group"),
                  {"repeats the header"}));
}

BOOST_AUTO_TEST_CASE(what_is_ambiguous_in_a_table_names_its_cause) {
  for (const auto& [text, cause] : std::vector<std::pair<const char*, const char*>>{
           {"", "expected a header"},
           {"a,1\nb,2", "expected a header with the columns name, account_id"},
           {"a,1\nname,account_id", ":1: this row is above the header"},
           {"a,1,2\n,,\nname,account_id,size\nb,1,2", ":1: this row is above the header"},
           {"name\na\nname,account_id\nb,1", ":1: this row is above the header"},
           {"a,1\nname,account_id,size\nc,3,4", ":1: this row is above the header"},
           {"sep=;\nname,size,account_id", "as the line sep= says"},
           {"name;account_id\na;1\nname,account_id,size\nc,3,4",
            ":1: this row is above the header"},
           {"name,account_id\n\xEF\xBB\xBFname,Account ID", "repeats the header"},
           {"name,account_id\na,1.2e+011", "rounded"},
           {"name,account_id,size\na,1,\nb,c,2,", ":3: this row has 4 cells, the first has 3"},
           {"name,account_id,size\nb,c,2,\na,1,", ":3: this row has 3 cells, the first has 4"},
           {"name,account_id\na,#N/A", "error of the spreadsheet"},
           {"name|account_id\na|1", "sep=|"},
           {"name,account_id\na,'0123", "marked as text"},
           {"name,account_id\na,\"=\"\"0123\"\"\"", "marked as text"},
           {"size,stage,account_id,name\n1,dev,1,\"\n2,dev,2,\"", ":2: a quote joins this row"},
           {"size,account_id,name\n1,1,\"old\n2,2,b\n3,3,rack 19\"", ":2: a quote joins this row"},
           {"name,account_id,size\na,1,3.000", "thousands"},
           {"name,account_id\na,=\"1\"", "right at the separators"},
           {"name,account_id\na,#BEZUG!", "error of the spreadsheet"},
           {"name,account_id,size\na,1,1.23457E+08", "rounded"},
           {"name,account_id\n# old", "no comments"},
           {"www,\nmail,\nname,account_id", ":2: this row is above the header"},
           {"name,account_id\nname,account_id", ":2: this row repeats the header"},
           {"name,account_id,NAME\na,1,b", "column 3 has the same name"},
           {"name,account_id\na,1,2", "double quotes"},
           {"name,account_id,size\na,1", "for each empty cell"},
           {"name,account_id,\na,1,2", "no name in the header"},
           {"name,account_id\n\n\"a,1\n", ":3: a quote is not closed"},
           {"name,account_id\na,1.23457E+11", "rounded"},
           {"name;account_id;size\na;1;1,5", "decimal comma"},
           {"name;account_id;size\na;1;1.000", "thousands"},
           {"name,account_id,is_open\na,1,x", "expected a bool"},
           {"name,account_id\nZo\xEB,1", ":2: the text is not UTF-8"}})
    BOOST_TEST(says(problems("a.csv", text), {cause}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settings_formats_tests
