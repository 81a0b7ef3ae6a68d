// SPDX-License-Identifier: BSL-1.0
// Compares the functions on collections, types and marks with Terraform.
#include "support/call_judge.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace terraform_collections_tests {

using namespace tfpp_test;
using Text = std::string;
using Maker = Text (*)(Random&);

Text one_of(Random& random, const std::vector<std::string_view>& texts) {
  return Text(random.pick(texts));
}

Text marked(Random& random, const Text& value) {
  return random.between(0, 24) == 0 ? "sensitive(" + value + ")" : value;
}

Text word(Random& random) {
  if (random.between(0, 19) == 0) return one_of(random, {"var.text", "tostring(null)"});
  return one_of(random, {R"("a")", R"("a")", R"("b")", R"("c")", R"("")", R"("a b")", R"("B")",
                         R"("1")", R"("true")", R"("\u00e9")", R"("a\n")", R"("a\"")"});
}

Text number(Random& random) {
  return one_of(random, {"0", "1", "1", "2", "9", "10", "-1", "1.5", "123456789012", "0.00002",
                         "12345.678912345", "99999999999", "1e15"});
}

Text truth(Random& random) {
  return one_of(random, {"true", "true", "true", "false", "false", "var.flag", "tobool(null)"});
}

Text scalar(Random& random) { return random.between(0, 2) == 0 ? number(random) : word(random); }
Text record(Random& random) {
  const Text id = marked(random, word(random));
  return "{ id = " + id + ", port = " + number(random) + " }";
}
Text couple(Random& random) {
  const Text first = number(random);
  return "[" + first + ", " + truth(random) + "]";
}

Text tuple_of(Random& random, Maker element, int size) {
  Text all;
  for (int i = 0; i < size; ++i) all.append(i == 0 ? "" : ", ") += marked(random, element(random));
  return "[" + all + "]";
}

Text sequence_of(Random& random, Maker element) {
  const Text all = tuple_of(random, element, random.between(0, 4));
  return one_of(random, {"", "", "", "tolist", "tolist", "toset"}) + "(" + all + ")";
}

Text words(Random& random) { return sequence_of(random, word); }
Text word_tuple(Random& random) { return tuple_of(random, word, random.between(0, 3)); }

Maker any_maker(Random& random) {
  static constexpr Maker all[] = {word, word, number, scalar, truth, record, couple};
  return random.pick(all);
}

Text sequence(Random& random) { return sequence_of(random, any_maker(random)); }

Text mapping_of(Random& random, Maker element) {
  Text all;
  for (const std::string_view key : {"c", "a", "b"})
    if (random.flip())
      all.append(key).append(" = ").append(marked(random, element(random))) += ", ";
  return one_of(random, {"", "tomap"}) + "({ " + all + "})";
}

Text mapping(Random& random) { return mapping_of(random, any_maker(random)); }
Text anything(Random& random) {
  static constexpr Maker all[] = {scalar, truth, sequence, mapping};
  return random.pick(all)(random);
}
Text place(Random& random) {
  return one_of(random, {"0", "0", "0", "1", "1", "1", "2", "2", "3", "5", "-1", "0.5", "1e30"});
}
Text nested(Random& random) { return random.flip() ? sequence(random) : anything(random); }

/// Makes calls with one argument from each maker.
CallMaker calls(Text function, std::vector<Maker> makers) {
  return {std::move(function), [all = std::move(makers)](Random& random) {
            std::vector<Text> arguments;
            arguments.reserve(all.size());
            for (const Maker maker : all) arguments.push_back(maker(random));
            return disturbed(random, std::move(arguments));
          }};
}

/// Makes calls with sequences that mostly have elements of one kind.
CallMaker alike(Text function, int least, int most) {
  return {std::move(function), [=](Random& random) {
            const Maker element = any_maker(random);
            std::vector<Text> arguments;
            for (int i = random.between(least, most); i > 0; --i)
              arguments.push_back(random.between(0, 7) == 0 ? sequence(random)
                                                            : sequence_of(random, element));
            return disturbed(random, std::move(arguments));
          }};
}

CallMaker search(Text function) {
  return {std::move(function), [](Random& random) {
            // Terraform compares attributes in random order, and stops at an unknown one.
            Maker element = any_maker(random);
            if (element == record) element = [](Random& r) { return "{ a = " + word(r) + " }"; };
            const Text wanted = element(random);
            if (random.flip()) return disturbed(random, {sequence_of(random, element), wanted});
            return disturbed(random, {"[" + element(random) + ", " + wanted + "]", wanted});
          }};
}

CallMaker with_less_known(CallMaker maker, std::size_t percent) {
  maker.less_known_percent = percent;
  return maker;
}

BOOST_AUTO_TEST_SUITE(terraform_collections, *needs_terraform())

BOOST_AUTO_TEST_CASE(agrees_on_lists_sets_and_maps, *random_test()) {
  const Maker truths = [](Random& random) { return sequence_of(random, truth); };
  const Maker three = [](Random& random) { return tuple_of(random, scalar, 3); };
  const Maker key = [](Random& random) { return one_of(random, {R"("a")", R"("b")", "1"}); };
  const Maker few = [](Random& random) {
    const Text all = tuple_of(random, any_maker(random), random.between(0, 2));
    return one_of(random, {"", "tolist", "toset"}) + "(" + all + ")";
  };
  const Maker or_null = [](Random& random) { return random.flip() ? mapping(random) : "null"; };
  test_random_calls({
      calls("alltrue", {truths}),
      calls("anytrue", {truths}),
      calls("chunklist", {sequence, place}),
      // A number stays unknown if an argument of unknown type might turn it into a string.
      with_less_known(calls("coalesce", {scalar, scalar,
                                         [](Random& random) {
                                           return random.between(0, 5) == 0 ? anything(random)
                                                                            : word(random);
                                         }}),
                      1),
      alike("coalescelist", 1, 3),
      calls("compact", {words}),
      alike("concat", 1, 3),
      search("contains"),
      alike("distinct", 1, 1),
      calls("element", {sequence, place}),
      calls("flatten",
            {[](Random& random) { return tuple_of(random, nested, random.between(0, 3)); }}),
      search("index"),
      calls("keys", {mapping}),
      calls("length", {anything}),
      calls("lookup", {mapping, key, scalar}),
      // For an unknown element of searchset, Terraform plans an empty list that does not hold.
      with_less_known(calls("matchkeys", {three, three, words}), 10),
      calls("merge", {or_null, mapping, or_null}),
      calls("one", {few}),
      alike("reverse", 1, 1),
      alike("setintersection", 1, 3),
      alike("setproduct", 2, 3),
      alike("setsubtract", 2, 2),
      alike("setunion", 1, 3),
      calls("slice",
            {sequence, [](Random& random) { return random.flip() ? place(random) : "0"; }, place}),
      calls("sort", {words}),
      calls("transpose", {[](Random& random) { return mapping_of(random, word_tuple); }}),
      calls("values", {mapping}),
      calls("zipmap", {three,
                       [](Random& random) {
                         if (random.between(0, 3) == 0) return sequence(random);
                         const Text all = tuple_of(random, any_maker(random), 3);
                         return random.flip() ? all : "tolist(" + all + ")";
                       }}),
  });
}

BOOST_AUTO_TEST_CASE(agrees_on_conversions_and_marks, *random_test()) {
  const Maker fallible = [](Random& random) {
    const Text from = anything(random);
    return "(" + from + ")" + one_of(random, {"", ".a", "[0]", "[*].id"});
  };
  const Maker flag = [](Random& random) { return random.flip() ? truth(random) : word(random); };
  std::vector<CallMaker> makers = {calls("tobool", {flag}),
                                   calls("tolist", {sequence}),
                                   calls("tomap", {mapping}),
                                   calls("tonumber", {scalar}),
                                   calls("toset", {sequence}),
                                   calls("tostring", {scalar}),
                                   calls("sensitive", {anything}),
                                   calls("nonsensitive", {anything}),
                                   calls("issensitive", {anything}),
                                   calls("ephemeralasnull", {anything}),
                                   calls("try", {fallible, fallible}),
                                   calls("can", {fallible})};
  const tfpp::grammar::Target target = TerraformJudge::target();
  if (target.product == tfpp::grammar::Product::terraform &&
      target.version >= tfpp::grammar::Version{1, 15}) {
    makers.push_back(
        {"convert", [](Random& random) {
           const Text value =
               marked(random, random.between(0, 9) == 0 ? "var.pair" : anything(random));
           return value + ", " +
                  one_of(random,
                         {"any", "string", "number", "list(string)", "list(any)", "set(any)",
                          "map(any)", "map(string)", "set(object({ id = string }))",
                          "object({ a = optional(string), b = optional(any, 1) })"});
         }});
  }
  test_random_calls(makers);
}

BOOST_AUTO_TEST_CASE(agrees_on_what_is_known_about_unknown_values) {
  for (const JudgedCall& call : judge_calls({
           R"("${var.text}-x" != null)",
           R"("a${var.text}" == "")",
           R"("ab${var.text}" == "")",
           R"(length("ab-${var.text}") == 2)",
           R"("a${var.text}"[*])",
           R"(upper(var.any) == null)",
           R"(timeadd(var.text, "1h") == null)",
           R"(coalesce(var.text, "a") == null)",
           R"(var.texts[*] == null)",
           R"(var.flag ? tolist([1]) : tolist([2]))",
           R"((var.flag ? 1 : 2) == 3)",
           R"(length(toset([var.text, "a"])) == 0)",
           R"([for x in toset([var.text, null, "a"]) : x])",
           R"([for x in [] : x if sensitive(true)])",
           R"(true ? "a" : var.any)",
           R"(true ? { a = { id = var.any, port = 80 } } : {})",
           R"(tolist([{ a = var.any, b = 1 }, { a = "x", b = 2 }]))",
           R"({ a = var.any } == {})",
           R"(var.thing["a"])",
           R"(var.thing["b"])",
           R"(abs(sensitive(var.number)))",
       }))
    BOOST_TEST((call.agreement == Agreement::same), call.report);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_collections_tests
