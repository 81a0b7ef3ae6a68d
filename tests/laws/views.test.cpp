// SPDX-License-Identifier: BSL-1.0
// The law of views. The judges are a copy of what a view showed, and the address sanitizer.
#include "laws/random_calls.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace law_of_views_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string shown(const BlockView& block) {
  std::string out = block.address() + "{";
  for (const auto& [name, value] : block.arguments()) out.append(name).append(value.json());
  for (const BlockView& nested : block.blocks()) out += shown(nested);
  return out + "}";
}

/// Returns a function that reads one random part of `block`, and holds nothing but that part.
std::function<std::string()> reader_of(const BlockView& block, Random& random) {
  const std::vector<BlockView> nested = random.flip() ? block.blocks() : block.static_blocks("b0");
  if (!nested.empty() && random.flip()) return reader_of(random.pick(nested), random);
  const std::vector<ArgumentView> arguments = block.arguments();
  if (arguments.empty() || random.flip())
    return [block] { return shown(block) + shown(block.copy<Body>()); };
  const ArgumentView& argument = random.pick(arguments);
  const ValueReader value = block.argument(argument.name);
  if ((!value.is_list() && !value.is_object()) || value.empty())
    return [argument] { return argument.value.json().append(argument.name); };
  if (value.is_list()) return [first = value.begin()] { return (*first).json(); };
  return [member = value.members().back()] { return member.value.json().append(member.name); };
}

Document buckets(int count, const std::string& prefix = "b") {
  Document doc;
  for (int i = 0; i < count; ++i) {
    const std::string name = "b" + std::to_string(i);
    doc.add(Resource("bucket", name).set("name", prefix).set("zone", var(prefix)));
  }
  return doc;
}

BOOST_AUTO_TEST_SUITE(law_of_views)

BOOST_AUTO_TEST_CASE(a_view_shows_what_it_showed_when_it_was_taken, *random_test()) {
  Random random(712);
  for (std::size_t round = 0; round < 15 * test_rounds(); ++round) {
    std::vector<std::pair<std::function<std::string()>, std::string>> views;
    {
      RandomCalls calls(random, [&](const BlockView& block) {
        if (random.flip()) return;
        const auto read = reader_of(block, random);
        views.emplace_back(read, read());
      });
      for (int step = 0; step < 30; ++step) calls.step();
    }
    for (const auto& [read, copy] : views) BOOST_TEST_REQUIRE(read() == copy);
  }
}

BOOST_AUTO_TEST_CASE(views_outlive_temporary_owners) {
  const BlockView prod = buckets(1, "prod").at("bucket.b0");
  const ValueReader size = Document().add(Locals().set("size", 1)).local("size");
  const ValueReader region = VariableValues{{"region", "eu"}}.get("region");
  const ValueReader member = JsonValue(Literal{{"a", "json"}})["a"];
  std::vector<ValueReader> visited;
  detail::visit_values(buckets(1, "value"),
                       [&](const tfpp::detail::ValuePosition& at) { visited.push_back(at.value); });
  detail::visit_values(buckets(1, "block"), [&](const tfpp::detail::ValuePosition& at) {
    visited.push_back(at.block.get("name"));
  });
  BOOST_TEST(buckets(1, "test").at("bucket.b0").get("name").as_string() == "test");
  BOOST_TEST(prod.get("name").as_string() == "prod");
  BOOST_TEST(size.as_int() == 1);
  BOOST_TEST(region.as_string() == "eu");
  BOOST_TEST(member.as_string() == "json");
  BOOST_TEST(visited.front().as_string() == "value");
  BOOST_TEST(visited.back().as_string() == "block");
}

BOOST_AUTO_TEST_CASE(a_view_keeps_its_address_when_the_block_gets_an_alias) {
  Provider aws("aws");
  const BlockView before = aws;
  aws.alias("west");
  BOOST_TEST(before.address() == "provider.aws");
}

BOOST_AUTO_TEST_CASE(setters_leave_the_text_of_a_label_in_place) {
  Resource web("t", "web");
  const std::string_view name = web.label(1);
  web.set("a", std::string(20000, 'x')).set("a", web.get("a")).erase_blocks("b");
  BOOST_TEST(static_cast<const void*>(web.label(1).data()) ==
             static_cast<const void*>(name.data()));
  BOOST_TEST(name == "web");
}

BOOST_AUTO_TEST_CASE(views_keep_their_values_in_a_loop_that_changes_the_document) {
  constexpr int count = 100;
  Document doc = buckets(count);
  Locals names;
  std::vector<ValueReader> kept;
  for (const BlockView& bucket : doc.resources()) {
    kept.push_back(doc.at(bucket.address()).get("name"));
    kept.push_back(names.set(bucket.label(1), kept.back()).get(bucket.label(1)));
    doc.edit<Resource>(bucket.address(), [&](Resource& edited) {
      doc.add(Output(edited.set("name", "new").label(1)).value(bucket.get("name")));
    });
  }
  BOOST_TEST(doc.outputs().back().get("value").as_string() == "b");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_views_tests
