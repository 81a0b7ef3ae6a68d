// SPDX-License-Identifier: BSL-1.0
// Every call that takes a range gives the same result for each kind of range, and reads it once.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <generator>
#include <map>
#include <ranges>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace laws_ranges_tests {

using namespace tfpp;
using tfpp_test::written;
using Texts = std::vector<std::string>;

/// A range that counts how often it is started.
template <class T>
struct Counted {
  const std::vector<T>* elements = nullptr;
  int* starts = nullptr;

  [[nodiscard]] auto begin() const {
    ++*starts;
    return elements->begin();
  }
  [[nodiscard]] auto end() const { return elements->end(); }
};

template <class T>
std::generator<T> generated(const std::vector<T>* elements) {
  for (T element : *elements) co_yield std::move(element);
}

/// Expects that `call` returns for each kind of range what it returns for a vector.
template <class T>
void expect_any_range(const char* name, const std::vector<T>& elements, const auto& call) {
  BOOST_TEST_CONTEXT(name) {
    const std::string expected = call(elements);
    BOOST_TEST(expected.contains("second"), expected);
    const auto copy = [](const T& element) { return element; };
    const auto any = [](const T& /*element*/) { return true; };
    BOOST_TEST(call(elements | std::views::filter(any) | std::views::transform(copy)) == expected);
    BOOST_TEST(call(std::vector<std::vector<T>>{{}, elements} | std::views::join) == expected);
    int starts = 0;
    BOOST_TEST(call(Counted<T>{&elements, &starts}) == expected);
    BOOST_TEST_REQUIRE(starts == 1);
    BOOST_TEST(call(generated(&elements)) == expected);
  }
}

Resource thing() { return {"t_a", "a"}; }

// Only a macro can make a generic lambda of an expression.
#define FOR_ANY_RANGE(elements, ...) \
  expect_any_range(#__VA_ARGS__, elements, [&](auto&& all) -> std::string { return __VA_ARGS__; })

BOOST_AUTO_TEST_SUITE(laws_ranges)

BOOST_AUTO_TEST_CASE(a_range_of_strings_is_a_list_or_labels) {
  const Texts names{"first", "second"};
  FOR_ANY_RANGE(names, written(thing().set("k", all)));
  FOR_ANY_RANGE(names, written(thing().set("k", List{"first"}).set("k", all)));
  FOR_ANY_RANGE(names, written(thing().set("k", {{"inner", all}})));
  FOR_ANY_RANGE(names, written(thing().for_each(all)));
  FOR_ANY_RANGE(names, written(thing().block("b", {{"k", all}})));
  FOR_ANY_RANGE(names, written(thing().block("b", all, {{"k", 1}})));
  FOR_ANY_RANGE(names, written(thing().block_in_list("b", {{"k", all}})));
  FOR_ANY_RANGE(names, written(thing().block("b", {{"j", 1}}).set_in("b.k", all)));
  FOR_ANY_RANGE(names, written(thing().set("k", {{"j", 1}}).merge("k", {{"inner", all}})));
  FOR_ANY_RANGE(names, written(thing().lifecycle(Lifecycle().ignore_changes(all))));
  FOR_ANY_RANGE(names, written(thing().dynamic(Dynamic("b").for_each(all).content({}))));
  FOR_ANY_RANGE(names, written(thing().set("k", comment_above("Why.", all))));
  FOR_ANY_RANGE(names, written(Block("resource", all)));
  FOR_ANY_RANGE(names, written(Variable("v").default_(all)));
  FOR_ANY_RANGE(names, written(Locals({{"k", all}})));
  FOR_ANY_RANGE(names, written(built_in::Data("d").input(all)));
  FOR_ANY_RANGE(names, to_native(List(all)));
  FOR_ANY_RANGE(names, to_native(Object().set("k", all)));
  FOR_ANY_RANGE(names, to_native(as_is(all)));
  FOR_ANY_RANGE(names, to_native(fn::concat(all, var("more"))));
  FOR_ANY_RANGE(names, to_native(var("v") == all));
  FOR_ANY_RANGE(names, to_native(for_list(all, [](const Expr& one) { return one; })));
  FOR_ANY_RANGE(names, to_json(VariableValues().set("k", all)));
  FOR_ANY_RANGE(names, to_json(VariableValues().set_in("k", all)));
  FOR_ANY_RANGE(names, to_json(VariableValues{{"k", {{"j", 1}}}}.set_in("k.inner", all)));
  const Document model = Document().add(Variable("v"), Output("o").value(var("v")));
  FOR_ANY_RANGE(names, to_json(render_template(model, {{"v", all}})));
}

BOOST_AUTO_TEST_CASE(a_range_of_blocks_is_added_in_order) {
  const std::vector blocks{Resource("t_a", "first"), Resource("t_a", "second")};
  FOR_ANY_RANGE(blocks, to_json(Document().add(all)));
  FOR_ANY_RANGE(blocks, to_json(Root("r").add(all).document()));
  FOR_ANY_RANGE(blocks, written(thing().depends_on(all)));
  const auto scoped = [](auto& all) {
    Document doc;
    Scope(doc, "s").add(all);
    return to_json(doc);
  };
  FOR_ANY_RANGE(blocks, scoped(all));
}

BOOST_AUTO_TEST_CASE(a_range_of_bodies_gives_a_nested_block_for_each) {
  const std::vector bodies{Body{{"k", "first"}}, Body{{"k", "second"}}};
  FOR_ANY_RANGE(bodies, written(thing().block("b", all)));
  FOR_ANY_RANGE(bodies, written(thing().block("b", {"label"}, all)));
  FOR_ANY_RANGE(bodies, written(thing().block_in_list("b", all)));
}

BOOST_AUTO_TEST_CASE(a_range_of_pairs_or_tuples_is_a_map) {
  const std::vector<std::tuple<std::string, int>> entries{{"first", 1}, {"second", 2}};
  FOR_ANY_RANGE(entries, written(thing().set("k", all)));
  FOR_ANY_RANGE(entries, written(thing().set_arguments(all)));
  FOR_ANY_RANGE(entries, written(thing().block("b", all)));
  FOR_ANY_RANGE(entries, written(thing().set("k", {{"j", 1}}).merge("k", all)));
  FOR_ANY_RANGE(entries, written(Import("t_a.a").identity(all)));
  FOR_ANY_RANGE(entries, to_native(Object(all)));
  FOR_ANY_RANGE(entries, to_json(VariableValues().set_arguments(all)));

  const Texts keys{"first", "second"};
  const std::map<std::string, int> map{{"first", 1}, {"second", 2}};
  BOOST_TEST(written(thing().for_each(std::views::zip(keys, std::views::iota(1)))) ==
             written(thing().for_each(map)));
  BOOST_TEST(to_native(Object(std::views::zip(std::views::iota(1), keys))) ==
             to_native(Object{{"1", "first"}, {"2", "second"}}));
}

BOOST_AUTO_TEST_CASE(a_range_of_files_is_checked_or_loaded) {
  const std::vector<std::pair<std::string, Document>> files{
      {"first.tf.json", Document().add(Variable("v"))},
      {"second.tf.json", Document().add(Output("o").value(var("v") + var("w")))}};
  FOR_ANY_RANGE(files, check(ModuleFiles(all))[0].range.file);

  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a.json", R"({"k": "first"})"}, {"b.json", R"({"k": "second"})"}});
  const std::vector paths{folder.path() / "a.json", folder.path() / "b.json"};
  FOR_ANY_RANGE(paths, to_native(load_layers(all).template as<Object>()));
}

BOOST_AUTO_TEST_SUITE_END()

#undef FOR_ANY_RANGE

}  // namespace laws_ranges_tests
