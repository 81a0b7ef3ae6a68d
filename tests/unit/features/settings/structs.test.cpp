// SPDX-License-Identifier: BSL-1.0
#include "support/rendered.hpp"
#include "support/written.hpp"
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace structs_tests {

using namespace tfpp;
using tfpp_test::json_of;
using tfpp_test::rejects;

enum class Tier { web, database };

struct Service {
  std::string name;
  int port = 80;
  Tier tier{};
  std::optional<bool> default_{};

  friend bool operator==(const Service&, const Service&) = default;
};

struct Site {
  std::vector<Service> services{};
  std::map<std::string, std::set<int>> ports{};

  friend bool operator==(const Site&, const Site&) = default;
};

enum class Code { teapot = 418 };
BOOST_DESCRIBE_ENUM(Code, teapot)

struct Named {
  std::string name;
};
struct Derived : Named {
  Code code = Code::teapot;
};
BOOST_DESCRIBE_STRUCT(Named, (), (name))
BOOST_DESCRIBE_STRUCT(Derived, (Named), (code))

struct Custom {
  int n = 0;
  friend void emit_value(ValueSink& sink, const Custom& custom) { sink.value(custom.n); }
};

BOOST_AUTO_TEST_SUITE(structs)

BOOST_AUTO_TEST_CASE(a_struct_is_an_object_with_literal_strings) {
  BOOST_TEST(json_of(Service{.name = "${a}"}) == R"({"name":"$${a}","port":80,"tier":"web"})");
  BOOST_TEST(json_of(Service{"a", 1, Tier::database, true}) ==
             R"({"name":"a","port":1,"tier":"database","default":true})");
  BOOST_TEST(json_of(Derived{{"a"}}) == R"({"name":"a","code":"teapot"})");
  BOOST_TEST(json_of(Custom{7}) == "7");
  BOOST_TEST(rejects([] { return Value(static_cast<Tier>(9)); }, {"9 has no name"}));
}

BOOST_AUTO_TEST_CASE(a_type_constraint_has_the_defaults) {
  BOOST_TEST(
      tfpp_test::written(Variable("v").type(types::of<std::vector<Service>>())) ==
      R"x({"variable":{"v":{"type":"list(object({ name = string, port = optional(number, 80), )x"
      R"x(tier = string, default = optional(bool) }))"}}})x");
  BOOST_TEST(tfpp_test::written(Variable("v").type(types::of<decltype(Site::ports)>())) ==
             R"x({"variable":{"v":{"type":"map(set(number))"}}})x");
}

struct Zoned {
  std::vector<std::string> zones{"a", "b"};
  std::optional<Value> extra{};
};

// This initializer must not disturb the counting of the members.
BOOST_AUTO_TEST_CASE(a_default_may_be_a_list_of_strings) {
  BOOST_TEST(json_of(Zoned{}) == R"({"zones":["a","b"]})");
  BOOST_TEST(variables_of<Zoned>().at(0).get("default").json() == R"(["a","b"])");
}

struct Alarm {
  int for_{};
  int limit{};
};

BOOST_AUTO_TEST_CASE(an_attribute_named_for_does_not_come_first) {
  BOOST_TEST(Variable("v").type(types::of<Alarm>()).get("type").json() ==
             R"x("object({ limit = number, for = number })")x");
}

BOOST_AUTO_TEST_CASE(one_struct_gives_variables_and_their_values) {
  BOOST_TEST(tfpp_test::written(variables_of<Service>()) ==
             R"({"variable":{"name":{"type":"string"},"port":{"type":"number","default":80},)"
             R"("tier":{"type":"string"},"default":{"type":"bool","default":null}}})");
  BOOST_TEST(to_json(VariableValues::from(Service{.name = "${a}"}), {.layout = Layout::compact}) ==
             R"({"name":"${a}","port":80,"tier":"web"})");
  BOOST_TEST(rejects([] { return VariableValues::from(1); }, {"expected an object"}));
}

BOOST_AUTO_TEST_CASE(reading_reverses_writing) {
  const Site site{{{"a", 1, Tier::database, false}, {.name = "b"}}, {{"tcp", {22, 80}}}};
  BOOST_TEST((JsonValue(site).as<Site>() == site));
  BOOST_TEST(JsonValue(Derived{{"a"}}).as<Derived>().name == "a");
  const JsonValue sparse({{"name", "a"}, {"port", nullptr}, {"tier", "web"}, {"extra", 1}});
  BOOST_TEST((sparse.as<Service>() == Service{.name = "a"}));
}

BOOST_AUTO_TEST_CASE(an_error_names_the_member) {
  const auto read = [](const Object& service) {
    return tfpp_test::rejection([&] {
      return JsonValue({{"services", List{Service{.name = "a"}, service}}, {"ports", Object()}})
          .as<Site>();
    });
  };
  using tfpp_test::says;
  BOOST_TEST(
      says(read({{"name", "b"}, {"tier", "web"}, {"port", "x"}}), {"services[1].port", "number"}));
  BOOST_TEST(says(read({{"tier", "web"}}), {"services[1]", "\"name\" is missing"}));
  BOOST_TEST(
      says(read({{"name", "b"}, {"tier", "cache"}}), {"services[1].tier", "web", "database"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace structs_tests
