// SPDX-License-Identifier: BSL-1.0
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_diff_comments_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

ProcessResult compared(const std::string& before, const std::string& after,
                       const std::string& command = "tfpp diff a b") {
  const auto file = [](const std::string& list) {
    return "output \"o\" {\n  value = [\n" + list + "  ]\n}\n";
  };
  return Sandbox(Files{{"a/main.tf", file(before)}, {"b/main.tf", file(after)}}).run(command);
}

BOOST_AUTO_TEST_SUITE(command_diff_comments)

BOOST_AUTO_TEST_CASE(a_comment_on_another_item_gets_a_note_and_changes_no_status) {
  const ProcessResult result = compared("1, # hunter2\n2,\n", "1,\n2, # hunter2\n");
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out == "");
  BOOST_TEST(result.err ==
             "note: a comment has moved from output.o.value[0] to output.o.value[1]\n");
}

BOOST_AUTO_TEST_CASE(a_comment_that_stays_with_its_item_gets_no_note) {
  BOOST_TEST(compared("1, # x\n", "0,\n1, # x\n").err == "");
  BOOST_TEST(compared("1, # x\n", "2, # x\n").err == "");
  BOOST_TEST(compared("1, # x\n", "# x\n1,\n").err == "");
  BOOST_TEST(compared("[ # x\n1],\n", "# x\n[\n1],\n").err == "");
  BOOST_TEST(compared("1, # x\n", "", "tfpp json a -o c 2>/dev/null && tfpp diff a c").err == "");
}

BOOST_AUTO_TEST_CASE(a_comment_outside_blocks_that_one_folder_lacks_gets_a_note) {
  const Sandbox box(Files{{"a/main.tf", "# kept\n# lost\n\nlocals {}\n"},
                          {"b/main.tf", "locals {}\n"},
                          {"b/notes.tf", "# kept\n"}});
  BOOST_TEST(box.run("tfpp diff a b").err ==
             "note: the other side lacks 1 of the comment lines outside the blocks of a/main.tf\n");
  BOOST_TEST(box.run("tfpp json a -o c && tfpp diff a c").err == "");
}

BOOST_AUTO_TEST_CASE(a_heading_between_blocks_is_found_in_the_converted_folder) {
  const Sandbox box(Files{{"a/main.tf", "variable a {}\n\n# Outputs\n\noutput b { value = 1 }\n"}});
  const tfpp_test::ProcessResult run = box.run("tfpp json a -o c && tfpp diff a c");
  BOOST_TEST(run.out + run.err == "");
}

BOOST_AUTO_TEST_CASE(a_comment_that_two_roots_gain_is_printed_once_and_last) {
  const std::string commented = "# New.\noutput o { value = 1 }\n";
  const Sandbox box(Files{{"a/dev/main.tf", "output o { value = 1 }\n"},
                          {"a/prod/main.tf", "output o { value = 1 }\nlocals { x = 1 }\n"},
                          {"b/dev/main.tf", commented},
                          {"b/prod/main.tf", commented + "locals { x = 2 }\n"}});
  BOOST_TEST(box.run("tfpp diff -r a b").out ==
             "~ directory prod\n    ~ local.x: 1 -> 2\n"
             "~ directories dev, prod\n    ~ output.o\n        + comment: New.\n");
}

BOOST_AUTO_TEST_CASE(a_note_says_when_a_missing_module_hides_values) {
  const auto call = [](const std::string& input) {
    return "module m {\n source = \"./net\"\n " + input + "\n}\n";
  };
  const auto notes = [&](const std::string& before, const std::string& after) {
    return Sandbox(Files{{"a.tf", call(before)}, {"b.tf", call(after)}})
        .run("tfpp diff a.tf b.tf")
        .err;
  };
  BOOST_TEST(has(notes("size = 2", "size = 3"), "--show-sensitive"));
  BOOST_TEST(!has(notes("password = 2", "password = 3"), "--show-sensitive"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_diff_comments_tests
