// SPDX-License-Identifier: BSL-1.0
// Minimized regressions from the random round-trip test.
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace load_round_trip_cases_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Loads the text and returns it as compact JSON, or returns its diagnostics.
std::string rewritten(const std::string& text, Order order = Order::insertion,
                      std::optional<Target> target = {}) {
  const Loaded loaded = load(text, {.target = target});
  if (!loaded.diagnostics().empty()) return loaded.diagnostics().begin()->summary;
  return to_json(*loaded, {.layout = Layout::compact, .order = order});
}

BOOST_AUTO_TEST_SUITE(round_trip_cases)

Document document_of(const Resource& resource) {
  Document document;
  document.add(resource);
  return document;
}

Dynamic rules() { return Dynamic("rule").for_each(var("rules")).content({{"a", 1}}); }

BOOST_AUTO_TEST_CASE(comments_that_add_up_to_one_line_are_written_as_text) {
  for (const std::string_view comments :
       {R"("//":[],"//":"b")", R"("//":"b","//":[])", R"("//":["b"],"//":[],"//":[])"}) {
    const std::string members(comments);
    BOOST_TEST(rewritten("{" + members + R"(,"locals":{}})") == R"({"//":"b","locals":{}})");
    BOOST_TEST(rewritten(R"({"resource":{"t":{"n":{)" + members + "}}}}") ==
               R"({"resource":{"t":{"n":{"//":"b"}}}})");
  }
  BOOST_TEST(rewritten(R"({"//":[],"//":[],"locals":{}})") == R"({"//":[],"locals":{}})");
  BOOST_TEST(rewritten(R"({"//":[],"//":5,"locals":{}})") == R"({"//":[5],"locals":{}})");
}

BOOST_AUTO_TEST_CASE(a_label_of_a_providers_block_need_not_be_a_template) {
  const Document built = document_of(Resource("t", "n").block("rule", {"%{ if", "${"}, {{"a", 1}}));
  const std::string text = to_json(built, {.layout = Layout::compact});
  BOOST_TEST(text == R"({"resource":{"t":{"n":{"rule":{"%{ if":{"${":{"a":1}}}}}}})");
  BOOST_TEST(rewritten(text) == text);
  BOOST_TEST((*load(text) == built));
}

BOOST_AUTO_TEST_CASE(a_key_that_cannot_be_a_label_must_be_a_template) {
  const auto summary = [](const std::string& text) { return rewritten(text); };
  BOOST_TEST(summary(R"({"resource":{"t":{"n":{"tags":{"${":1}}}}})") == "Missing expression");
  BOOST_TEST(summary(R"({"locals":{"tags":{"${":{}}}})") == "Missing expression");
}

BOOST_AUTO_TEST_CASE(an_invalid_template_is_reported_each_time_it_occurs) {
  const Loaded loaded =
      load(R"({"locals":{"a":"${f(1)}","b":"${f(1 2)}","c":"${f(1)}","d":"${f(1 2)}"}})");
  BOOST_REQUIRE(loaded.diagnostics().size() == 2U);
  BOOST_TEST(loaded.diagnostics()[0].summary == "Missing argument separator");
  BOOST_TEST(loaded.diagnostics()[1].summary == "Missing argument separator");
}

BOOST_AUTO_TEST_CASE(labels_are_compared_as_written_in_json) {
  for (const std::string_view label : {"$${x}", "${x}", "%%{a", "\ufeff", "a\r", "$$${"}) {
    const Document built =
        document_of(Resource("t", "n").block("rule", {label}, {{"a", 1}}).block("rule", {"b"}, {}));
    const Loaded loaded = load(to_json(built));
    BOOST_TEST(loaded.diagnostics().empty(), label);
    BOOST_TEST((*loaded == built), label);
    BOOST_TEST((*loaded != document_of(Resource("t", "n").block("rule", {"x"}, {{"a", 1}}))),
               label);
  }
}

/// A provider's nested block is loaded as an argument, because only the schema distinguishes them.
BOOST_AUTO_TEST_CASE(static_and_dynamic_blocks_of_one_type_keep_their_order) {
  const Document built =
      document_of(Resource("t", "n").dynamic(rules()).block("rule", {{"a", 2}}).dynamic(rules()));
  const std::string text = to_json(built, {.layout = Layout::compact});
  const std::string generated =
      R"("dynamic":{"rule":{"for_each":"${var.rules}","content":{"a":1}}})";
  BOOST_TEST(text == R"({"resource":{"t":{"n":[[{)" + generated + R"(,"rule":{"a":2}},{)" +
                         generated + "}]]}}}");
  BOOST_TEST(rewritten(text) == text);
  BOOST_TEST((*load(text) == built));
}

BOOST_AUTO_TEST_CASE(the_order_option_never_reorders_static_and_dynamic_blocks) {
  const std::string generated = R"("dynamic":{"rule":{"content":{},"for_each":[]}})";
  const std::string after = R"({"resource":{"t":{"n":{"a":1,)" + generated + R"(,"rule":{}}}}})";
  const std::string before = R"({"resource":{"t":{"n":{"a":1,"rule":{},)" + generated + "}}}}";
  for (const Order order : {Order::insertion, Order::canonical, Order::sorted}) {
    BOOST_TEST(rewritten(after, order).find(R"("rule":{}}}})") != std::string::npos);
    BOOST_TEST(rewritten(before, order).find(R"("rule":{},)") != std::string::npos);
  }
  // The same in a nested block, which was loaded as an object.
  const std::string nested =
      R"({"resource":{"t":{"n":{"x":{"rule":{},"a":1,)" + generated + "}}}}}";
  BOOST_TEST(rewritten(nested, Order::sorted) == nested);
  // In several parts: all arguments come first, and the blocks of one type keep their order.
  const std::string parts = R"({"resource":{"t":{"n":[[{"rule":{},)" + generated +
                            R"(,"z":1},{"rule":{},"dynamic":{"a":{"content":{},"for_each":[]}},)" +
                            R"("b":1}]]}}})";
  const std::string sorted =
      R"({"resource":{"t":{"n":[[{"b":1,"z":1,"rule":{},"dynamic":{)"
      R"("a":{"content":{},"for_each":[]},"rule":{"content":{},"for_each":[]}}},)"
      R"({"rule":{}}]]}}})";
  BOOST_TEST(rewritten(parts, Order::sorted) == sorted);
  BOOST_TEST(rewritten(sorted) == sorted);
}

BOOST_AUTO_TEST_CASE(comments_of_a_split_body_stay_together) {
  const Document built = document_of(Resource("t", "n")
                                         .comment("one")
                                         .comment("two")
                                         .dynamic(rules())
                                         .block("rule", {})
                                         .dynamic(rules()));
  const std::string text = to_json(built, {.layout = Layout::compact, .order = Order::canonical});
  BOOST_TEST(text.find(R"([[{"//":["one","two"],)") != std::string::npos, text);
  BOOST_TEST(rewritten(text) == text);
}

BOOST_AUTO_TEST_CASE(only_opentofu_allows_a_provider_instance_key) {
  const std::string text = R"({"resource":{"t":{"n":{"provider":"aws.by_region[each.key]"}}}})";
  const std::string module =
      R"({"module":{"m":{"source":"./m","providers":{"aws":"aws.by_region[\"a\"]"}}}})";
  BOOST_TEST(rewritten(text) == text);
  BOOST_TEST(rewritten(module) == module);
  BOOST_TEST(rewritten(text, {}, Target{Product::opentofu, {1, 11}}) == text);
  BOOST_TEST(rewritten(text, {}, Target{Product::opentofu, {1, 10}}) ==
             "Invalid provider configuration reference");
  BOOST_TEST(rewritten(module, {}, Target{Product::opentofu, {1, 9}}) == module);
  BOOST_TEST(rewritten(text, {}, Target{Product::terraform, {1, 11}}) ==
             "Invalid provider configuration reference");
  BOOST_TEST(rewritten(R"({"resource":{"t":{"n":{"provider":"aws.a[0"}}}})") ==
             "Invalid provider configuration reference");
  BOOST_TEST(rewritten(R"({"module":{"m":{"source":"./m","providers":{"aws.a[0]":"aws"}}}})") ==
             "Invalid provider configuration reference");
}

BOOST_AUTO_TEST_CASE(an_expression_that_is_too_deep_for_the_parser_is_kept) {
  const std::string text =
      "{\"locals\":{\"a\":\"${" + std::string(300, '(') + "1" + std::string(300, ')') + "}\"}}";
  const Loaded loaded = load(text);
  BOOST_TEST(static_cast<bool>(loaded));
  BOOST_TEST(to_json(*loaded, {.layout = Layout::compact}) == text);
  BOOST_TEST_REQUIRE(loaded.diagnostics().size() == 1U);
  BOOST_TEST(loaded.diagnostics()[0].rule == "too-deep");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace load_round_trip_cases_tests
