// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace settings_tests {

using namespace tfpp;
using tfpp_test::rejection;
using tfpp_test::rejects;
using tfpp_test::says;

enum class Tier { web, database };

struct Service {
  std::string name;
  std::uint16_t port = 80;
  bool tls = false;
  Tier tier = Tier::web;
  std::map<std::string, std::string> tags{};

  static constexpr auto optional_members = {"tls", "tier", "tags"};
  friend bool operator==(const Service&, const Service&) = default;
};

struct Settings {
  std::vector<Service> services;
};

template <class T>
T read(const std::string& text, const char* name = "s.json", const StructOptions& options = {}) {
  return LoadedValue({.name = name, .text = text, .syntax = file_syntax(name)}).as<T>(options);
}

template <class T = Settings>
std::string problems(const std::string& text, const char* name = "s.json") {
  return rejection([&] { return read<T>(text, name); });
}

/// Converts ASCII to UTF-16 with CRLF.
std::string utf16(const std::string& text, bool is_big) {
  std::string out;
  const auto add = [&](char c) { out += is_big ? std::string{'\0', c} : std::string{c, '\0'}; };
  for (const char c : text) {
    if (c == '\n') add('\r');
    add(c);
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(settings)

BOOST_AUTO_TEST_CASE(load_value_and_load_file_read_the_same) {
  const TemporaryDirectory folder;
  const std::map<std::string, std::string> files{
      {"a.conf", R"({"name": "${a}", "//": "note", "tags": {"//": "%{b}"},} // end)"},
      {"a.tfvars.json", R"({"name": "${a}", "tags": {"//": "%{b}"}})"},
      {"a.tfvars", "name = \"$${a}\"\nport = 8 * 10\ntags = { \"//\" = \"%%{b}\" }"}};
  const Service expected{.name = "${a}", .tags = {{"//", "%{b}"}}};
  for (const auto& [name, text] : files) {
    std::ofstream(folder.path() / name) << text;
    BOOST_TEST((load_value(folder.path() / name).as<Service>() == expected));
    BOOST_TEST((load_file(folder.path() / name).as<Service>() == expected));
  }
  const auto missing = folder.path() / "no.json";
  BOOST_TEST(rejects([&] { return load_value(missing); }, {"no.json: ", "cannot be read"}));
  BOOST_TEST(
      rejects([&] { return load_file(missing).as<int>(); }, {"no.json: ", "cannot be read"}));
}

BOOST_AUTO_TEST_CASE(the_top_level_may_be_any_value) {
  BOOST_TEST(read<std::vector<Service>>(R"([{"name": "a"}])").at(0).port == 80);
  BOOST_TEST(read<std::uint64_t>("18446744073709551615") == UINT64_MAX);
  BOOST_TEST(read<std::string>(R"("a\"/*,]\u00e9")") == "a\"/*,]\u00e9");
  BOOST_TEST(!read<std::optional<bool>>("null").has_value());
  const auto numbers = read<std::map<int, std::map<int, int>>>(R"({"1": {"2": -3}})");
  BOOST_TEST(numbers.at(1).at(2) == -3);
  const Document doc = Document().add(Locals({{"a", read<Value>(R"([1.50, "${x}"])")}}));
  BOOST_TEST(doc.local("a").json() == R"([1.50,"$${x}"])");
}

BOOST_AUTO_TEST_CASE(all_problems_come_at_once_without_values) {
  BOOST_TEST(
      problems(R"({"services": [
    {"name": 1, "prot": 1, "TLS": true},
    {"port": 70000, "tier": "databse"},
    {"name": "a", "port": "secret", "zzz": 1,
     "name": "b", "tags": {"a b": null}}, 7]})") ==
      R"(s.json:2: services[0].name: expected a string, but found a number
s.json:2: services[0].prot: unknown key; did you mean "port"?
s.json:2: services[0].TLS: unknown key; did you mean "tls"?
s.json:3: services[1]: the required attribute "name" is missing; add it, or make it optional in )"
      R"(the struct: static constexpr auto optional_members = {"tls", "tier", "tags", "name"};
s.json:3: services[1].port: expected an integer from 0 to 65535
s.json:3: services[1].tier: expected one of web, database; did you mean "database"?
s.json:4: services[2].port: expected a number, but found a string
s.json:4: services[2].zzz: unknown key; expected one of name, port, tls, tier, tags
s.json:5: services[2].name: duplicate key; the first is on line 4; keep only one
s.json:5: services[2].tags["a b"]: expected a string, but found null
s.json:5: services[3]: expected an object, but found a number)");
}

struct Backup {
  std::string vault;
};

struct Cluster {
  std::string name;
  bool is_public = false;
  std::vector<std::string> zones{};
  int spare = 0;
  std::optional<Backup> backup{};
};

BOOST_AUTO_TEST_CASE(each_struct_gets_one_suggestion_for_its_optional_members) {
  const auto missing = [](const std::string& place, const char* name, const char* list) {
    return "s.json:" + place + ": the required attribute \"" + name +
           "\" is missing; add it, or make it optional in the struct: "
           "static constexpr auto optional_members = {" +
           list + "};";
  };
  const char* const all = R"("is_public", "zones", "spare")";
  const std::string text = R"([{"name": "a", "spare": 1},
    {"name": "b", "is_public": true,
     "backup": {}}])";
  BOOST_TEST(problems<std::vector<Cluster>>(text) ==
             missing("1: [0]", "is_public", all) + '\n' + missing("1: [0]", "zones", all) +
                 " (also on line 2)\n" + missing("2: [1]", "spare", all) + '\n' +
                 missing("3: [1].backup", "vault", R"("vault")"));
}

BOOST_AUTO_TEST_CASE(half_a_surrogate_pair_is_an_error) {
  for (const char* text : {R"("\ud800")", R"({"\udc00": 1})", R"(["\n\ud800\u0041"])"})
    BOOST_TEST(says(problems<Value>(text), {"s.json:1", "surrogate"}));
  BOOST_TEST(read<std::string>(R"("\\ud800\ud83d\ude00\ufffd")") == "\\ud800\U0001F600\uFFFD");
}

BOOST_AUTO_TEST_CASE(numbers_and_sizes_must_fit) {
  BOOST_TEST(read<Service>(R"({"name": "a", "port": 8.0e3})").port == 8000);
  BOOST_TEST(says(problems<float>("1e300"), {"s.json:1: ", "out of range"}));
  BOOST_TEST(says(problems<int>("1.5"), {"expected an integer"}));
  BOOST_TEST(says(problems<std::array<int, 2>>("[1, 2, 3]"), {"expected 2 elements"}));
  BOOST_TEST(says(problems<std::map<int, int>>(R"({"1": 1, "01": 2})"), {"the same number"}));
}

BOOST_AUTO_TEST_CASE(native_syntax_has_lines_and_paths) {
  const std::string found = problems(R"(services = [
  { name = "a", name = "b" },
  { name = var.secret, port = -1, tags = { 1 = "a", "1" = "b" } },
]
extra {
  a = 1
})",
                                     "s.tfvars");
  BOOST_TEST(says(found, {"s.tfvars:2: services[0].name: duplicate key",
                          "s.tfvars:3: services[1].name: expected an exact constant",
                          "s.tfvars:3: services[1].port: expected an integer",
                          "s.tfvars:3: services[1].tags[\"1\"]: duplicate key",
                          "s.tfvars:5: extra: a settings file has no blocks"}));
  BOOST_TEST(found.find("found null") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_syntax_error_has_a_line_and_quotes_no_value) {
  const auto check_one = [](const char* text, const char* name) {
    const std::string found = problems(text, name);
    BOOST_TEST(found.starts_with(std::string(name) + ":2: "), found);
    BOOST_TEST(found.find("1234") == std::string::npos, found);
  };
  for (const char* text :
       {"{\n\"a\": x1234}", "{\"a\": 1\n\"1234\"}", "[\n01234]", "[\n,]", "[1,\n,]",
        "{\"a\"\n\"1234\"}", "[\n\"1234", "1\n/* 1234", "\n\"\xE9\"", "\n", "1\n2"})
    check_one(text, "s.json");
  for (const char* text :
       {"\na = 1 x1234", "\na = \"1234", "\na = {b.c = 1}", "\n\"1234\" = 1", "\n}"})
    check_one(text, "s.tfvars");
}

BOOST_AUTO_TEST_CASE(every_encoding_gives_the_same_result) {
  const std::map<std::string, std::string> files{
      {"s.json", "{ /* a\nb */ # c\n\"name\": \"a\\n\",\n\"prot\": 1, // d\n}"},
      {"s.tfvars", "name = <<E\na\nE\nprot = 1\n"}};
  for (const auto& [name, text] : files) {
    for (const std::string& bytes :
         {"\xEF\xBB\xBF" + text, "\xFF\xFE" + utf16(text, false), "\xFE\xFF" + utf16(text, true)}) {
      BOOST_TEST(read<Service>(bytes, name.c_str(), {.ignore_unknown_keys = true}).name == "a\n");
      BOOST_TEST(problems<Service>(bytes, name.c_str()) ==
                 name + ":4: prot: unknown key; did you mean \"port\"?");
    }
  }
}

BOOST_AUTO_TEST_CASE(utf16_without_a_byte_order_mark_is_rejected) {
  for (const std::string name : {"s.json", "s.tfvars"}) {
    for (const bool is_big : {false, true}) {
      const std::string found = problems<Service>(utf16("{}\n", is_big), name.c_str());
      BOOST_TEST(found.starts_with(name + ":1"), found);
      BOOST_TEST(found.find("byte order mark; save it as UTF-8") != std::string::npos, found);
    }
  }
}

struct Tree {
  std::vector<Tree> parts;
};

BOOST_AUTO_TEST_CASE(depth_and_problems_are_bounded) {
  BOOST_TEST(says(problems(std::string(5000, '[') + std::string(5000, ']')), {"1000 deep"}));
  std::string deep = "1";
  for (int i = 0; i < 500; ++i) deep.insert(0, "{\"parts\":[").append("]}");
  BOOST_TEST(says(problems<Tree>(deep), {"...: expected an object"}));
  constexpr int count = 200;
  std::string text = "{";
  for (int i = 0; i < count; ++i) text += "\"k" + std::to_string(i) + "\": 1,\n";
  const std::string found = problems(text + "}");
  BOOST_TEST(std::ranges::count(found, '\n') == 100);
  BOOST_TEST(found.ends_with("more problems are not shown"));
}

struct FreeForm {
  Value first = nullptr;
  std::optional<Value> maybe{};
  Value last = nullptr;
  int port = 80;
};

BOOST_AUTO_TEST_CASE(a_member_may_hold_any_value) {
  const auto found = read<FreeForm>(R"({"first": [1], "last": {"a": "b"}})");
  BOOST_TEST(Document().add(Locals({{"a", found}})).local("a").json() ==
             R"({"first":[1],"last":{"a":"b"},"port":80})");
  BOOST_TEST(variables_of<FreeForm>().size() == 4U);
}

BOOST_AUTO_TEST_CASE(a_file_in_another_format_is_said_to_need_json) {
  BOOST_TEST(says(problems("name = 1", "s.toml"), {"s.toml:1: ", "must be JSON"}));
}

struct Misspelled {
  bool tls = false;
  static constexpr auto optional_members = {"tsl"};
};

BOOST_AUTO_TEST_CASE(listed_members_are_optional_everywhere) {
  BOOST_TEST(says(Variable("v").type(types::of<Service>()).get("type").json(),
                  {"name = string", "tls = optional(bool, false)", "optional(map(string), {})"}));
  BOOST_TEST(variables_of<Service>().at(2).get("default").json() == "false");
  BOOST_TEST(!JsonValue({{"name", "a"}, {"extra", 1}}).as<Service>().tls);
  BOOST_TEST(rejects([] { return types::of<Misspelled>(); }, {"\"tsl\"", "no such member"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settings_tests
