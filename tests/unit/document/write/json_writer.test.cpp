// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

namespace write_json_writer_tests {

using namespace tfpp;
using namespace tfpp_test;
using detail::JsonValueWriter;
using detail::StringOutput;

BOOST_AUTO_TEST_SUITE(json_writer)

BOOST_AUTO_TEST_CASE(indents_by_two_spaces_per_level) {
  const auto framed = [](Layout layout) {
    StringOutput out(0);
    JsonValueWriter writer(out, {.layout = layout});
    writer.open('{');
    writer.next(true);
    writer.open('[');
    writer.next(true);
    writer.open('{');
    writer.close('}', false);
    writer.next(false);
    writer.open('[');
    writer.close(']', false);
    writer.close(']', true);
    writer.close('}', true);
    writer.finish();
    return out.take();
  };
  BOOST_TEST(framed(Layout::pretty) == "{\n  [\n    {},\n    []\n  ]\n}\n");
  BOOST_TEST(framed(Layout::compact) == "{[{},[]]}");
}

// Deep indentation exceeds the single wide store that most lines need.
BOOST_AUTO_TEST_CASE(indents_deep_values) {
  Value deep = 1;
  for (int i = 0; i < 900; ++i) deep = i % 2 == 0 ? Value(List<1>{deep}) : Value{{"k", deep}};
  Document document;
  document.add(Output("o").value(deep));
  const std::string text = to_json(document);
  const std::string longest = std::string(2 * 903, ' ') + "1\n";
  BOOST_TEST(text.find('\n' + longest) != std::string::npos);
  std::string packed = text;
  std::erase_if(packed, [](char c) { return c == ' ' || c == '\n'; });
  BOOST_TEST((packed == to_json(document, {.layout = Layout::compact})));
}

// The padding makes the value too large for the fast path, so the general writer writes the same
// pieces.
BOOST_AUTO_TEST_CASE(the_fast_path_and_the_general_path_agree) {
  const std::string padding(2 * detail::PlainJsonWriter::largest, 'x');
  const Value values[] = {nullptr,
                          true,
                          -1,
                          0.5,
                          "",
                          "a\"\\\n${b}%{c}é",
                          var("a"),
                          tmpl("\"{}", var("a")),
                          List<>(),
                          Object(),
                          List{1, List<>(), "a"},
                          Value{{"${k}", {{"\"", List{var("a")}}}}}};
  for (const Layout layout : {Layout::pretty, Layout::compact}) {
    for (const Value& value : values) {
      const auto text_with = [&](std::string_view pad) {
        return to_json(Document().add(Resource("t", "n")
                                          .set("a", {{"pad", pad}, {"v", value}})
                                          .block("b", {{"v", value}})),
                       {.layout = layout});
      };
      std::string general = text_with(padding);
      BOOST_TEST(general.erase(general.find(padding), padding.size()) == text_with(""));
    }
  }
}

// The fast path examines sixteen bytes at a time, and a marker or a code point may span two chunks.
BOOST_AUTO_TEST_CASE(escapes_special_characters_at_every_offset) {
  const std::pair<std::string, std::string> spellings[] = {
      {"\"", R"(\")"}, {"\\", R"(\\)"},        {"\n", R"(\n)"}, {"\x01", R"(\u0001)"},
      {"${", "$${"},   {"%{", "%%{"},          {"{", "{"},      {"é", "é"},
      {"😀", "😀"},    {"\u06DD", R"(\u06dd)"}};
  for (std::size_t offset = 0; offset < 34; ++offset) {
    // The quote makes every string need escaping.
    const std::string start = '"' + std::string(offset, 'a');
    for (const auto& [first, first_json] : spellings) {
      for (const auto& [second, second_json] : spellings) {
        const std::string json = to_json(Document().add(Output("o").value(start + first + second)),
                                         {.layout = Layout::compact});
        BOOST_TEST(json ==
                   R"({"output":{"o":{"value":"\)" + start + first_json + second_json + "\"}}}");
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(writes_values_of_every_size_around_its_limits) {
  for (std::size_t size = 0; size < 70; ++size) {
    const std::string key(size, 'k');
    for (const std::string& text :
         {std::string(size, 'x'), std::string(size, '"'), std::string(size, '\x01')}) {
      const std::string json = written(Output("o").value({{key, text}}));
      BOOST_TEST(boost::json::parse(json).at("output").at("o").at("value").at(key).as_string() ==
                 text);
    }
  }
  for (const std::size_t size : {4095U, 4096U, 4097U, 65535U, 65536U, 65537U, 200000U}) {
    std::string text(size, 'x');
    text[size / 2] = '\n';
    text[size - 1] = '"';
    const std::string json = written(Output("o").value({{text, text}}));
    const auto value = boost::json::parse(json).at("output").at("o").at("value");
    BOOST_TEST((value.at(text).as_string() == text));
  }
}

BOOST_AUTO_TEST_CASE(splits_only_bodies_that_need_it) {
  const auto s = [](int n) { return Body().set("n", n); };
  const Dynamic generated = Dynamic("s").for_each(List{1}).content({});
  // Different block types do not force a split.
  BOOST_TEST(written(Resource("t", "a")
                         .block("s", s(1))
                         .dynamic(generated)
                         .dynamic(Dynamic("u").for_each(List{1}).content({}))
                         .block("v", s(2))) ==
             R"({"resource":{"t":{"a":{"s":{"n":1},"dynamic":{"s":{"for_each":[1],"content":{}},)"
             R"("u":{"for_each":[1],"content":{}}},"v":{"n":2}}}}})");
  // A split body inside an array of blocks is an element of it.
  const Body split = Body().dynamic(generated).block("s", s(1)).dynamic(generated);
  BOOST_TEST(
      written(Resource("t", "a").block("b", s(0)).block("b", split)) ==
      R"({"resource":{"t":{"a":{"b":[{"n":0},[{"dynamic":{"s":{"for_each":[1],"content":{}}},"s":{"n":1}},)"
      R"({"dynamic":{"s":{"for_each":[1],"content":{}}}}]]}}}})");
  // The arguments and comments of a split body are written only once.
  const std::string text = written(Resource("t", "a")
                                       .comment("c")
                                       .set("x", 1)
                                       .block("s", s(1))
                                       .dynamic(generated)
                                       .block("s", s(2))
                                       .set("y", 2));
  BOOST_TEST(
      text ==
      R"({"resource":{"t":{"a":[[{"//":"c","x":1,"s":{"n":1},"dynamic":{"s":{"for_each":[1],"content":{}}}},{"s":{"n":2},"y":2}]]}}})");
}

BOOST_AUTO_TEST_CASE(names_block_line_and_argument_when_it_cannot_write) {
  Document document;
  document.add(Terraform().backend("s3", Body().block("assume_role", {{"role_arn", "${x}"}})));
  BOOST_TEST(rejects([&] { return to_json(document); },
                     {"assume_role", this_file(), "role_arn", "`${x}`", "WriteOptions::target"}));
}

BOOST_AUTO_TEST_CASE(writes_many_interleaved_static_and_generated_blocks) {
  for (const bool has_one_type : {true, false}) {
    constexpr int count = 60;
    Resource resource("a_b", "c");
    for (int i = 0; i < count; ++i) {
      const std::string type = "d" + std::to_string(has_one_type ? 0 : i);
      resource.block(type, Body()).dynamic(Dynamic(type).for_each(var("v")).content(Body()));
    }
    const Document document = Document().add(resource);
    for (const Order order : {Order::insertion, Order::sorted})
      BOOST_TEST(to_json(document, {.order = order}).size() > 50U * static_cast<unsigned>(count));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace write_json_writer_tests
