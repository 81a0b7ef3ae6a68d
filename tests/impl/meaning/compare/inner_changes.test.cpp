// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace inner_changes_tests {

using namespace tfpp;
Difference between(const std::string& before, const std::string& after) {
  const auto version = [](const std::string& value) {
    return load("resource t r {\nv = " + value + "\n}", {.name = "a.tf"});
  };
  return diff(*version(before), *version(after));
}

BOOST_AUTO_TEST_SUITE(inner_changes)

BOOST_AUTO_TEST_CASE(a_script_shows_its_changed_lines_and_the_change_keeps_its_values) {
  const Difference found = between("<<E\na\nb\nc\nE", "<<E\na\nc\nd ${var.x}\nE");
  BOOST_TEST(found.text() ==
             "~ t.r\n    ~ v:\n        - line 2: b\n        + line 3: d ${var.x}\n");
  BOOST_TEST(found[0].before == R"("a\nb\nc\n")");
}

BOOST_AUTO_TEST_CASE(an_encoded_value_shows_its_changed_members) {
  BOOST_TEST(
      between(
          R"(jsonencode({ Id = 1, Statement = [{ Action = ["get", "list"], Resource = "*" }] }))",
          "jsonencode({\nStatement = [{\nAction = [\"get\", \"put\", \"list\"]\nResource = "
          "var.r\n}]\n})")
          .text() == R"(~ t.r
    ~ v:
        - Id: 1
        + Statement[0].Action[1]: "put"
        ~ Statement[0].Resource: "*" -> var.r
)");
}

/// Returns the lines below the argument's name, without their indentation.
std::string inside(const std::string& before, const std::string& after) {
  const std::string text = between(before, after).text();
  const std::string indentation = "\n        ";
  std::string out;
  for (auto at = text.find(indentation); at != std::string::npos; at = text.find(indentation, at)) {
    at += indentation.size();
    out += text.substr(at, text.find('\n', at) + 1 - at);
  }
  return out;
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
  BOOST_TEST(inside("concat(\nvar.a,\nvar.b\n)", "concat(var.a, var.c, var.b)") ==
             "+ concat[1]: var.c\n");
  BOOST_TEST(inside("yamlencode(merge(var.a, { b = f({ c = 1, d = 1 }) }))",
                    "yamlencode(merge(var.a, { b = f({ c = 1 }) }))") ==
             "- merge[1].b f[0].d: 1\n");
}

BOOST_AUTO_TEST_CASE(a_call_inside_another_expression_shows_its_changed_members) {
  const auto around = [](const std::string& left, const std::string& right) {
    return inside(left + "f({\na = 1\nb = 2\n})" + right, left + "f({ a = 1, b = 3 })" + right);
  };
  BOOST_TEST(around("var.c ? null : ", "") == "~ else f[0].b: 2 -> 3\n");
  BOOST_TEST(around("[for x in var.c : ", "]") == "~ f[0].b: 2 -> 3\n");
  BOOST_TEST(around("", "[0].id") == "~ f[0].b: 2 -> 3\n");
  BOOST_TEST(around("\"a${", "}\"") == "~ f[0].b: 2 -> 3\n");
}

BOOST_AUTO_TEST_CASE(a_change_next_to_a_changed_member_is_shown_too) {
  for (const char* after : {"f({ a = 2 })[0].new", "f({ a = 2 })[\"new\"].id",
                            "f({ a = 2 })[0].id.new", "new({ a = 2 })[0].id"})
    BOOST_TEST(between("f({ a = 1 })[0].id", after).text().find("new") != std::string::npos, after);
}

BOOST_AUTO_TEST_CASE(a_script_inside_a_call_shows_its_changed_lines) {
  BOOST_TEST(inside("trimspace(<<E\na\nb\nE\n)", "trimspace(<<E\na\n${var.c}\nE\n)") ==
             "- line 2: b\n+ line 2: ${var.c}\n");
  BOOST_TEST(inside("f(1, <<E\na\nb\nE\n)", R"(f(1, "a\nb\nc\n"))") == "+ f[1] line 3: c\n");
}

BOOST_AUTO_TEST_CASE(a_secret_member_of_a_call_stays_hidden) {
  for (const char* after : {"merge(var.a, { b = 2, password = \"hunter2\" })",
                            "merge(var.a, {\nb = 2\npassword = \"hunter2\"\n})"}) {
    const std::string text =
        between("merge(var.a, {\nb = 1\npassword = \"hunter1\"\n})", after).text();
    BOOST_TEST(text.find("(sensitive value)") != std::string::npos, text);
    BOOST_TEST(text.find("hunter") == std::string::npos, text);
  }
}

BOOST_AUTO_TEST_CASE(one_line_is_shown_whole) {
  BOOST_TEST(between("f(1)", "f(2)").text() == "~ t.r\n    ~ v: \"${f(1)}\" -> \"${f(2)}\"\n");
  BOOST_TEST(between(R"("a")", R"("b")").text() == "~ t.r\n    ~ v: \"a\" -> \"b\"\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace inner_changes_tests
