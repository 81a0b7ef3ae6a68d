// SPDX-License-Identifier: BSL-1.0
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace expression_rewriter_tests {

using namespace tfpp;

std::string file_with(const std::string& value) { return "locals {\n  a = " + value + "\n}\n"; }

/// The document has the value without its layout, as a program builds it.
std::string rewritten(const std::string& before, const std::string& after) {
  return rewrite(file_with(before), Document().add(Locals().set("a", expr(after + "\n"))),
                 {.name = "main.tf"});
}

void check_only_change(const std::string& before, const std::string& from, const std::string& to) {
  const std::string after = std::string(before).replace(before.find(from), from.size(), to);
  BOOST_TEST(rewritten(before, after) == file_with(after));
}

constexpr const char* policy = R"(jsonencode({
    "Version" : 1.0,

    Statement = [
      {
        Effect = (var.open ? "Allow" : "Deny")
        Action = [
          "s3:Get",
          "${var.action}"
        ]
        Resource = ["${a_b.c.arn}/x"]
      },
    ]
  }))";

BOOST_AUTO_TEST_SUITE(expression_rewriter)

BOOST_AUTO_TEST_CASE(changes_one_value_inside_a_call) {
  check_only_change(policy, "s3:Get", "s3:Put");
  check_only_change(policy, "\"Deny\"", "var.effect");
  check_only_change(policy, "c.arn}/x", "d.arn}/y");
  check_only_change(policy, "/x\"", "/x\", \"*\"");
}

BOOST_AUTO_TEST_CASE(adds_and_removes_the_lines_of_elements) {
  check_only_change(policy, "          \"s3:Get\",\n", "");
  check_only_change(policy, "action}\"\n", "action}\",\n          \"s3:Put\",\n");
  check_only_change(policy, "        Effect", "        Sid    = 1\n        Effect");
  check_only_change(policy, "      },\n", "      },\n      {\n        Sid = 2\n      },\n");
}

BOOST_AUTO_TEST_CASE(a_heredoc_keeps_its_delimiter_and_its_other_lines) {
  for (const char* text : {"<<SQL\nselect ${a.*.b}\n  one\nSQL", "<<-SH\n\t\tx\n\n\t\tone\n\tSH",
                           "trimspace(<<A\none\nA\n  )", "<<A\r\none\r\ntwo\r\nA"}) {
    check_only_change(text, "one", "1");
    check_only_change(text, "one", "\"${var.x}\" $${y}");
  }
  check_only_change("<<-SH\n      a\n  SH", "a\n", "a\n\n        b\n");
  check_only_change("<<A\n%{for x in y~}\nhost ${x}\n%{endfor~}\nA", "host", "server");
}

BOOST_AUTO_TEST_CASE(replaces_the_whole_expression_if_a_small_edit_would_mean_something_else) {
  BOOST_TEST(rewritten("f(\n    a * b\n  )", "f(a * (b + 1))") == file_with("f(a * (b + 1))"));
  BOOST_TEST(rewritten("<<A\nx\nA", R"("A\n")").find("<<A") == std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace expression_rewriter_tests
