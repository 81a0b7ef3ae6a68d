// SPDX-License-Identifier: BSL-1.0
// How the command treats special files, streams and encodings.
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace command_input_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

constexpr std::string_view event =
    R"({"type":"diagnostic","diagnostic":{"severity":"error","summary":"No",)"
    R"("range":{"filename":"main.tf","start":{"line":1,"column":1,"byte":0}}}})"
    "\r\n";

/// Returns ASCII text as Windows tools save it.
Files saved_forms(std::string_view text) {
  Files out{
      {"mark", "\xEF\xBB\xBF" + std::string(text)}, {"little", "\xFF\xFE"}, {"big", "\xFE\xFF"}};
  for (const char c : text) {
    out["little"] += {c, '\0'};
    out["big"] += {'\0', c};
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(command_input)

BOOST_AUTO_TEST_CASE(standard_input_may_be_utf16_or_have_a_byte_order_mark) {
  const Sandbox events(saved_forms(event));
  const Sandbox schemas(
      saved_forms(R"({"provider_schemas": {"p": {"resource_schemas": {"p_a": {"block": {}}}}}})"));
  for (const std::string name : {"mark", "little", "big"}) {
    BOOST_TEST(events.run("tfpp explain <" + name).out == "main.tf:1:1: error: No\n");
    BOOST_TEST(schemas.run("tfpp schema show 'p_*' --schemas - <" + name).out == "p_a\n");
  }
}

BOOST_AUTO_TEST_CASE(explain_does_not_pass_what_it_cannot_read) {
  const Sandbox box(Files{{"cut", "{\"type\":\"version\"}\n" + std::string(event.substr(0, 60))}});
  const ProcessResult cut = box.run("tfpp explain <cut");
  BOOST_TEST(cut.status == 2);
  BOOST_TEST(has(cut.err, "line 2 of standard input is cut off"));
  BOOST_TEST(box.run("echo '{}' | tfpp explain").status == 2);
  BOOST_TEST(has(box.run(": | tfpp explain").err, "standard input is empty"));
}

BOOST_AUTO_TEST_CASE(standard_input_is_bounded_and_read_once) {
  const Sandbox box(Files{{"s.json", R"({"provider_schemas": {}})"}});
  const ProcessResult endless = box.run("tfpp check - </dev/zero");
  BOOST_TEST(endless.status == 2);
  BOOST_TEST(has(endless.err, "cannot read standard input: "));
  BOOST_TEST(has(box.run("tfpp check --schemas - - <s.json").err, "only one of the paths"));
}

BOOST_AUTO_TEST_CASE(a_pipe_in_a_directory_is_named_and_never_opened) {
  const Sandbox box(Files{{"a/main.tf", ""}, {"b/main.tf", ""}, {"event", std::string(event)}});
  BOOST_REQUIRE(box.run("mkfifo a/z.tf b/.tfpp-schemas b/main.tf.map b/prod.tfvars").status == 0);
  for (const char* script :
       {"tfpp check a", "tfpp check a/z.tf", "tfpp graph a", "tfpp fmt a", "tfpp diff a a",
        "tfpp json a -o out", "tfpp check b", "tfpp diff b b"}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(has(result.out + result.err, "not a regular file"), script);
  }
  BOOST_TEST(box.run("tfpp explain b <event").status == 1);
}

BOOST_AUTO_TEST_CASE(an_unrelated_link_loop_stops_nothing) {
  const Sandbox box(Files{{"main.tf", "locals {\na=1\n}\n"}});
  const ProcessResult result =
      box.run("ln -s z z && ln -s . up && tfpp fmt -r . && tfpp check -r .");
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out + result.err == "./main.tf\n");
  BOOST_TEST(has(box.run("ln -s z.tf z.tf && tfpp fmt .").err, "cannot read ./z.tf: "));
}

BOOST_AUTO_TEST_CASE(fmt_removes_the_leftovers_of_a_killed_run) {
  const Sandbox box(Files{{"a.tfvars", "a=1\n"},
                          {"b.tfvars", "a=1\n"},
                          {"b.tfvars.999999999.0.tmp", ""},
                          {"notes.999999999.0.tmp", ""}});
  BOOST_TEST(box.run("tfpp fmt . >/dev/null && ls").out ==
             "a.tfvars\nb.tfvars\nnotes.999999999.0.tmp\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_input_tests
