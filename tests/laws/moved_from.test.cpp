// SPDX-License-Identifier: BSL-1.0
// Law R1 for objects that were moved from: each use of one returns, or throws `Error`.
#include "isolated.hpp"
#include <tfpp/all.hpp>

#include <boost/test/unit_test.hpp>

#include <functional>
#include <map>
#include <sstream>
#include <string>
#include <utility>

namespace law_of_returning_moved_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::Log;

// NOLINTBEGIN(bugprone-use-after-move,clang-analyzer-cplusplus.Move): that is what is tested.

/// Makes `call` with `x`, if the class of `x` has that call.
#define TFPP_TRY(...)                                            \
  if constexpr (requires { __VA_ARGS__; }) {                     \
    log(#__VA_ARGS__);                                           \
    tfpp_test::returns([&] { static_cast<void>(__VA_ARGS__); }); \
  }

template <class T>
void use_members(T& x, const Log& log) {
  std::ostringstream out;
  TFPP_TRY(T(std::as_const(x)))
  TFPP_TRY(out << x)
  TFPP_TRY(x.empty())
  TFPP_TRY(x.size())
  TFPP_TRY(x.ok())
  TFPP_TRY(x.kind())
  TFPP_TRY(x.text())
  TFPP_TRY(x.json())
  TFPP_TRY(x.path())
  TFPP_TRY(x.type())
  TFPP_TRY(x.address())
  TFPP_TRY(x.value())
  TFPP_TRY(x.diagnostics())
  TFPP_TRY(x.document())
  TFPP_TRY(x.files())
  TFPP_TRY(x.blocks())
  TFPP_TRY(x.providers())
  TFPP_TRY(x.attr("id"))
  TFPP_TRY(x.template as<std::map<std::string, int>>())
  TFPP_TRY(x.comment("text"))
  TFPP_TRY(x.set("name", 1))
}

template <class T>
void use_moved_from(T x, const Log& log) {
  const T taken = std::move(x);
  use_members(x, log);
  if constexpr (std::is_copy_assignable_v<T>) {
    x = taken;
    use_members(x, log);
  }
}

/// Moves from each object, and passes what is left to `use` as well as calling its members.
template <class Use, class... Objects>
void judge(const Use& use, const Objects&... makers) {
  const auto one = [&](const auto& make) {
    const auto outcome = tfpp_test::run_isolated([&](const Log& log) {
      log(typeid(make()).name());
      auto x = make();
      const auto taken = std::move(x);
      log("as an argument");
      tfpp_test::returns([&] { use(x); });
      use_moved_from(make(), log);
    });
    BOOST_TEST(outcome.failure.empty(), outcome.log << outcome.failure);
  };
  (one(makers), ...);
}

// NOLINTEND(bugprone-use-after-move,clang-analyzer-cplusplus.Move)

#define TFPP_NEW(...) [&] { return __VA_ARGS__; }

Document sample() {
  return Document().add(Variable("a").default_(1), Resource("terraform_data", "a"));
}

BOOST_AUTO_TEST_SUITE(law_of_returning)

BOOST_AUTO_TEST_CASE(a_moved_from_block_returns_or_throws) {
  const Expr target = resource("t", "a");
  judge([](auto& x) { static_cast<void>(to_json(Document().add(x))); }, TFPP_NEW(Action("t", "a")),
        TFPP_NEW(Block("resource", {"t", "a"})), TFPP_NEW(Check("a")), TFPP_NEW(Data("t", "a")),
        TFPP_NEW(Ephemeral("t", "a")), TFPP_NEW(Import(target)), TFPP_NEW(Language()),
        TFPP_NEW(Locals()), TFPP_NEW(Module("a")), TFPP_NEW(Moved(target, resource("t", "b"))),
        TFPP_NEW(Output("a")), TFPP_NEW(Provider("t")), TFPP_NEW(Removed(target)),
        TFPP_NEW(Resource("t", "a")), TFPP_NEW(Terraform()), TFPP_NEW(Variable("a")));
  judge([](auto& x) { static_cast<void>(to_json(TestFile().add(x))); }, TFPP_NEW(MockProvider("t")),
        TFPP_NEW(OverrideData(data("t", "a"))), TFPP_NEW(OverrideModule(module("a"))),
        TFPP_NEW(OverrideResource(target)), TFPP_NEW(Run("a")), TFPP_NEW(Test()),
        TFPP_NEW(Variables()));
  judge([](auto&) {}, TFPP_NEW(ActionTrigger()), TFPP_NEW(Body()), TFPP_NEW(Cloud()),
        TFPP_NEW(Connection()), TFPP_NEW(Dynamic("a")), TFPP_NEW(Encryption()),
        TFPP_NEW(EncryptionMethod("t", "a")), TFPP_NEW(EncryptionTarget()),
        TFPP_NEW(KeyProvider("t", "a")), TFPP_NEW(Lifecycle()), TFPP_NEW(ListResource("t", "a")),
        TFPP_NEW(MockData("t")), TFPP_NEW(MockEphemeral("t")), TFPP_NEW(MockResource("t")),
        TFPP_NEW(OverrideEphemeral(ephemeral("t", "a"))), TFPP_NEW(Provisioner("local-exec")),
        TFPP_NEW(ProviderReference("t")));
}

BOOST_AUTO_TEST_CASE(a_moved_from_value_returns_or_throws) {
  judge([](auto& x) { static_cast<void>(to_json(Document().add(Locals().set("a", x)))); },
        TFPP_NEW(var("a")), TFPP_NEW(Value(1)), TFPP_NEW(Literal(1)), TFPP_NEW(Object{{"a", 1}}),
        TFPP_NEW(List{1}), TFPP_NEW(JsonValue(1)),
        TFPP_NEW(sample().at("var.a").argument("default")));
  judge([](auto&) {}, TFPP_NEW(parse_type("list(string)").type()),
        TFPP_NEW(parse_type("list(string)")), TFPP_NEW(parse_expression("a + 1")),
        TFPP_NEW(Identifiers()), TFPP_NEW(sample().at("var.a")),
        TFPP_NEW(EvaluatedValue::string("a")), TFPP_NEW(EvaluatedType::string()));
}

BOOST_AUTO_TEST_CASE(a_moved_from_file_or_project_returns_or_throws) {
  const TemporaryDirectory folder;
  judge([](auto& x) { static_cast<void>(to_json(x)); }, sample, TFPP_NEW(BackendConfig{{"a", 1}}),
        TFPP_NEW(VariableValues{{"a", 1}}), TFPP_NEW(TestFile()), TFPP_NEW(MockFile()),
        TFPP_NEW(QueryFile()));
  judge([&](auto& x) { Project().add(x).save(folder.path() / "a"); },
        TFPP_NEW(Root("a").add(sample())), TFPP_NEW(LocalModule("m").add(sample())));
  judge([&](auto& x) { x.save(folder.path() / "b"); },
        TFPP_NEW(Project().add(Root("a").add(sample()))));
  judge([](auto&) {}, TFPP_NEW(TemporaryDirectory()));
}

BOOST_AUTO_TEST_CASE(a_moved_from_result_returns_or_throws) {
  const TemporaryDirectory folder;
  sample().save(folder.path() / "main.tf.json");
  VariableValues{{"a", 2}}.save(folder.path() / "a.tfvars.json");
  judge([](auto& x) { static_cast<void>(has_resource(x, "terraform_data.a")); },
        TFPP_NEW(load(to_json(sample()))), TFPP_NEW(load_directory(folder.path())));
  judge([](auto& x) { static_cast<void>(creates(x, "terraform_data.a")); },
        TFPP_NEW(plan_offline(sample())));
  judge([](auto& x) { static_cast<void>(check(sample(), {.schemas = &x})); }, TFPP_NEW(Schemas()));
  judge([](auto& x) { static_cast<void>(plan_offline(sample(), {.mocks = x})); },
        TFPP_NEW(Mocks().resource("terraform_data.a", {{"id", "x"}})));
  judge([](auto& x) { static_cast<void>(has_resource(sample(), "terraform_data.a", x)); },
        TFPP_NEW(with("input", 1)));
  judge(
      [](auto& x) {
        static_cast<void>(has_resource(sample(), "terraform_data.a", with("input", x)));
      },
      TFPP_NEW(Matcher(1)));
  judge([](auto& x) { static_cast<void>(all(sample(), x, with("input", 1))); },
        TFPP_NEW(resources()));
  judge([](auto&) {}, TFPP_NEW(load_value(folder.path() / "a.tfvars.json")),
        TFPP_NEW(check(sample())), TFPP_NEW(diff(sample(), Document())), TFPP_NEW(verify(sample())),
        TFPP_NEW(load_schemas(folder.path() / "main.tf.json")),
        TFPP_NEW(has_resource(sample(), "terraform_data.a")),
        TFPP_NEW(plan_offline(Project().add(Root("a").add(sample())))));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_returning_moved_tests
