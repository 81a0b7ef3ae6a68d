// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace report_tests {

using namespace tfpp;

Difference between_files(const std::string& before, const std::string& after) {
  return diff(load(before, {.name = "a.tf"}).value(), load(after, {.name = "a.tf"}).value());
}

std::string resource(const std::string& name, const std::string& body) {
  return "resource t " + name + " {\n" + body + "\n}\n";
}

Difference between(const std::string& before, const std::string& after) {
  return between_files(resource("r", "v = " + before), resource("r", "v = " + after));
}

/// Returns the lines of a report that have at least this indentation, without it.
std::string indented(const Difference& found, std::size_t indentation) {
  const std::string report = found.text();
  std::string out;
  for (const std::string_view line : detail::text::lines_of(report))
    if (line.starts_with(std::string(indentation, ' '))) out += line.substr(indentation);
  return out;
}

/// Returns the lines below the address, and those below the argument's name.
std::string below(const std::string& before, const std::string& after) {
  return indented(between(before, after), 4);
}
std::string inside(const std::string& before, const std::string& after) {
  return indented(between(before, after), 8);
}

bool has(const std::string& text, std::string_view part) { return text.contains(part); }

BOOST_AUTO_TEST_SUITE(diff_report)

BOOST_AUTO_TEST_CASE(an_added_block_shows_its_arguments_and_a_removed_one_its_address) {
  const std::string block =
      "# Why.\n" + resource("r", "n = 90\nzone = var.z\ndisk { size = 1 }\ndisk { size = 2 }");
  BOOST_TEST(between_files("", block).text() == R"(+ t.r
    + comment: Why.
    + n: 90
    + zone: var.z
    + disk[0]: { size = 1 }
    + disk[1]: { size = 2 }
)");
  BOOST_TEST(between_files(block, "").text() == "- t.r\n");
}

BOOST_AUTO_TEST_CASE(a_very_large_added_block_ends_with_a_count) {
  std::string body;
  for (int i = 0; i < 500; ++i) body += "a" + std::to_string(i) + " = 1\n";
  BOOST_TEST(between_files("", resource("r", body))
                 .text()
                 .ends_with("    + a119: 1\n    ... and 380 more lines\n"));
}

BOOST_AUTO_TEST_CASE(a_renamed_block_shows_only_what_differs) {
  const std::string before =
      resource("a", "input = 1") + resource("k", "input = 2") + resource("u", "x = [t.a.id]");
  const std::string after =
      resource("z", "input = 1") + resource("m", "input = 3") + resource("v", "x = [t.z.id]");
  const Difference found = between_files(before, after);
  BOOST_TEST(found.text() == R"(- t.k
+ t.m (probably renamed from t.k; no moved block here, and without one Terraform destroys the old object)
    ~ input: 2 -> 3
- t.u
+ t.v (renamed from t.u; no moved block here, and without one Terraform destroys the old object)
- t.a
+ t.z (renamed from t.a; no moved block here, and without one Terraform destroys the old object)
)");
  BOOST_TEST(found.size() == 6U);
}

BOOST_AUTO_TEST_CASE(a_moved_block_decides_a_rename_and_unlike_blocks_are_no_rename) {
  const std::string before = resource("a", "x = \"one\"\ny = \"two\"");
  const std::string after = resource("b", "x = \"three\"\ny = \"four\"");
  BOOST_TEST(!has(between_files(before, after).text(), "renamed"));
  BOOST_TEST(has(between_files(before, after + "moved {\nfrom = t.a\nto = t.b\n}\n").text(),
                 "+ t.b (renamed from t.a; has a moved block)\n    ~ x: \"one\" -> \"three\"\n"));
}

BOOST_AUTO_TEST_CASE(a_nested_block_is_compared_with_the_one_that_it_resembles) {
  const auto rule = [](int port, const std::string& range) {
    return "rule {\nport = " + std::to_string(port) + "\nranges = [\"" + range + "\"]\n}\n";
  };
  const std::string before = resource("r", rule(22, "a") + rule(80, "b") + rule(443, "c"));
  const std::string after = resource("r", rule(80, "b") + rule(443, "any"));
  const std::string expected = R"(~ t.r
    - rule[0]: { port = 22, ranges = ["a"] }
    ~ rule[1].ranges[0]: "c" -> "any"
)";
  BOOST_TEST(between_files(before, after).text() == expected);
  BOOST_TEST(between_files(before, after)[0].path == "rule[0].port");
  const auto as_json = [](const std::string& hcl) {
    return load(to_json(*load(hcl, {.name = "a.tf"}))).value();
  };
  BOOST_TEST(diff(as_json(before), as_json(after)).text() == expected);
  BOOST_TEST(between_files(after, resource("r", rule(443, "any") + rule(80, "b"))).text() ==
             "~ t.r\n    ~ rule[1]: moved from [0]\n");
}

BOOST_AUTO_TEST_CASE(a_changed_element_is_named_after_its_name) {
  BOOST_TEST(below(R"([{ name = "A", value = 1 }, { name = "B", value = 2 }])",
                   R"([{ name = "B", value = 3 }])") ==
             "- v[0]: { name = \"A\", value = 1 }\n~ v[0].value: 2 -> 3 (name = \"B\")\n");
}

BOOST_AUTO_TEST_CASE(a_lone_object_is_compared_with_a_list_of_them) {
  BOOST_TEST(below("{ a = 1 }", "[{ a = 1 }, { b = 2 }]") == "+ v[1]: { b = 2 }\n");
}

BOOST_AUTO_TEST_CASE(a_new_order_takes_few_lines) {
  BOOST_TEST(below(R"(["a", "b", "c"])", R"(["c", "a", "b"])") == "~ v[0]: \"c\" moved from [2]\n");
  BOOST_TEST(below("[1, 2, 3, 4, 5]", "[5, 4, 3, 2, 1]") ==
             "~ v: the elements are in a different order\n");
  BOOST_TEST(inside(R"(toset(["web", "data", "ops", "app"]))",
                    R"(toset(["app", "data", "ml", "ops", "web"]))") == "+ [2]: \"ml\"\n");
  BOOST_TEST(inside("toset([1, 2])", "toset([2, 1])") ==
             "~ the elements are in a different order\n");
}

BOOST_AUTO_TEST_CASE(a_long_string_shows_its_changed_words) {
  const auto flags = [](const std::string& timeout) {
    return "\"--listen=0.0.0.0:8080 --workers=16 --queue=orders --timeout=" + timeout +
           " --log-format=json --metrics=on --tracing=off --region=north\"";
  };
  BOOST_TEST(inside(flags("30s"), flags("80s")) ==
             "- ...16 --queue=orders --timeout=30s --log-format=json --metrics...\n"
             "+ ...16 --queue=orders --timeout=80s --log-format=json --metrics...\n");
}

BOOST_AUTO_TEST_CASE(a_comment_shows_its_changed_lines_and_names_its_item) {
  BOOST_TEST(between_files("# One.\n# Two.\n" + resource("r", "# old = 1\nv = 1"),
                           "# One.\n# Three.\n" + resource("r", "v = 1"))
                 .text() == R"(~ t.r
    ~ comment:
        - Two.
        + Three.
    - comment on v: old = 1
)");
}

BOOST_AUTO_TEST_CASE(an_object_in_a_comment_shows_its_changed_members) {
  const auto stack = [](const std::string& version) {
    return load(R"({"//": {"metadata": {"backend": "local", "version": ")" + version + "\"}}}")
        .value();
  };
  BOOST_TEST(indented(diff(stack("1"), stack("2")), 8) == "~ metadata.version: \"1\" -> \"2\"\n");
}

BOOST_AUTO_TEST_CASE(an_expression_is_printed_as_hcl) {
  BOOST_TEST(below(R"(a.b == "x" ? 1 : 2)", "toset([\n\"a\",\n\"b\",\n])") ==
             "~ v: a.b == \"x\" ? 1 : 2 -> toset([\"a\", \"b\"])\n");
  BOOST_TEST(below("f(1)", "f(2)") == "~ v: f(1) -> f(2)\n");
  BOOST_TEST(below(R"("a")", R"("b")") == "~ v: \"a\" -> \"b\"\n");
}

BOOST_AUTO_TEST_CASE(json_in_a_string_shows_its_changed_members) {
  const std::string text = R"("{\"a\":\"${var.a}\",\"b\":{\"c\":2},\"d\":${jsonencode(var.d)}}")";
  BOOST_TEST(inside(text, R"("{\"a\":\"${var.a}\",\"b\":{\"c\":5},\"d\":${jsonencode(var.d)}}")") ==
             "~ b.c: 2 -> 5\n");
  const std::string same = R"(jsonencode({ d = var.d, b = { c = 2.0 }, a = "x${var.a}" }))";
  BOOST_TEST(below(R"("{\"a\":\"x${var.a}\",\"b\":{\"c\":2},\"d\":${jsonencode(var.d)}}")", same) ==
             "~ v: the JSON has the same members, but its text changes; Terraform may update or "
             "replace what uses it\n");
}

BOOST_AUTO_TEST_CASE(an_interpolation_that_leaves_its_json_string_is_a_change) {
  for (const std::string inner : {"var.port", "length(var.s)", "8080", "jsonencode({ a = 1 })"}) {
    const std::string text = R"("{\"a\":\"${)" + inner + R"(}\"}")";
    BOOST_TEST(inside(text, "jsonencode({ a = " + inner + " })") ==
               detail::joined({"~ a: \"${", inner, "}\" -> ", inner, "\n"}));
  }
  BOOST_TEST(inside(R"("{\"a\":\"${var.a}\"}")", R"("{\"a\":\"${var.b}\"}")") ==
             "~ a: var.a -> var.b\n");
}

BOOST_AUTO_TEST_CASE(json_that_means_something_else_has_other_members) {
  for (const char* after : {R"("{\"a\": \"${var.a}\",}")", R"("{\"a\": ${var.a}}")",
                            R"("{\"a\": \"${var.a}\"} x")", R"("{\"a\": \"$${var.a}\"}")"})
    BOOST_TEST(!has(below(R"("{\"a\": \"${var.a}\"}")", after), "same members"), after);
}

BOOST_AUTO_TEST_CASE(a_script_shows_its_changed_lines_and_the_change_keeps_its_values) {
  const Difference found = between("<<E\na\nb\nc\nE", "<<E\na\nc\nd ${var.x}\nE");
  BOOST_TEST(found.text() ==
             "~ t.r\n    ~ v:\n        - line 2: b\n        + line 3: d ${var.x}\n");
  BOOST_TEST(found[0].before == R"("a\nb\nc\n")");
}

BOOST_AUTO_TEST_CASE(an_encoded_value_shows_its_changed_members) {
  BOOST_TEST(
      inside(
          R"(jsonencode({ Id = 1, Statement = [{ Action = ["get", "list"], Resource = "*" }] }))",
          R"(jsonencode({ Statement = [{ Action = ["get", "put", "list"], Resource = var.r }] }))") ==
      "- Id: 1\n+ Statement[0].Action[1]: \"put\"\n~ Statement[0].Resource: \"*\" -> var.r\n");
}

BOOST_AUTO_TEST_CASE(any_call_shows_its_changed_members_whatever_the_layouts) {
  const std::string tall = "templatefile(\"t\", {\na = 1\nb = 2\n})";
  const std::string wide = "templatefile(\"t\", { a = 1, b = 3 })";
  BOOST_TEST(inside(tall, wide) == "~ templatefile[1].b: 2 -> 3\n");
  BOOST_TEST(between(tall, wide)[0].after == R"("${templatefile(\"t\", { a = 1, b = 3 })}")");
  BOOST_TEST(inside("base64encode(" + wide + ")", "base64encode(\n" + tall + "\n)") ==
             "~ templatefile[1].b: 3 -> 2\n");
  BOOST_TEST(inside("merge(var.a, { b = 1 })", "merge(var.a, { b = 1, c = 2 })") ==
             "+ merge[1].c: 2\n");
  BOOST_TEST(inside("yamlencode(merge(var.a, { b = f({ c = 1, d = 1 }) }))",
                    "yamlencode(merge(var.a, { b = f({ c = 1 }) }))") ==
             "- merge[1].b f[0].d: 1\n");
}

BOOST_AUTO_TEST_CASE(a_call_inside_another_expression_shows_its_changed_members) {
  const auto around = [](const std::string& left, const std::string& right) {
    return inside(left + "f({\na = 1\nb = 2\n})" + right, left + "f({ a = 1, b = 3 })" + right);
  };
  BOOST_TEST(around("var.c ? null : ", "") == "~ else f[0].b: 2 -> 3\n");
  BOOST_TEST(around("[for x in var.c : ", "]") == "~ b: 2 -> 3\n");
  BOOST_TEST(around("", "[0].id") == "~ b: 2 -> 3\n");
}

BOOST_AUTO_TEST_CASE(a_change_next_to_a_changed_member_is_shown_too) {
  for (const char* after : {"f({ a = 2 })[0].new", "f({ a = 2 })[\"new\"].id",
                            "f({ a = 2 })[0].id.new", "new({ a = 2 })[0].id"})
    BOOST_TEST(has(between("f({ a = 1 })[0].id", after).text(), "new"), after);
}

BOOST_AUTO_TEST_CASE(a_script_inside_a_call_shows_its_changed_lines) {
  BOOST_TEST(inside("trimspace(<<E\na\nb\nE\n)", "trimspace(<<E\na\n${var.c}\nE\n)") ==
             "- line 2: b\n+ line 2: ${var.c}\n");
  BOOST_TEST(inside("f(1, <<E\na\nb\nE\n)", R"(f(1, "a\nb\nc\n"))") == "+ f[1] line 3: c\n");
}

BOOST_AUTO_TEST_CASE(a_secret_member_hides_no_other_member) {
  const std::string expected =
      "~ image: \"a\" -> \"b\"\n~ password: (sensitive value) -> (sensitive value)\n";
  BOOST_TEST(inside(R"(jsonencode({ image = "a", password = "hunter1" }))",
                    R"(jsonencode({ image = "b", password = "hunter2" }))") == expected);
  BOOST_TEST(inside(R"("{\"image\":\"a\",\"password\":\"hunter1\"}")",
                    R"("{\"image\":\"b\",\"password\":\"hunter2\"}")") == expected);
}

BOOST_AUTO_TEST_CASE(a_difference_from_changes_prints_them_and_equals_the_original) {
  const Difference found = between_files(resource("r", "v = f(1)"),
                                         resource("r", "v = [2]") + "variable v { default = 1 }");
  const Difference rebuilt(std::vector<Change>(found.begin(), found.end()));
  BOOST_TEST((rebuilt == found));
  BOOST_TEST(rebuilt.text() == "~ t.r\n    ~ v: f(1) -> [2]\n+ var.v\n");
}

BOOST_AUTO_TEST_CASE(a_new_element_does_not_change_the_comments_after_it) {
  BOOST_TEST(below("[\n1, # a\n2, # b\n]", "[\n0, # new\n1, # a\n2, # b\n]") ==
             "+ comment on v[0]: new\n"
             "+ v[0]: 0\n");
}

BOOST_AUTO_TEST_CASE(an_element_that_keeps_its_index_has_not_moved) {
  BOOST_TEST(below("[1, 2, 3]", "[3, 2, 1]") ==
             "~ v[0]: 3 moved from [2]\n~ v[2]: 1 moved from [0]\n");
}

BOOST_AUTO_TEST_CASE(text_that_looks_like_a_renamed_address_is_a_change) {
  const auto file = [](const std::string& first, const std::string& second) {
    return resource(first, "n = 1") +
           resource(second, "v = \"see t." + first + " ${t." + first + ".id}\"");
  };
  BOOST_TEST(has(between_files(file("a", "c"), file("b", "d")).text(),
                 "\"see t.a ${t.b.id}\" -> \"see t.b"));
}

BOOST_AUTO_TEST_CASE(a_comment_that_goes_to_another_element_is_a_change) {
  BOOST_TEST(below("[\n1, # a\n2,\n]", "[\n1,\n2, # a\n]") ==
             "~ comment on v: it is on another element\n");
  BOOST_TEST(has(below("[\n1, # a\n2,\n]", "[\n1,\n2, # a\n3,\n]"), "another element"));
  BOOST_TEST(has(below("[\n1, # a\n2,\n]\nv_count = 1", "[\n1,\n2, # a\n]\nv_count = 2"),
                 "another element"));
}

BOOST_AUTO_TEST_CASE(many_reordered_blocks_get_one_line) {
  // No single value tells one rule from all the others.
  const auto rules = [](int step, int opened) {
    std::string body;
    for (int at = 0; at < 225; ++at) {
      const int rule = at * step % 225;
      body += "rule {\nport = " + std::to_string(rule % 15) + "\nfrom = \"net" +
              std::to_string(rule / 15) + "\"\n" + (rule == opened ? "open = true\n}\n" : "}\n");
    }
    return resource("r", body);
  };
  const std::string order = "    ~ rule: the blocks are in a different order\n";
  BOOST_TEST(between_files(rules(1, -1), rules(7, -1)).text() == "~ t.r\n" + order);
  const std::string report = between_files(rules(1, -1), rules(7, 100)).text();
  BOOST_TEST((has(report, "open") && detail::text::lines_of(report).size() <= 4U), report);
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_is_named_so_next_to_a_plain_one) {
  const auto with = [](const std::string& collection) {
    return resource(
        "r", "rule { a = 1 }\ndynamic rule {\nfor_each = " + collection + "\ncontent { a = 2 }\n}");
  };
  const Difference added = between_files(resource("r", "rule { a = 1 }"), with("var.a"));
  BOOST_TEST(has(added.text(), "    + dynamic.rule[1]: {"), added);
  BOOST_TEST(added[0].path == "rule[1]");
  BOOST_TEST(between_files(with("var.a"), with("var.b")).text() ==
             "~ t.r\n    ~ dynamic.rule[1].for_each: var.a -> var.b\n");
}

BOOST_AUTO_TEST_CASE(large_json_in_a_string_gets_the_same_report_as_small_json) {
  const auto json = [](std::size_t padding, const std::string& panels) {
    return "<<END\n{\"pad\": \"" + std::string(padding, 'x') + R"(", "panels": [)" + panels +
           "]}\nEND";
  };
  const std::string first = R"({"id": 1, "at": {"x": 1, "y": [2, 3]}})";
  const std::string second = R"({"id": 2, "title": "cpu", "env": {"passwords": ["hunter22"]}})";
  const std::vector<std::string> versions{
      first + ", " + second,
      second + ", " + first,
      R"({"id": 1, "at": {"x": 1, "y": [2, 4]}}, )" + second,
      R"({"id": 1, "at": [{"x": 1}, {"//": "x"}]}, {"id": 3, "run": "a\nb", "on": [true]})",
      first + R"(, {"id": 2, "title": "cpu", "env": {"passwords": ["hunter23"]}})",
      first};
  for (const std::string& before : versions) {
    for (const std::string& after : versions) {
      const std::string large = between(json(70'000, before), json(70'000, after)).text();
      BOOST_TEST(large == between(json(1, before), json(1, after)).text());
      BOOST_TEST(!has(large, "hunter2"), large);
    }
  }
  BOOST_TEST(has(inside(json(70'000, versions[0]), json(70'000, versions[2])),
                 "~ panels[0].at.y[1]: 3 -> 4"));
}

BOOST_AUTO_TEST_CASE(a_default_in_a_type_is_secret_wherever_its_reader_stands) {
  const std::string variable =
      "variable db { type = object({ pin = optional(string, \"Zq8xT4mw9Lk2\") }) }\n";
  const std::string reader = resource("r", "password = var.db");
  for (const std::string& both : {variable + reader, reader + variable}) {
    const std::string changed = both + resource("s", "# log in with Zq8xT4mw9Lk2\nv = 1");
    for (const std::string& before : {both + resource("s", "v = 1"), reader}) {
      const std::string report = between_files(before, changed).text();
      BOOST_TEST((has(report, "t.s") && !has(report, "Zq8x")), report);
    }
  }
}

BOOST_AUTO_TEST_CASE(an_unchanged_block_makes_a_changed_value_secret) {
  const auto with = [](const std::string& pin) {
    return "locals { pin = \"" + pin + "\" }\n" + resource("r", "password = local.pin");
  };
  BOOST_TEST(between_files(with("first-1"), with("second-2")).text() ==
             "~ local.pin: (sensitive value) -> (sensitive value)\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace report_tests
