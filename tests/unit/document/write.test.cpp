// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace write_tests {

using namespace tfpp;
using namespace tfpp_test;

Document sample() {
  Document document;
  document.comment("Generated.\nDo not edit.");
  document.add(Locals({{"z", 1}, {"a", List{}}}),
               Resource("t", "b")
                   .set("tags", {{"z", List{1, {{"k", nullptr}}}}, {"a", Object()}})
                   .block("disk", {{"size", 2}})
                   .count(2)
                   .lifecycle(Lifecycle().comment("why").prevent_destroy(true))
                   .block("disk", {{"size", 1}}),
               Resource("t", "a"), Output("o").value(var("x")));
  return document;
}

BOOST_AUTO_TEST_SUITE(write_json)

BOOST_AUTO_TEST_CASE(puts_one_property_or_element_on_a_line) {
  BOOST_TEST(to_json(sample()) == R"({
  "//": [
    "Generated.",
    "Do not edit."
  ],
  "locals": {
    "z": 1,
    "a": []
  },
  "resource": {
    "t": {
      "b": {
        "tags": {
          "z": [
            1,
            {
              "k": null
            }
          ],
          "a": {}
        },
        "disk": [
          {
            "size": 2
          },
          {
            "size": 1
          }
        ],
        "count": 2,
        "lifecycle": {
          "//": "why",
          "prevent_destroy": true
        }
      },
      "a": {}
    }
  },
  "output": {
    "o": {
      "value": "${var.x}"
    }
  }
}
)");
}

BOOST_AUTO_TEST_CASE(compact_has_no_whitespace) {
  BOOST_TEST(
      to_json(sample(), {.layout = Layout::compact}) ==
      R"({"//":["Generated.","Do not edit."],"locals":{"z":1,"a":[]},"resource":{"t":{"b":{)"
      R"("tags":{"z":[1,{"k":null}],"a":{}},"disk":[{"size":2},{"size":1}],"count":2,)"
      R"("lifecycle":{"//":"why","prevent_destroy":true}},"a":{}}},"output":{"o":{"value":"${var.x}"}}})");
}

BOOST_AUTO_TEST_CASE(sorted_orders_names_at_every_level) {
  BOOST_TEST(
      to_json(sample(), {.layout = Layout::compact, .order = Order::sorted}) ==
      R"({"//":["Generated.","Do not edit."],"locals":{"a":[],"z":1},"output":{"o":{"value":"${var.x}"}},)"
      R"("resource":{"t":{"a":{},"b":{"count":2,"disk":[{"size":2},{"size":1}],)"
      R"("lifecycle":{"//":"why","prevent_destroy":true},"tags":{"a":{},"z":[1,{"k":null}]}}}}})");
}

BOOST_AUTO_TEST_CASE(canonical_has_meta_arguments_first_and_blocks_last) {
  BOOST_TEST(
      to_json(sample(), {.layout = Layout::compact, .order = Order::canonical}) ==
      R"({"//":["Generated.","Do not edit."],"locals":{"z":1,"a":[]},"resource":{"t":{"b":{)"
      R"("count":2,"tags":{"z":[1,{"k":null}],"a":{}},"disk":[{"size":2},{"size":1}],)"
      R"("lifecycle":{"//":"why","prevent_destroy":true}},"a":{}}},"output":{"o":{"value":"${var.x}"}}})");
}

BOOST_AUTO_TEST_CASE(all_layouts_and_orders_are_equivalent) {
  const auto expected = boost::json::parse(to_json(sample()));
  for (const Layout layout : {Layout::pretty, Layout::compact}) {
    for (const Order order : {Order::insertion, Order::sorted, Order::canonical})
      BOOST_TEST(
          (boost::json::parse(to_json(sample(), {.layout = layout, .order = order})) == expected));
  }
}

BOOST_AUTO_TEST_CASE(output_is_deterministic) {
  BOOST_TEST(to_json(sample()) == to_json(sample()));
  const Document document = sample();
  BOOST_TEST(to_json(document) == to_json(document));
  // Source locations do not affect the output.
  Document elsewhere;
  elsewhere.comment("Generated.\nDo not edit.");
  elsewhere.add(Locals({{"z", 1}, {"a", List{}}}));
  Document here;
  here.comment("Generated.\nDo not edit.").add(Locals().set("z", 1).set("a", std::vector<int>{}));
  BOOST_TEST(to_json(here) == to_json(elsewhere));
}

/// Returns the JSON for these blocks, which must be complete.
template <class... Blocks>
std::string complete(const Blocks&... blocks) {
  Document document;
  document.add(blocks...);
  return to_json(document, {.layout = Layout::compact});
}

BOOST_AUTO_TEST_CASE(rejects_blocks_that_lack_an_argument) {
  const auto check_rejected = [](const auto& block,
                                 std::initializer_list<std::string_view> message) {
    BOOST_TEST(rejects([&] { return complete(block); }, message));
    StreamWriter stream([](const char*, std::size_t) {});
    BOOST_TEST(rejects(
        [&]() -> auto& {
          stream.add(block).finish();  // repeatable blocks are written only by finish
          return stream;
        },
        message));
    BOOST_CHECK_NO_THROW(static_cast<void>(written(block)));  // in an override file
  };
  const Resource resource("t", "a");
  const auto with = [&](const auto& block) { return Resource(resource).block(block); };
  check_rejected(Output("x"), {"output \"x\"", this_file(), "argument \"value\"", "override_file"});
  check_rejected(Output("x").sensitive(), {"value"});
  check_rejected(Module("m").set("x", 1), {"module \"m\"", "source"});
  check_rejected(Import("t.a"), {"import", "\"id\" or \"identity\""});
  check_rejected(Block("moved", {}, Body{{"from", "t.a"}}), {"moved", "\"to\""});
  check_rejected(Block("removed", {}), {"removed", "\"from\""});
  check_rejected(with(Connection().type("ssh")), {"connection", "in resource \"t\" \"a\"", "host"});
  check_rejected(with(Provisioner("local-exec")), {"provisioner \"local-exec\"", "command"});
  check_rejected(with(Provisioner("remote-exec")), {"\"inline\" or \"script\" or \"scripts\""});
  check_rejected(with(Provisioner("file").set("content", "x")), {"destination"});
  check_rejected(with(Provisioner("file").set("destination", "x")), {"\"source\" or \"content\""});
  check_rejected(with(Provisioner("local-exec").set("command", "x").connection(Connection())),
                 {"connection", "in provisioner \"local-exec\"", "host"});
  check_rejected(with(Lifecycle().block("precondition", {{"condition", true}})),
                 {"precondition", "error_message"});
  check_rejected(Variable("v").block("validation", {{"error_message", "x"}}),
                 {"validation", "condition"});
  check_rejected(with(Dynamic("d").content({})), {"dynamic \"d\"", "for_each"});
  check_rejected(
      Resource("t", "a").block("b", [](Body& b) { b.dynamic(Dynamic("d").for_each(1)); }),
      {"dynamic \"d\"", "block \"content\""});
  check_rejected(Check("c"), {"check \"c\"", "block \"assert\""});
  check_rejected(Check("c").data(Data("t", "a")), {"assert"});
  check_rejected(Check("c").block("assert", {}), {"condition"});
}

BOOST_AUTO_TEST_CASE(accepts_every_way_of_providing_required_items) {
  BOOST_CHECK_NO_THROW(
      complete(Output("x").value(nullptr), Module("m").source("./m"),
               Import("t.a").set("identity", Object{{"k", 1}}),
               Resource("t", "a")
                   .connection(Connection().host("h"))
                   .provisioner(Provisioner("remote-exec").set("script", "x"))
                   .provisioner(Provisioner("file").set("content", "x").set("destination", "y"))
                   .provisioner(Provisioner("acme").set("x", 1))
                   // Terraform merges the provisioner's connection into the resource's.
                   .provisioner(Provisioner("local-exec")
                                    .set("command", "x")
                                    .connection(Connection().set("user", "u"))),
               Check("c").assert_(true, "x"), Locals(), Terraform(), Provider("p"), Variable("v")));
  // A block may be completed by a later edit.
  Document document;
  document.add(Output("x"));
  BOOST_CHECK_THROW(static_cast<void>(to_json(document)), Error);
  document.edit<Output>("output.x", [](Output& o) { o.value(1); });
  BOOST_CHECK_NO_THROW(static_cast<void>(to_json(document)));
  // Loaded blocks are written as they are, because loading reports their errors.
  Document override_file =
      *load(R"({"output":{"x":{"sensitive":true}}})", {.name = "override.tf.json"});
  override_file.edit<Output>("output.x", [](Output& o) { o.description("d"); });
  BOOST_TEST(to_json(override_file, {.layout = Layout::as_loaded}) ==
             R"({"output":{"x":{"sensitive":true,"description":"d"}}})");
}

BOOST_AUTO_TEST_CASE(escapes_what_json_requires_and_no_more) {
  BOOST_TEST(written(Output("o").value("\"\\\b\f\n\r\t\x01\x1f/<>&'é😀\u2028\x7f")) ==
             "{\"output\":{\"o\":{\"value\":\"\\\"\\\\\\b\\f\\n\\r\\t\\u0001\\u001f/"
             "<>&'é😀\u2028\x7f\"}}}");
  BOOST_TEST(written(Output("o").value({{"\"\n", 1}})) ==
             R"({"output":{"o":{"value":{"\"\n":1}}}})");
}

BOOST_AUTO_TEST_CASE(escapes_markers_in_text_and_keys_of_templates) {
  BOOST_TEST(written(Output("o").value({{"${k}", "a ${b} %{c} $${d} $ % $$ {"}})) ==
             R"({"output":{"o":{"value":{"$${k}":"a $${b} %%{c} $$${d} $ % $$ {"}}}})");
  BOOST_TEST(written(Output("o").value(
                 {{var("k"), List{as_is(tmpl("${}", var("x"))), expr("\"${y}\"")}}})) ==
             R"({"output":{"o":{"value":{"${var.k}":["${\"$\"}${var.x}","${y}"]}}}})");
}

BOOST_AUTO_TEST_CASE(writes_chunks_to_streams_and_callbacks) {
  Document document = sample();
  for (int i = 0; i < 5'000; ++i)
    document.add(Output("o" + std::to_string(i)).value(std::string(60, 'x')));
  const std::string expected = to_json(document);
  std::ostringstream stream;
  write(stream, document);
  BOOST_TEST((stream.str() == expected));
  std::string text;
  std::size_t pieces = 0;
  write_chunks(document, [&](const char* data, std::size_t size) {
    text.append(data, size);
    ++pieces;
    BOOST_TEST(size <= std::size_t{1} << 20);
  });
  BOOST_TEST((text == expected));
  BOOST_TEST(pieces > 1U);
}

BOOST_AUTO_TEST_CASE(propagates_exceptions_from_the_callback) {
  const Document document = sample();
  BOOST_CHECK_THROW(
      write_chunks(document, [](const char*, std::size_t) { throw std::runtime_error("full"); }),
      std::runtime_error);
}

BOOST_AUTO_TEST_CASE(accepts_strings_of_a_hundred_megabytes) {
  constexpr std::size_t size = 100'000'000;
  std::string text(size, 'x');
  for (std::size_t i = 0; i + 2 < size; i += 1'000'003) text.replace(i, 2, "${");
  text[size - 1] = '\n';
  Document document;
  document.add(Output("o").value(text));
  const std::string json = to_json(document, {.layout = Layout::compact});
  const std::size_t markers = (size - 3) / 1'000'003 + 1;
  const std::string_view before = R"({"output":{"o":{"value":")";
  BOOST_TEST(json.size() == before.size() + size + markers + 1 + 4);
  BOOST_TEST(json.starts_with(std::string(before) + "$${xxx"));
  BOOST_TEST(json.ends_with("xxx\\n\"}}}"));
  BOOST_TEST(json.substr(before.size() + 1'000'003, 6) == "x$${xx");
}

BOOST_AUTO_TEST_SUITE(targets)

BOOST_AUTO_TEST_CASE(the_target_resolves_version_dependent_readings) {
  TestFile document;
  document.add(
      Block("mock_provider", {"p"},
            Body().block("mock_resource", {"t"}, {{"defaults", {{"a", "${x}"}}}})),
      Block("override_data", {}, Body().set("target", "data.t.a").set("values", {{"${k}", 1}})));
  BOOST_TEST(rejects([&] { return to_json(document); },
                     {"mock_resource \"t\"", this_file(), "defaults", "${x}", "target"}));
  const auto text = [&](const Target& target) {
    return to_json(document, {.layout = Layout::compact, .target = target});
  };
  BOOST_TEST(text({Product::terraform, {1, 14}}) ==
             R"({"mock_provider":{"p":{"mock_resource":{"t":{"defaults":{"a":"${x}"}}}}},)"
             R"("override_data":{"target":"data.t.a","values":{"${k}":1}}})");
  BOOST_TEST(text({Product::opentofu, {1, 12}}) == text({Product::terraform, {1, 14}}));
  BOOST_TEST(text({}) ==
             R"({"mock_provider":{"p":{"mock_resource":{"t":{"defaults":{"a":"$${x}"}}}}},)"
             R"("override_data":{"target":"data.t.a","values":{"$${k}":1}}})");
}

BOOST_AUTO_TEST_CASE(the_target_does_not_affect_other_readings) {
  Document document;
  document.add(
      Module("m").source("./m").version("1.0"), Terraform().backend("local", {{"path", "a$b%c"}}),
      Resource("t", "a").lifecycle(Lifecycle().prevent_destroy(true)), Output("o").value("${x}"));
  const std::string text = to_json(document);
  for (const Target& target :
       {Target{Product::terraform, {1, 11}}, Target{Product::terraform, {1, 15}},
        Target{Product::opentofu, {1, 12}}})
    BOOST_TEST(to_json(document, {.target = target}) == text);
}

BOOST_AUTO_TEST_CASE(raw_strings_need_no_target) {
  Document document;
  document.add(Module("m").source(raw("${var.x}")));
  BOOST_TEST(says(to_json(document), {"\"${var.x}\""}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace write_tests
