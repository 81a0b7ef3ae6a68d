// SPDX-License-Identifier: BSL-1.0
// Data from a settings file means what its author wrote.
#include "support/written.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace authors_meaning_tests {

using namespace tfpp;
using tfpp_test::rejects;

struct Ratios {
  std::vector<double> all{};
};
inline Ratios read_value(const ValueReader& value, std::type_identity<Ratios> /*type*/) {
  return {boost::json::value_to<std::vector<double>>(to_boost_json(value))};
}

struct Site {
  std::string name = "a";
  std::string homepage;
};

Document with_variable(const char* constraint) {
  return Document().add(Variable("v").type(type(constraint)), Output("o").value(var("v")));
}

BOOST_AUTO_TEST_SUITE(authors_meaning)

BOOST_AUTO_TEST_CASE(a_template_rejects_an_unknown_key_at_any_depth) {
  const Document model =
      with_variable("map(list(object({size = number, is_protected = optional(bool, false)})))");
  const auto with_key = [&](const std::string& key) {
    return render_template(model, {{"v", {{"a", List{Object{{"size", 1}, {key, true}}}}}}});
  };
  for (const char* key : {"is_protcted", "is-protected"})
    BOOST_TEST(rejects([&] { return with_key(key); }, {".a[0].", key, "mean \"is_protected\""}));
  BOOST_TEST(rejects([&] { return with_key("owner"); }, {".a[0].owner", "ignore_unknown_keys"}));
  BOOST_TEST(rejects([&] { return with_key("v"); }, {".a[0].v", "no such attribute"}));
}

BOOST_AUTO_TEST_CASE(a_template_names_each_unknown_key_unless_it_may_ignore_them) {
  Document model = with_variable("object({size = number})");
  const Object values{{"v", {{"size", 1}, {"a", local("a")}, {"b", nullptr}}}, {"w", 1}};
  BOOST_TEST(rejects([&] { return render_template(model, values); }, {".a:", ".b:", "var.w"}));
  BOOST_TEST(rejects([&] { fill_variables(model, values); }, {".a:", ".b:", "var.w"}));

  const TemplateOptions lenient{.ignore_unknown_keys = true};
  BOOST_TEST(rejects([&] { return render_template(model, {{"local.a", local("a")}}, lenient); },
                     {"cannot keep local.a"}));
  const Document rendered = render_template(model, Object(values).set("local.b", 1), lenient);
  fill_variables(model, values, lenient);
  for (const Document& result : {rendered, model})
    BOOST_TEST(to_native(result.at("output.o").at("value")) == "{ size = 1 }");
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
  expect_error([&] { return boost::json::value_from(values); });
  expect_error([&] { return to_boost_json(values); });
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
  const auto nested = yaml("secrets: {db: [{a: 1}, 5417e12]}").as<Value>();
  BOOST_TEST(!tfpp_test::rejection([&] { return fn::jsonencode(nested); }).contains("5417"));
}

BOOST_AUTO_TEST_CASE(a_doubtful_number_keeps_its_place_however_many_files_follow) {
  const auto request = [](int i) {
    return load_value_text("v: 1.30", "request-" + std::to_string(i) + ".yaml").as<Value>();
  };
  const Value first = request(0);
  for (int i = 1; i < 9000; ++i) static_cast<void>(request(i));
  BOOST_TEST(rejects([&] { return fn::jsonencode(first); }, {"request-0.yaml:1", "1.30"}));
  BOOST_TEST(rejects([&] { return fn::jsonencode(request(9000)); }, {"request-9000.yaml:1"}));
}

BOOST_AUTO_TEST_CASE(the_place_of_a_doubtful_number_is_no_part_of_its_value) {
  const auto values = yaml("[1.30, 2]").as<Value>();
  BOOST_TEST(to_native(values) == "[1.30, 2]");
  const Document allowed =
      Document().add(Resource("t_a", "a").comment("tfpp:ignore invalid-setting").set("v", values));
  BOOST_TEST(to_json(allowed, {.layout = Layout::compact}).contains("[1.30,2]"));
  BOOST_TEST(!to_json(allowed).contains("a.yaml"));
  BOOST_TEST(yaml("[0.50]").as<Ratios>().all.at(0) == 0.5);
}

BOOST_AUTO_TEST_CASE(the_type_of_a_variable_converts_its_default) {
  const auto default_of = [](const char* constraint, const char* text) {
    const auto value = yaml(text).as<Value>();
    const std::string json =
        to_json(Document().add(Variable("v").type(type(constraint)).default_(value)));
    const Document other =
        load(to_json(Document().add(Variable("v").default_(value).type(type(constraint))))).value();
    const std::string found = to_native(load(json).value().at("var.v").at("default"));
    BOOST_TEST(found == to_native(other.at("var.v").at("default")));
    return found;
  };
  BOOST_TEST(default_of("number", "0.50") == "0.50");
  BOOST_TEST(default_of("string", "1.30") == "\"1.30\"");
  BOOST_TEST(default_of("map(tuple([bool, string]))", "a: [no, 8.0]") ==
             "{ a = [false, \"8.0\"] }");
  BOOST_TEST(default_of("list(object({a = optional(number)}))", "- a: 1.0") == "[{ a = 1.0 }]");
  BOOST_TEST(rejects([&] { return default_of("list(any)", "[1.0]"); }, {"in quotes"}));
  BOOST_TEST(rejects([&] { return default_of("object({a = optional(number, 1)})", "a:"); },
                     {"a: the key has no value"}));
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
