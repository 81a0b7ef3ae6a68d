// SPDX-License-Identifier: BSL-1.0
// Provider schemas that are derived from valid modules, so that the tests need no recorded ones.
#pragma once

#include "plain_module.hpp"
#include <tfpp/impl/language/grammar/attribute_blocks.hpp>
#include <tfpp/schema.hpp>

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <cctype>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp_test {

using tfpp::detail::AttributeBlocks;

/// Returns the members that the newest version of an attribute in the built-in table has.
inline std::vector<std::string> members_of(const AttributeBlocks& attribute) {
  std::string_view versions = attribute.members();
  std::istringstream words{std::string(tfpp::detail::take_version(versions))};
  std::vector<std::string> members;
  for (std::string word; words >> word;)
    if (word != "*") members.push_back(word);
  return members;
}

/// Each argument of the modules becomes an optional attribute with the type of its literal. Each
/// nested block becomes a block type, or an attribute if the built-in table says so.
class SampleSchemas {
 public:
  void add(const PlainItem& module) {
    for (const PlainItem& block : module.items) {
      if (block.name == "check") add(block);
      if (block.name == "provider")
        add_body(child(provider(block.labels[0]), "provider"), block, {});
      if (block.name == "resource" && block.labels[0] != "terraform_data")
        add_type(block, "resource_schemas", block.labels[0]);
      if (block.name == "data") add_type(block, "data_source_schemas", "data." + block.labels[0]);
    }
  }

  [[nodiscard]] tfpp::Schemas schemas() const {
    const Json all{{"format_version", "1.0"}, {"provider_schemas", providers_}};
    return *tfpp::parse_schemas(boost::json::serialize(all));
  }

 private:
  using Json = boost::json::object;
  using Array = boost::json::array;

  static Json& child(Json& parent, const std::string& name) {
    return parent.emplace(name, Json()).first->value().as_object();
  }

  Json& provider(const std::string& type) {
    return child(providers_, "hashicorp/" + type.substr(0, type.find('_')));
  }

  void add_type(const PlainItem& block, const std::string& kind, const std::string& table_name) {
    Json& schema = child(child(provider(block.labels[0]), kind), block.labels[0]);
    add_body(schema, block, AttributeBlocks(table_name));
    for (const char* const name : {"id", "json", "address", "cidr_block"}) {
      child(child(schema, "block"), "attributes")
          .emplace(name, Json{{"type", "string"}, {"computed", true}, {"optional", true}});
    }
  }

  static void add_body(Json& schema, const PlainItem& body, const AttributeBlocks& at) {
    static const std::set<std::string> meta{"alias",    "count",      "for_each",
                                            "provider", "depends_on", "lifecycle"};
    child(schema, "block");
    for (const PlainItem& item : body.items) {
      if (item.kind == PlainItem::Kind::comment || meta.contains(item.name)) continue;
      const bool is_dynamic = item.name == "dynamic";
      const std::string& name = is_dynamic ? item.labels[0] : item.name;
      const AttributeBlocks inner = at[name];
      if (item.is_argument() || inner.is_attribute_today()) {
        const auto type = inner.is_attribute_today() ? type_of(inner) : type_of(item.text);
        child(child(schema, "block"), "attributes")
            .emplace(name,
                     Json{{"type", type}, {"optional", true}, {"sensitive", name == "password"}});
      } else {
        Json& nested = child(child(child(schema, "block"), "block_types"), name);
        nested["nesting_mode"] = nesting_of(name);
        add_body(nested, is_dynamic ? item.items.back() : item, inner);
      }
    }
  }

  static const char* nesting_of(const std::string& name) {
    if (name == "timeouts") return "single";
    return name == "ebs_block_device" ? "set" : "list";
  }

  static boost::json::value type_of(const std::string& expression) {
    if (expression[0] == '"') return "string";
    if (expression[0] == '[') return Array{"list", "string"};
    if (expression[0] == '{' || expression.starts_with("merge(")) return Array{"map", "string"};
    if (expression == "true" || expression == "false") return "bool";
    return std::isdigit(expression[0]) != 0 ? "number" : "dynamic";
  }

  /// The table has no types, so the name of a member decides.
  static boost::json::value type_of(const AttributeBlocks& attribute) {
    Json members;
    for (const std::string& name : members_of(attribute)) {
      if (attribute[name].is_attribute()) {
        members[name] = type_of(attribute[name]);
      } else if (name.ends_with("port")) {
        members[name] = "number";
      } else if (name.ends_with('s') || name.starts_with("x_")) {
        members[name] = Array{"list", "string"};
      } else {
        members[name] = name == "self" ? "bool" : "string";
      }
    }
    return Array{"set", Array{"object", members}};
  }

  Json providers_{};
};

/// Returns the schemas for all of `sample_modules`.
inline const tfpp::Schemas& sample_schemas() {
  static const tfpp::Schemas all = [] {
    SampleSchemas derived;
    for (const auto& [name, module] : sample_modules()) derived.add(module);
    return derived.schemas();
  }();
  return all;
}

}  // namespace tfpp_test
