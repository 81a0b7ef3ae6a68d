// SPDX-License-Identifier: BSL-1.0
// A conversion keeps its meaning, or does not compile.
#include "support/written.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace conversions_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::written;

struct Secret : std::string {
  friend void emit_value(ValueSink& sink, const Secret& /*secret*/) { sink.value("hidden"); }
};

struct Dependent {
  std::string name;
  std::string bucket = name + "-logs";
  int min = 1;
  int max = min * 2;
  int step = 1;
  std::string host = name;
};

struct Limits {
  std::optional<int> limit = 30;
  std::optional<int> plain{};
};
struct Outer {
  Limits inner;
};

BOOST_AUTO_TEST_SUITE(conversions)

BOOST_AUTO_TEST_CASE(an_empty_optional_never_becomes_a_null_value) {
  BOOST_TEST((!std::is_convertible_v<std::optional<int>, Value>));
  BOOST_TEST((!std::is_convertible_v<std::optional<int>, Literal>));
  const std::optional<int> none;
  const std::optional<Value> value = none;
  BOOST_TEST(!value.has_value());
  BOOST_TEST(to_native(List{none}) == "[null]");
}

BOOST_AUTO_TEST_CASE(braces_copy_a_vector_of_values) {
  const std::vector<Value> ports{80, 443};
  BOOST_TEST(to_native(std::vector<Value>{ports}) == "[80, 443]");
}

BOOST_AUTO_TEST_CASE(a_string_class_is_written_by_its_own_function) {
  const Secret secret{std::string("hunter2")};
  BOOST_TEST(to_native(List{secret}) == R"(["hidden"])");
  BOOST_TEST(to_native(std::map<Secret, int>{{secret, 1}}) == "{ hidden = 1 }");
}

BOOST_AUTO_TEST_CASE(a_required_provider_owns_its_text) {
  std::string version = "~> 6.0";
  const RequiredProvider aws{.source = "hashicorp/aws", .version = version};
  version[3] = '3';
  BOOST_TEST(aws.version == "~> 6.0");
}

BOOST_AUTO_TEST_CASE(a_loaded_requirement_does_not_lose_its_source) {
  const Document built =
      Document().add(Terraform().required_provider("github", {"integrations/github", "~> 5.0"}));
  auto settings = load(to_json(built)).value().at("terraform").copy<Terraform>();
  BOOST_TEST(rejects([&] { settings.required_provider("github", {.version = "~> 6.0"}); },
                     {"would drop"}));
  BOOST_TEST(written(settings.required_provider("github", {"integrations/github", "~> 6.0"}))
                 .contains("~> 6.0"));
}

BOOST_AUTO_TEST_CASE(a_default_sees_the_members_that_were_read) {
  const auto read = load_value_text(R"({"step": 3, "name": "shop", "min": 5})").as<Dependent>();
  BOOST_TEST(to_native(read) == to_native(Dependent{.name = "shop", .min = 5, .step = 3}));
  BOOST_TEST(load_value_text(R"({"name": "a", "min": 0})").as<Dependent>().max == 0);
}

BOOST_AUTO_TEST_CASE(an_emptied_optional_does_not_take_its_initial_value_again) {
  const Limits emptied{.limit = std::nullopt};
  BOOST_TEST(written(Module("m").set_arguments(emptied)) ==
             written(Module("m").set("limit", nullptr)));
  BOOST_TEST(to_json(VariableValues().set_arguments(emptied)) ==
             to_json(VariableValues{{"limit", nullptr}}));
  const Document model = Document().add(variables_of<Limits>(), Output("o").value(var("limit")));
  BOOST_TEST(render_template(model, emptied).at("output.o").at("value").is_null());
  BOOST_TEST(to_native(Value(emptied)) == "{ limit = null }");
  BOOST_CHECK_NO_THROW(Module("m").for_each(Outer{emptied}));

  BOOST_TEST(rejects([&] { return VariableValues::from(Outer{emptied}); }, {"limit is empty"}));
  BOOST_TEST(rejects([&] { VariableValues().set("inner", emptied); }, {"limit is empty"}));
  BOOST_TEST(rejects([&] { Module("m").set("inner", emptied); }, {"limit is empty"}));
}

BOOST_AUTO_TEST_CASE(a_stored_value_remembers_an_emptied_optional) {
  const Limits emptied{.limit = std::nullopt};
  const Value stored = emptied;
  const auto expect_error = [](const auto& call) { BOOST_TEST(rejects(call, {"limit is empty"})); };
  expect_error([&] { Module("m").set("inner", stored); });
  expect_error([&] { Module("m").set("all", {{"a", List{stored}}}); });
  expect_error([&] { Module("m").set_arguments(Value(Outer{emptied})); });
  expect_error([&] { VariableValues().set("inner", stored); });
  expect_error([&] { Variable("v").type(types::of<Limits>()).default_(emptied); });
  expect_error([&] { Variable("v").default_(stored).type(types::of<Limits>()); });
  expect_error(
      [&] { return render_template(Document().add(variables_of<Outer>()), {{"inner", stored}}); });

  BOOST_TEST(written(Module("m").set_arguments(stored)) ==
             written(Module("m").set("limit", nullptr)));
  BOOST_TEST(written(Variable("v").default_(stored)).contains("null"));
  BOOST_TEST(
      written(Variable("v").type(type("object({limit = optional(number)})")).default_(stored))
          .contains("null"));
  BOOST_TEST(written(Resource("t_a", "a").set("input", stored)).contains("null"));
}

BOOST_AUTO_TEST_CASE(an_index_cannot_follow_a_splat_with_a_name) {
  const Resource zone("t_zone", "a");
  for (const Expr& list : {zone.splat("input"), Module("m").splat("id"), var("all").splat("id")})
    BOOST_TEST(rejects([&] { return list[0]; }, {"fn::element(list, index)"}));
  BOOST_TEST(to_native(zone.splat().attr("input")[0]) == "t_zone.a[*].input[0]");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conversions_tests
