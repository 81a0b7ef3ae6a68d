// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <source_location>
#include <string>
#include <utility>

namespace built_lint_tests {

using namespace tfpp;
using tfpp_test::line_of;
using tfpp_test::says;

template <class Subject>
std::string warnings(const Subject& subject, const Rule& rule) {
  std::string out;
  for (const Diagnostic& one : check(subject, {.lint = true}))
    if (one.violates(rule)) out += one.text();
  return out;
}

Document with_value(const ValueView& value) {
  return Document().add(Variable("env"), Resource("t_r", "a"), Output("o").value(value));
}

BOOST_AUTO_TEST_SUITE(built_lint)

BOOST_AUTO_TEST_CASE(reports_a_reference_inside_text) {
  for (const char* text :
       {"sync s3://t_r.a.id .", "web-var.env", "var.env-logs", "x t_r.a[0].id", "n each.key"}) {
    Document scoped;
    Scope(scoped, "db").add(with_value(fn::upper(text)));
    BOOST_TEST(warnings(scoped, rules::streamed_reference) != "", text);
    BOOST_TEST(warnings(with_value(text), rules::streamed_reference) != "", text);
  }
  for (const char* text :
       {"see t_r.a.", "a var.envoy", "myvar.env", "x t_r.b.id", "var.env", "a ${var.env}", "${"})
    BOOST_TEST(warnings(with_value(text), rules::streamed_reference) == "", text);
}

BOOST_AUTO_TEST_CASE(reports_a_module_that_nothing_calls) {
  const auto net = LocalModule("modules/net").add(Resource("terraform_data", "a"));
  Root app("app");
  const auto found = [&] {
    return warnings(Project().add(std::as_const(app)).add(net), rules::uncalled_module);
  };
  BOOST_TEST(says(found(), {"Nothing in the project calls modules/net"}));
  BOOST_TEST(warnings(Project().add(std::as_const(net)), rules::uncalled_module) == "");
  app.add(Module("plain").source("../modules/net/"));
  BOOST_TEST(found() == "");
  const Module call = app.call("net", net);
  BOOST_TEST(says(found(), {line_of(call)}));
  Scope(app, "blue").add(call);
  BOOST_TEST(found() == "");
}

BOOST_AUTO_TEST_CASE(a_call_is_recognized_after_a_rename) {
  const auto net = LocalModule("net").add(Output("id").value(1));
  Root app("app");
  const auto call = [&](const char* name) { return app.call(name, net); };
  const auto found = [&] {
    return warnings(Project().add(std::as_const(app), std::as_const(net)), rules::uncalled_module);
  };
  app.add(call("a"), call("b")).document().rename("module.b", "module.c", {.moved = false});
  app.add(Output("id").value(app.call("a", net).attr("id")));
  BOOST_TEST(found() == "");
  call("forgotten");
  BOOST_TEST(found() != "");
}

BOOST_AUTO_TEST_CASE(a_call_of_a_typed_module_is_recognized_in_a_scope) {
  const auto net = LocalModule("net").add(Output("id").value(1));
  Root app("app");
  Scope(app, "blue").add(app.call(Module("mail"), net));
  BOOST_TEST(warnings(Project().add(app, net), rules::uncalled_module) == "");
}

BOOST_AUTO_TEST_CASE(a_block_from_the_same_line_does_not_stand_in_for_a_forgotten_call) {
  const auto net = LocalModule("net").add(Output("id").value(1));
  Root app("app");
  const auto where = std::source_location::current();
  const Module forgotten = app.call("forgotten", net, where);
  app.add(Module("plain", where).source("../net"));
  BOOST_TEST(says(warnings(Project().add(app, net), rules::uncalled_module),
                  {to_native(forgotten.ref())}));
}

BOOST_AUTO_TEST_CASE(reports_a_repeated_key_in_parsed_syntax) {
  for (const char* text : {R"(jsonencode({ a = 1, "a" = 2 }))", R"([{ 1.0 = 1, "1" = 2 }])"})
    BOOST_TEST(warnings(with_value(expr(text)), rules::repeated_key) != "", text);
  BOOST_TEST(warnings(with_value(expr(R"({ a = "a", b = { a = 1 } })")), rules::repeated_key) ==
             "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace built_lint_tests
