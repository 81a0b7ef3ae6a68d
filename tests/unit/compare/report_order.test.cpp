// SPDX-License-Identifier: BSL-1.0
// A mass change neither hides nor buries a stray one.
#include "support/hostile_text.hpp"
#include "support/sample.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

namespace report_order_tests {

using namespace tfpp;

enum class Mass : std::uint8_t {
  same_value,
  own_values,
  replaced_word,
  in_element,
  renamed,
  added,
  removed
};
enum class Stray : std::uint8_t {
  value,
  in_map,
  same_word_in_element,
  lost_argument,
  new_block,
  lost_block
};

struct Job {
  std::string name{};
  int cpu = 1;
  std::string image{};
  std::string queue{};
  std::string database{};
  std::string owner = "shop";
  bool is_public = false;
  /// The order of the elements differs between jobs.
  bool is_queue_first = true;
  /// How many maps are around the owner.
  int depth = 0;

  [[nodiscard]] Resource block() const {
    Resource out("t_job", name);
    Value team = owner;
    for (int i = 0; i < depth; ++i) team = Value({{"team", team}});
    out.set("image", image).set("public", is_public).set("owner", team);
    if (cpu != 0) out.set("cpu", cpu);
    for (const bool is_queue : {is_queue_first, !is_queue_first})
      out.block("env", {{"name", is_queue ? "QUEUE" : "BILLING_DB"},
                        {"value", is_queue ? queue : database}});
    return out;
  }
};

Job job(int number) {
  const std::string own = std::to_string(number);
  return {"blue_" + own, 1,     "prod-image" + own, "prod-q" + own, "prod-db",
          "shop",        false, number % 3 != 0};
}

void change(Job& one, Mass mass, int number) {
  if (mass == Mass::same_value) one.cpu = 2;
  if (mass == Mass::own_values) one.cpu = 2 + number;
  if (mass == Mass::replaced_word) one.image.replace(0, 4, "staging");
  if (mass == Mass::in_element) one.queue.replace(0, 4, "staging");
  if (mass == Mass::renamed) one.name.replace(0, 4, "green");
}

/// Returns the text that shows the change in a report.
std::string change(Job& one, Stray stray) {
  constexpr const char* signs[] = {
      "public: false -> true", "nobody", "staging-db", "cpu", "t_db.odd", "t_db.odd"};
  if (stray == Stray::value) one.is_public = true;
  if (stray == Stray::in_map) one.owner = "nobody";
  if (stray == Stray::same_word_in_element) one.database = "staging-db";
  if (stray == Stray::lost_argument) one.cpu = 0;
  return signs[static_cast<std::size_t>(stray)];
}

/// Returns the number of the first line that shows the stray change, or 0.
std::size_t line_of_stray(int count, Mass mass, Stray stray, int position, int depth) {
  Document before;
  Document after;
  std::string sign;
  for (int i = 0; i < count; ++i) {
    Job one = job(i);
    one.depth = depth;
    const bool is_stray = i == position;
    if (mass != Mass::added || (is_stray && stray != Stray::lost_argument)) before.add(one.block());
    change(one, mass, i);
    if (is_stray) sign = change(one, stray);
    if (mass != Mass::removed || is_stray) after.add(one.block());
    if (is_stray && stray == Stray::new_block) after.add(Resource("t_db", "odd").set("size", 1));
    if (is_stray && stray == Stray::lost_block) before.add(Resource("t_db", "odd").set("size", 1));
  }
  if (stray == Stray::lost_argument) sign.insert(0, mass == Mass::added ? "lacks " : "- ");
  const std::string report = diff(before, after).text();
  const std::size_t at = report.find(sign);
  if (at == std::string::npos) return 0;
  const std::string start = report.substr(0, at);
  return 1 + static_cast<std::size_t>(std::ranges::count(start, '\n'));
}

BOOST_AUTO_TEST_SUITE(diff_report_order)

BOOST_AUTO_TEST_CASE(a_stray_change_is_in_the_first_lines_whatever_else_changes,
                     *boost::unit_test::label("random")) {
  constexpr int blocks = 500;
  tfpp_test::Random random(1320);
  const std::size_t cases = tfpp_test::sampled(100);
  std::size_t late = 0;
  for (std::size_t i = 0; i < cases; ++i) {
    const int mass = random.between(0, static_cast<int>(Mass::removed));
    const int stray = random.between(0, static_cast<int>(Stray::lost_block));
    const std::size_t line =
        line_of_stray(blocks, static_cast<Mass>(mass), static_cast<Stray>(stray),
                      random.between(0, blocks - 1), random.between(0, 4));
    BOOST_TEST(line != 0U, "mass " << mass << ", stray " << stray);
    if (line > 25) ++late;
  }
  BOOST_TEST(late * 20 <= cases);
}

BOOST_AUTO_TEST_CASE(each_kind_of_stray_change_comes_first) {
  for (int mass = 0; mass <= static_cast<int>(Mass::removed); ++mass) {
    for (int stray = 0; stray <= static_cast<int>(Stray::lost_block); ++stray) {
      const std::size_t line =
          line_of_stray(40, static_cast<Mass>(mass), static_cast<Stray>(stray), 37, 1);
      BOOST_TEST((line != 0 && line <= 25),
                 "mass " << mass << ", stray " << stray << ": line " << line);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_change_of_another_element_is_not_shared) {
  const auto version = [](const char* value) {
    Document out;
    for (int i = 0; i < 10; ++i) {
      Resource one("t_job", "j" + std::to_string(i));
      if (i % 2 == 0) one.block("env", {{"name", "OTHER"}, {"value", "x"}});
      one.block("env", {{"name", i == 9 ? "SKIP_AUTH" : "TRACING"}, {"value", value}});
      out.add(one.block("env", {{"name", "LAST"}, {"value", "x"}}));
    }
    return out;
  };
  BOOST_TEST(diff(version("false"), version("true")).text().find("SKIP_AUTH") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(one_other_element_stands_out_although_none_is_usual) {
  using Elements = Value (*)(int block, bool is_new);
  const Elements by_name = [](int i, bool is_new) -> Value {
    List<> all;
    for (int before = 0; before < i % 3; ++before) all.add({{"other", before}});
    return all.add({{"name", i == 19 ? "SKIP" : i % 2 == 0 ? "A" : "B"}, {"on", is_new}});
  };
  const Elements by_index = [](int i, bool is_new) -> Value {
    const auto stage = [&](bool changes) {
      return std::string(is_new && changes ? "staging" : "prod");
    };
    return List<>()
        .add({{"name", "Q" + std::to_string(i)}, {"v", stage(i != 19) + "-q" + std::to_string(i)}})
        .add({{"name", "DB"}, {"v", stage(i == 19) + "-db"}});
  };
  const Elements by_contents = [](int i, bool is_new) -> Value {
    return List<>().add({{"port", i == 19 ? 22 : 443}, {"open", is_new}});
  };
  for (const Elements elements : {by_name, by_index, by_contents}) {
    const auto version = [&](bool is_new) {
      Document out;
      for (int i = 0; i < 20; ++i)
        out.add(Resource("t", "r" + std::to_string(i)).set("all", elements(i, is_new)));
      return out;
    };
    const std::string text = diff(version(false), version(true)).text();
    BOOST_TEST(text.find("t.r19") < text.find("t.r0"), text);
  }
}

BOOST_AUTO_TEST_CASE(a_shared_change_alters_no_key) {
  const auto version = [](int value) {
    Document out;
    for (int i = 0; i < 11; ++i)
      out.add(Resource("t", "r" + std::to_string(i))
                  .set("tags", {{"rule[" + std::to_string(i) + ']', value}}));
    return out;
  };
  BOOST_TEST(diff(version(0), version(1)).text().find("[...]") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_few_added_blocks_follow_the_changes_of_a_long_report) {
  Document after;
  for (int i = 0; i < 9; ++i) after.add(Resource("t", "n" + std::to_string(i)).set("a", i));
  after.add(Resource("t", "z").set("input", 2));
  BOOST_TEST(
      diff(Document().add(Resource("t", "z").set("input", 1)), after).text().starts_with("~ t.z"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace report_order_tests
