// SPDX-License-Identifier: BSL-1.0
// Data from a settings file means what its author wrote.
#include "support/written.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace authors_meaning_tests {

using namespace tfpp;
using tfpp_test::rejects;

struct Team {
  std::string image = "base";
  int port = 80;
};
using Teams = std::map<std::string, Team>;

struct Site {
  std::string name = "a";
  std::string homepage;
};

Document with_variable(const char* constraint) {
  return Document().add(Variable("v").type(type(constraint)), Output("o").value(var("v")));
}

BOOST_AUTO_TEST_SUITE(authors_meaning)

BOOST_AUTO_TEST_CASE(a_template_rejects_a_misspelled_key_at_any_depth) {
  const Document model =
      with_variable("map(list(object({size = number, is_protected = optional(bool, false)})))");
  const auto with_key = [&](const std::string& key) {
    return render_template(model, {{"v", {{"a", List{Object{{"size", 1}, {key, true}}}}}}});
  };
  for (const char* key : {"is_protcted", "is-protected"})
    BOOST_TEST(rejects([&] { return with_key(key); }, {".a[0].", key, "mean \"is_protected\""}));
  BOOST_TEST(with_key("owner").size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_misspelled_key_gives_one_error) {
  for (const std::string& message :
       {tfpp_test::rejection([] { return load_value_text(R"({"homepag": "a"})").as<Site>(); }),
        tfpp_test::rejection([] {
          return load_value_text("name,homepag\na,b\n", "a.csv").as<std::vector<Site>>();
        })}) {
    BOOST_TEST(message.ends_with("did you mean \"homepage\"?"), message);
    BOOST_TEST(!message.contains('\n'), message);
  }
}

#if TFPP_TEST_HAS_FUNCTIONS
LoadedValue yaml(const std::string& text) { return load_value_text(text, "a.yaml"); }

BOOST_AUTO_TEST_CASE(a_key_that_only_holds_an_anchor_is_no_entry) {
  const auto with_holder = [](const std::string& name) {
    return yaml(name + ": &d {port: 1}\napi: {<<: *d}\n");
  };
  for (const char* name : {"x-base", ".base", "_base"}) {
    BOOST_TEST(to_native(with_holder(name).as<Value>()) == "{ api = { port = 1 } }");
    BOOST_TEST(with_holder(name).as<Teams>().size() == 1U);
  }
  for (const char* name : {"default", "defaults"}) {
    BOOST_TEST(rejects([&] { return with_holder(name).as<Teams>(); }, {"a.yaml:1", "x-default"}));
    const auto all = Resource("t_a", "a").for_each(with_holder(name).as<Value>());
    BOOST_TEST(rejects([&] { return to_json(Document().add(Resource(all))); }, {"x-default"}));
    const auto value = with_holder(name).as<Value>();
    BOOST_TEST(rejects([&] { Module("m").set_arguments(value); }, {"x-default"}));
    BOOST_TEST(rejects([&] { return fn::keys(value); }, {"x-default"}));
  }
  BOOST_TEST(with_holder("web").as<Teams>().size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_number_that_would_lose_characters_is_not_written) {
  const auto values = yaml("\nv: 1.30\n").as<Object>();
  const auto expect_error = [](const auto& call) {
    BOOST_TEST(rejects(call, {"a.yaml:2", "\"1.30\" in quotes", "or 1.3 for the number"}));
  };
  expect_error(
      [&] { return to_json(Document().add(Module("m").source("./m").set_arguments(values))); });
  expect_error([&] { return to_json(Document().add(Variable("a").default_(values))); });
  expect_error([&] { return to_json(VariableValues::from(values)); });
  expect_error([&] { return fn::jsonencode(values); });
  expect_error([&] { return tmpl("v{}", yaml("\n1.30\n").as<Value>()); });
  expect_error([&] { return render_template(with_variable("any"), values); });

  BOOST_TEST(to_json(render_template(with_variable("string"), values)).contains("\"1.30\""));
  BOOST_TEST(to_json(render_template(with_variable("number"), values)).contains(": 1.3"));
  BOOST_TEST(yaml("1.30").as<double>() == 1.3);
  BOOST_TEST(to_json(VariableValues::from(yaml("v: 1.25").as<Object>())).contains("1.25"));
}

BOOST_AUTO_TEST_CASE(a_doubtful_number_under_the_name_of_a_credential_is_not_quoted) {
  const std::string message =
      tfpp_test::rejection([] { return fn::jsonencode(yaml("db_password: 5417e12").as<Value>()); });
  BOOST_TEST(message.starts_with("a.yaml:1: "), message);
  BOOST_TEST(!message.contains("5417"), message);
}

BOOST_AUTO_TEST_CASE(a_key_without_a_value_does_not_override_the_default_of_a_template) {
  const Document model = Document().add(Variable("v").default_(true), Output("o").value(var("v")));
  BOOST_TEST(
      rejects([&] { return render_template(model, yaml("v:").as<Object>()); }, {"no value"}));
  BOOST_TEST(
      render_template(model, yaml("v: null").as<Object>()).at("output.o").at("value").is_null());
}
#endif

BOOST_AUTO_TEST_CASE(a_moved_from_value_throws) {
  std::vector<LoadedValue> values{load_value_text(R"({"a": 1})")};
  const LoadedValue taken = std::move(values[0]);
  BOOST_TEST(taken.as<Object>().size() == 1U);
  BOOST_TEST(rejects([&] { return values[0].as<Object>(); }, {"moved from"}));
  BOOST_TEST(rejects([&] { return values[0].at("a"); }, {"moved from"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace authors_meaning_tests
