// SPDX-License-Identifier: BSL-1.0
// Generates configurations from a schema: valid ones, and ones with exactly one mistake.
#pragma once

#include "hostile_text.hpp"
#include "json_tree.hpp"
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/schema.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_test {

enum class Mistake : char {
  none,
  missing_argument,
  misspelled_name,
  wrong_type,
  block_for_attribute,
  attribute_for_block,
  too_many_blocks,
  too_few_blocks,
  read_only,
  unknown_type,
  missing_attribute,
  wrong_step,
  ignore_changes,
  nested_shape,
  dynamic_type,
  ephemeral,
  function_argument,
};

inline constexpr std::string_view mistake_names[] = {"valid",
                                                     "required argument dropped",
                                                     "name misspelled",
                                                     "wrong type",
                                                     "block for an attribute",
                                                     "attribute for a block",
                                                     "too many blocks",
                                                     "too few blocks",
                                                     "read-only attribute set",
                                                     "unknown resource type",
                                                     "missing attribute read",
                                                     "wrong step in a reference",
                                                     "wrong ignore_changes",
                                                     "wrong shape inside an attribute",
                                                     "dynamic block of a wrong type",
                                                     "ephemeral value",
                                                     "wrong function argument"};

/// The declarations that the generated files rely on. The provider is `hashicorp/p`, and must have
/// an empty resource type `p_stub`.
inline constexpr const char* random_resource_prelude = R"json({
  "terraform": {"required_providers": {"p": {"source": "hashicorp/p"}}},
  "variable": {"any": {}, "text": {"type": "string"}, "list": {"type": "list(bool)"}, "secret": {"ephemeral": true}}})json";

/// A schema and its kind. Without a kind, it describes the provider's configuration.
struct SchemaSubject {
  std::optional<tfpp::SchemaKind> kind{};
  tfpp::SchemaItem schema{};
};

class RandomResource {
 public:
  /// Returns a file whose blocks are called `name`, or nothing if it had no room for the mistake.
  static std::optional<JsonTree> file(Random& random, const SchemaSubject& subject, Mistake mistake,
                                      const std::string& name) {
    // A dry run with the same random numbers counts the opportunities.
    Random replay = random;
    RandomResource dry(random, mistake, 0);
    JsonTree valid = dry.root(subject, name);
    if (mistake == Mistake::none) return valid;
    if (dry.opportunities_ == 0) return std::nullopt;
    return RandomResource(replay, mistake, random.between(1, dry.opportunities_))
        .root(subject, name);
  }

 private:
  using Item = tfpp::SchemaItem;
  using Kind = tfpp::SchemaType::Kind;
  using Nesting = tfpp::NestingMode;

  RandomResource(Random& random, Mistake mistake, int at)
      : random_(random), mistake_(mistake), at_(at) {}

  /// Returns whether to make the mistake here.
  bool make(Mistake mistake) { return mistake == mistake_ && ++opportunities_ == at_; }
  bool one_in(std::size_t n) { return random_.between<std::size_t>(1, n) == 1; }
  template <class T>
  T any_of(const std::vector<T>& choices) {
    return random_.pick(choices);
  }

  static JsonTree scalar(std::string json) { return {.scalar = std::move(json)}; }
  static JsonTree text(std::string_view value) { return JsonTree::text(value); }
  static JsonTree array(std::vector<JsonTree> elements = {}) {
    return {.kind = JsonTree::Kind::array, .children = std::move(elements)};
  }
  static JsonTree object() { return {.kind = JsonTree::Kind::object}; }
  static JsonTree object(std::string key, JsonTree value) {
    JsonTree out = object();
    out.add(std::move(key), std::move(value));
    return out;
  }
  std::string name_of(Item item, Mistake misspelling) {
    return std::string(item.name()) + (make(misspelling) ? "zq" : "");
  }

  // Files.

  JsonTree root(const SchemaSubject& subject, const std::string& name) {
    if (!subject.kind) return provider(subject.schema, name);
    if (subject.kind == tfpp::SchemaKind::function)
      return object("locals", object(name, call(subject.schema)));
    const tfpp::grammar::BlockType& row = *tfpp::detail::row_of(*subject.kind).block;
    const std::string type = name_of(subject.schema, Mistake::unknown_type);
    std::string address = tfpp::schema_address(*subject.kind, type) + '.' + name;
    JsonTree block = body(subject.schema, 0, row);
    block.add("provider", text("p"));
    if (one_in(3)) {
      const bool is_counted = random_.flip();
      block.add(is_counted ? "count" : "for_each", text("${var.any}"));
      address += is_counted ? "[0]" : "[\"k\"]";
    }
    if (subject.kind == tfpp::SchemaKind::resource && !subject.schema.items().empty() &&
        one_in(3)) {
      const std::string ignored =
          path(subject.schema, Mistake::ignore_changes, Mistake::ignore_changes);
      if (!ignored.empty())
        block.add("lifecycle", object("ignore_changes", array({text(ignored.substr(1))})));
    }
    JsonTree out = object(std::string(row.name), object(type, object(name, block)));
    address += path(subject.schema, Mistake::missing_attribute, Mistake::wrong_step);
    out.add("locals", object(name, text("${" + address + "}")));
    return out;
  }

  JsonTree provider(Item schema, const std::string& name) {
    JsonTree block = body(schema, 0, tfpp::grammar::provider_block);
    block.add("alias", text(name));
    JsonTree out = object("provider", object("p", block));
    out.add("resource", object("p_stub", object(name, object("provider", text("p." + name)))));
    return out;
  }

  /// A recorded provider cannot run functions, so the arguments are unknown.
  JsonTree call(Item function) {
    std::vector<std::string> arguments;
    for (const Item parameter : function.parameters())
      arguments.emplace_back(parameter.type().kind() == Kind::string ? "var.text" : "var.any");
    if (!arguments.empty() && make(Mistake::function_argument))
      arguments[0] = any_of<std::string>({"var.list", "null", "{a = var.any}", "var.any, var.any"});
    if (!arguments.empty() && make(Mistake::function_argument)) arguments.pop_back();
    std::string out = "${provider::p::" + name_of(function, Mistake::misspelled_name) + '(';
    for (const std::string& argument : arguments) out += argument + ',';
    return text(out + (make(Mistake::missing_attribute) ? ").zq}" : ")}"));
  }

  /// Returns the steps to a random attribute.
  std::string path(Item parent, Mistake wrong_name, Mistake wrong_step) {
    if (parent.items().empty()) return "";
    Item item;
    for (int tries = 0; tries < 6 && item.items().empty(); ++tries)
      item = parent.items()[random_.between<std::size_t>(0, parent.items().size() - 1)];
    if (item.name() == "count" || !tfpp::detail::text::is_identifier(item.name())) return "";
    std::string out = '.' + name_of(item, wrong_name);
    if (make(wrong_step))
      return out + any_of<std::string>({"[0]", "[\"k\"]", ".zq", "[0][0]", "[0].zq"});
    if (item.nesting() == Nesting::set || one_in(4)) return out;
    if (item.type().is_collection()) out += item.nesting() == Nesting::list ? "[0]" : "[\"k\"]";
    return out + path(item, wrong_name, wrong_step);
  }

  // Bodies.

  JsonTree body(Item schema, int depth,
                const tfpp::grammar::BlockType& row = tfpp::grammar::provider_nested_block) {
    JsonTree out = object();
    JsonTree escaped = object();
    if (one_in(8)) out.add("//", text("${ a comment"));
    for (const Item item : schema.items()) {
      const bool is_taken = !tfpp::detail::provider_item(row, schema, item.name()) ||
                            tfpp::grammar::is_reserved(row, item.name());
      const bool is_wanted =
          !is_taken && depth < 4 && one_in(2 + schema.items().size() / (item.is_block() ? 10 : 5));
      if (!is_wanted && !item.is_required()) continue;
      if (item.is_block()) {
        add_blocks(is_taken ? escaped : out, item, depth + 1);
      } else {
        add_argument(is_taken ? escaped : out, item, depth);
      }
    }
    if (!escaped.keys.empty()) out.add("_", escaped);
    return out;
  }

  void add_argument(JsonTree& out, Item item, int depth) {
    const std::string name(item.name());
    if (item.is_read_only()) {
      if (make(Mistake::read_only)) out.add(name, value(item.type(), depth));
    } else if (make(Mistake::wrong_type)) {
      out.add(name, arbitrary_value());
    } else if (make(Mistake::block_for_attribute)) {
      out.add(name, any_of<JsonTree>({object("k", object()), array({object()}), object()}));
    } else if (make(Mistake::ephemeral)) {
      out.add(name, text("${var.secret}"));
    } else if (make(Mistake::dynamic_type)) {
      out.add("dynamic", object(name, dynamic(array({scalar("1")}), object())));
    } else if (!item.is_required() || !make(Mistake::missing_argument)) {
      const std::string spelled = name_of(item, Mistake::misspelled_name);
      out.add(spelled,
              !item.is_required() && one_in(20) ? scalar("null") : value(item.type(), depth));
    }
  }

  void add_blocks(JsonTree& out, Item item, int depth) {
    const std::string name = name_of(item, Mistake::misspelled_name);
    if (make(Mistake::attribute_for_block))
      return out.add(name, any_of<JsonTree>({text("${var.any}"), scalar("1"), scalar("true"),
                                             array({text("a")})}));
    const std::size_t most = item.max_items();
    std::size_t count = std::max<std::size_t>(item.min_items(), most != 1 && one_in(3) ? 2 : 1);
    if (most != 0 && most < 6 && make(Mistake::too_many_blocks)) count = most + 1;
    if (item.is_required() && make(Mistake::too_few_blocks)) count = item.min_items() - 1;

    const bool is_map = item.nesting() == Nesting::map;
    if (one_in(6)) {
      const JsonTree for_each =
          !is_map && one_in(3) ? text("${var.any}") : array(std::vector(count, scalar("1")));
      JsonTree block = dynamic(for_each, body(item, depth));
      if (is_map) block.add("labels", array({text("${it.key}")}));
      return out.add("dynamic", object(name, block));
    }
    JsonTree bodies = array();
    for (std::size_t i = 0; i < count; ++i)
      bodies.add(is_map ? object(std::to_string(i), body(item, depth)) : body(item, depth));
    if (random_.flip()) return out.add(name, bodies);
    for (const JsonTree& each : bodies.children) out.add(name, each);
  }

  static JsonTree dynamic(JsonTree for_each, JsonTree content) {
    JsonTree out = object("for_each", std::move(for_each));
    out.add("iterator", text("it"));
    out.add("content", std::move(content));
    return out;
  }

  // Values.

  JsonTree value(tfpp::SchemaType type, int depth) {
    if (depth > 6 || one_in(10)) return text("${var.any}");
    JsonTree out = type.kind() == Kind::map || type.kind() == Kind::object ? object() : array();
    switch (type.kind()) {
      case Kind::any:
        return text("a");
      case Kind::boolean:
        return any_of<JsonTree>({scalar("true"), text("false"), text("${var.text}")});
      case Kind::number:
        return any_of<JsonTree>({scalar("1.5"), text("8"), text("${1 + 1}")});
      case Kind::string:
        return any_of<JsonTree>({text("a"), scalar("7"), scalar("true"), text("a-${var.text}")});
      case Kind::tuple:
        for (const tfpp::SchemaType element : type.elements()) out.add(part(element, depth));
        return out;
      case Kind::object:
        for (const Item item : type.attributes()) {
          const bool is_set =
              item.is_required() ? !make(Mistake::nested_shape)
                                 : !item.is_read_only() && one_in(2 + type.attributes().size() / 4);
          if (is_set) out.add(std::string(item.name()), part(item.type(), depth));
        }
        return out;
      default:
        for (int i = random_.between(0, 2); i > 0; --i) {
          out.children.push_back(part(type.element(), depth));
          if (type.kind() == Kind::map) out.keys.push_back(i == 1 ? "k" : "//");
        }
        return out;
    }
  }

  JsonTree part(tfpp::SchemaType type, int depth) {
    if (make(Mistake::ephemeral)) return text("${var.secret}");
    return make(Mistake::nested_shape) ? arbitrary_value() : value(type, depth + 1);
  }

  JsonTree arbitrary_value() {
    return any_of<JsonTree>({text("a"), scalar("2"), scalar("true"), array(), array({text("a")}),
                             array({array()}), object("k", text("a")), object("k", array()),
                             text("${var.list}"), text("${var.text}")});
  }

  Random& random_;
  Mistake mistake_;
  /// The opportunity at which to make the mistake, counting from 1.
  int at_;
  int opportunities_ = 0;
};

}  // namespace tfpp_test
