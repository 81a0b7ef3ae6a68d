// SPDX-License-Identifier: BSL-1.0
// Valid modules with a few mistakes of the kinds that people make.
#pragma once

#include "plain_module.hpp"
#include "sample_schemas.hpp"
#include "support/hostile_text.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <cstddef>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace tfpp_test {

/// Literals of every kind. They are valid in native syntax, in JSON and in YAML.
inline constexpr const char* literals[] = {"null",
                                           "true",
                                           "0",
                                           "3",
                                           "-1",
                                           "1.5",
                                           R"("")",
                                           R"("text")",
                                           R"("7")",
                                           R"("10.1.0.0/16")",
                                           "[]",
                                           "[null]",
                                           "[1, 2]",
                                           R"(["a"])",
                                           R"(["a", 1, true])",
                                           R"([["a"], []])",
                                           "[{}]",
                                           R"([{"a": 1}, {"a": 2}])",
                                           R"([{"a": [{"b": "c"}]}])",
                                           "{}",
                                           R"({"a": null})",
                                           R"({"a": "b", "c": "d"})",
                                           R"({"a": ["b"]})",
                                           R"({"a": {"number": 1}, "b": {}})"};

inline constexpr const char* expressions[] = {"var.missing",
                                              "each.value",
                                              "count.index",
                                              "aws_vpc.other.id",
                                              "aws_subnet.other",
                                              "aws_subnet.other[*].id",
                                              R"("a-${aws_vpc.other.id}")",
                                              R"(toset(["a", "b"]))",
                                              "[for x in [1, 2] : { a = x }]",
                                              "{ (aws_vpc.other.id) = 1 }",
                                              "true ? [] : null"};

class RandomSlips {
 public:
  explicit RandomSlips(Random& random) : random_(random) {}

  /// Returns one or two samples, and sometimes a resource from the built-in table of attributes.
  PlainItem valid_module() {
    PlainItem module;
    const auto& samples = sample_modules();
    auto first = std::next(samples.begin(), static_cast<std::ptrdiff_t>(below(samples.size())));
    module.items = first->second.items;
    if (one_in(4) && ++first != samples.end())
      module.items.insert(module.items.end(), first->second.items.begin(),
                          first->second.items.end());
    if (one_in(2)) module.items.push_back(resource_from_table());
    for (PlainItem& block : module.items) {
      if (block.name == "resource" && !has_repetition(block) && one_in(4))
        block.items.push_back(plain_argument("count", "length(aws_subnet.other)"));
    }
    // The random expressions refer to these two.
    module.items.push_back({.name = "resource", .labels = {"aws_vpc", "other"}});
    module.items.push_back({.name = "resource",
                            .labels = {"aws_subnet", "other"},
                            .items = {plain_argument("count", "1")}});
    return module;
  }

  /// Makes up to three slips.
  void make_slips(PlainItem& module) {
    for (int i = random_.between(0, 3); i > 0; --i) make_slip(module);
    module.items.insert(module.items.end(), variables_.begin(), variables_.end());
    variables_.clear();
  }

  /// Returns a JSON text in which one value is replaced, or has become the only element of a list.
  std::string with_slip(const std::string& json) {
    boost::json::value root = boost::json::parse(json, {}, {.max_depth = 200});
    std::vector<boost::json::value*> values{&root};
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (auto* const list = values[i]->if_array())
        for (auto& element : *list) values.push_back(&element);
      if (auto* const object = values[i]->if_object())
        for (auto& member : *object) values.push_back(&member.value());
    }
    boost::json::value& value = *random_.pick(values);
    value = boost::json::parse(one_in(3) ? "[" + serialize(value) + "]" : random_.pick(literals));
    return serialize(root);
  }

  /// Returns a name and an expression for most variables: the default, or a value of any kind.
  PlainItem values_for(const PlainItem& module) {
    PlainItem values;
    for (const PlainItem& variable : module.items) {
      if (variable.name != "variable" || variable.labels.empty() || one_in(8)) continue;
      std::string value = one_in(6) ? random_.pick(expressions) : random_.pick(literals);
      for (const PlainItem& item : variable.items)
        if (item.name == "default" && item.is_argument() && !one_in(3)) value = item.text;
      values.items.push_back(plain_argument(variable.labels[0], value));
    }
    return values;
  }

 private:
  /// A body, and the index of one of its items.
  using Place = std::pair<PlainItem*, std::size_t>;

  bool one_in(int n) { return random_.between(1, n) == 1; }
  std::size_t below(std::size_t n) { return random_.between<std::size_t>(0, n - 1); }

  void make_slip(PlainItem& module) {
    std::vector<Place> places;
    // Most of what can go wrong is in nested blocks, which are a small part of all items.
    const int kind = random_.between(0, 9);
    find_places(module, kind < 4, places);
    if (places.empty()) return;
    const auto [body, index] = random_.pick(places);
    std::vector<PlainItem>& items = body->items;
    const PlainItem item = items[index];
    if (kind < 3) {
      items[index] = as_dynamic(item);
    } else if (kind == 3) {
      items[index] = plain_argument(item.name, one_in(2) ? object_of(item) : list_of(item));
    } else if (kind == 4) {
      items.erase(items.begin() + static_cast<std::ptrdiff_t>(index));
    } else if (kind == 5) {
      items.push_back(item);
    } else if (item.is_argument()) {
      change_value(items[index]);
    } else if (item.is_block()) {
      const std::string value = any_value();
      items[index].items.push_back(plain_argument(one_in(2) ? "count" : "for_each", value));
    }
  }

  static void find_places(PlainItem& body, bool only_nested_blocks, std::vector<Place>& places) {
    for (std::size_t i = 0; i < body.items.size(); ++i) {
      if (!only_nested_blocks || (body.items[i].is_block() && !body.name.empty()))
        places.emplace_back(&body, i);
      find_places(body.items[i], only_nested_blocks, places);
    }
  }

  static bool has_repetition(const PlainItem& block) {
    for (const PlainItem& item : block.items)
      if (item.name == "count" || item.name == "for_each") return true;
    return false;
  }

  PlainItem resource_from_table() {
    const std::string type = random_.pick(tfpp::detail::attribute_block_rows).type;
    PlainItem resource = block_at(AttributeBlocks(type));
    const bool is_data = type.starts_with("data.");
    resource.name = is_data ? "data" : "resource";
    resource.labels = {is_data ? type.substr(5) : type, "listed"};
    return resource;
  }

  PlainItem block_at(const AttributeBlocks& at) {
    PlainItem block{.name = std::string(at.name())};
    for (const std::string& member : members_of(at))
      if (at[member].empty() && one_in(3)) block.items.push_back(plain_argument(member, "null"));
    for (AttributeBlocks inner = at.first_inside(); !inner.empty(); inner = at.after(inner))
      if (block.items.empty() || one_in(2)) block.items.push_back(block_at(inner));
    return block;
  }

  /// Returns a literal, an expression, or a reference to a new variable.
  std::string any_value() {
    if (one_in(2)) return one_in(2) ? random_.pick(expressions) : random_.pick(literals);
    PlainItem variable{.name = "variable", .labels = {"v" + std::to_string(variables_.size())}};
    if (one_in(2)) variable.items.push_back(plain_argument("default", random_.pick(literals)));
    variables_.push_back(variable);
    return "var." + variable.labels[0];
  }

  static std::string object_of(const PlainItem& block) {
    std::string members;
    for (const PlainItem& item : block.items) {
      if (item.is_argument()) members += item.name + " = " + item.text + ", ";
      if (item.is_block()) members += item.name + " = " + list_of(item) + ", ";
    }
    return "{ " + members + "}";
  }
  static std::string list_of(const PlainItem& block) { return "[" + object_of(block) + "]"; }

  PlainItem as_dynamic(const PlainItem& block) {
    const std::string collections[] = {list_of(block), "{ only = " + object_of(block) + " }",
                                       any_value()};
    PlainItem content{.name = "content", .items = block.items};
    for (PlainItem& item : content.items)
      if (item.is_argument() && one_in(2)) item.text = block.name + ".value." + item.name;
    return {.name = "dynamic",
            .labels = {block.name},
            .items = {plain_argument("for_each", random_.pick(collections)), content}};
  }

  void change_value(PlainItem& argument) {
    const std::string old = argument.text;
    const std::string other = any_value();
    const std::string choices[] = {other,
                                   other,
                                   "[" + old + "]",
                                   "{ a = " + old + " }",
                                   "\"a${" + other + "}\"",
                                   other + " ? " + old + " : null",
                                   "aws_vpc.other.id == \"a\" ? " + old + " : " + other,
                                   "[for x in " + other + " : " + old + "]",
                                   "merge(" + old + ", " + other + ")"};
    argument.text = random_.pick(choices);
    if (one_in(10)) argument = {.name = argument.name, .items = {plain_argument("a", old)}};
  }

  Random& random_;
  std::vector<PlainItem> variables_{};
};

}  // namespace tfpp_test
