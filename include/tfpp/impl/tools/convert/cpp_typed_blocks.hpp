// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/convert/cpp_blocks.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::cpp {

/// A class that `tfpp gen` generates.
struct TypedClass {
  SchemaItem schema{};
  /// The namespace of its provider, its name from there on, and its header.
  std::string package{};
  std::string name{};
  std::string header{};
};

/// Translates blocks to the classes that `tfpp gen` generates.
class TypedClasses {
 public:
  /// @param library the name that the classes were generated with, or empty if there are none
  explicit TypedClasses(std::string library) : library_(std::move(library)) {}

  /// Returns the class for the type of a block, or null.
  const TypedClass* class_of(const BlockView& view, const ModuleSchemas& schemas) {
    const std::optional<SchemaKind> kind = schema_kind_of(view.row());
    const SchemaItem schema = schemas.of(view);
    if (library_.empty() || !kind || *kind > SchemaKind::ephemeral || !schema ||
        schemas.is_built_in(schemas.local_name(view)))
      return nullptr;
    const ProviderSchema& provider = *schemas.provider(schemas.local_name(view));
    // Such a class would add a `provider` argument.
    if (implied_local_name(view.label(0)) != provider.name()) return nullptr;
    auto& classes = classes_[{std::string(provider.source()), *kind}];
    if (classes.empty()) {
      const std::string package = provider_package(provider);
      const std::string_view part = *kind == SchemaKind::resource ? "" : view.type();
      for (const ClassName& each : class_names(provider, *kind)) {
        classes[each.item.name()] = {
            each.item, package, joined({package, "::", part, part.empty() ? "" : "::", each.name}),
            joined(
                {library_, "/", package, "/", part, part.empty() ? "" : "/", each.stem, ".hpp"})};
      }
    }
    return &classes.at(schema.name());
  }

  /// Returns the last comment of a block if it holds a value, such as the metadata of CDK for
  /// Terraform. Its call ends a chain, because it returns the untyped class.
  static CommentRef final_value_comment(BlockRef block) {
    CommentRef last;
    for (const CommentRef comment : block.items().comments()) last = comment;
    return last && last.value() ? last : CommentRef();
  }

  /// Returns an expression that builds a block with the class `name`, unless it does not fit.
  static std::optional<std::string> block(const BlockView& view, const std::string& name,
                                          SchemaItem schema, const BlockTranslator& untyped) {
    const std::optional<Calls> calls = calls_of(node_of(view), schema, untyped, 0);
    if (!calls) return std::nullopt;
    Pieces arguments{literal(view.label(1))};
    if (!calls->required.empty()) arguments.push_back(bracketed("{", calls->required, "}"));
    return chained(called(name, arguments), calls->others);
  }

 private:
  struct Calls {
    /// The designated initializers of the required arguments.
    Pieces required{};
    /// In a nested block, these include the required ones.
    Pieces others{};
    /// Whether the designators give the whole block.
    bool is_bare = false;
  };

  /// What a setter takes for an item, and the bare designators that give a block instead.
  struct Given {
    std::string value{};
    std::string bare{};
    bool has_required = false;
  };

  static std::optional<Calls> calls_of(BlockRef block, SchemaItem schema,
                                       const BlockTranslator& untyped, int depth) {
    const grammar::BlockType& row = block.row();
    std::map<std::string_view, std::string> members;
    const std::vector<std::string> names =
        member_names(schema.type().is_collection() ? schema.type().element() : schema.type(),
                     depth == 0 ? &row : nullptr);
    for (const SchemaItem item : schema.items())
      members.emplace(item.name(), names[members.size()]);

    Calls out;
    std::map<std::string_view, Given> first_values;
    std::size_t required = 0;
    std::set<std::string_view> generated;
    const CommentRef value_comment = final_value_comment(block);
    std::string last;
    for (const CommentedItem& commented : commented_items(block.items())) {
      const ItemRef at = commented.item;
      if (at == value_comment) {
        last = untyped.item(block, commented);
        continue;
      }
      const SchemaItem item =
          at.as_comment() ? SchemaItem() : provider_item(row, schema, at.name());
      if (is_dynamic_block(at)) generated.insert(at.as_block().label(0));
      const std::optional<Given> value = item && !generated.contains(item.name())
                                             ? value_of(commented, item, untyped, depth)
                                             : std::nullopt;
      if (!value) {
        if (!is_inherited(out.others.emplace_back(untyped.item(block, commented)), at, names))
          return std::nullopt;
        continue;
      }
      const bool is_first = first_values.emplace(item.name(), *value).second;
      if (!is_first && item.max_items() == 1) return std::nullopt;
      if (is_first && item.is_required()) ++required;
      if (depth != 0 || !is_first || !item.is_required())
        out.others.push_back(called('.' + function_names(members[item.name()]).front(),
                                    {value->bare.empty() ? value->value : value->bare}));
    }
    if (!last.empty()) out.others.push_back(std::move(last));
    // Every class takes its required blocks all as designators, or all as functions.
    const bool are_bare = std::ranges::all_of(first_values, [&](const auto& entry) {
      return !schema[entry.first].is_required() || !entry.second.has_required ||
             !entry.second.bare.empty();
    });
    for (const SchemaItem item : schema.items()) {
      if (!item.is_required()) continue;
      const auto given = first_values.find(item.name());
      if (given == first_values.end()) return std::nullopt;
      out.required.push_back(followed(
          joined({".", members[item.name()], " ="}),
          are_bare && given->second.has_required ? given->second.bare : given->second.value));
    }
    out.is_bare = are_bare && required != 0 && required == out.others.size() &&
                  !untyped.values().keeps_spelling();
    return out;
  }

  /// Returns whether a generated class offers an untyped call, and no member hides it.
  static bool is_inherited(std::string_view call, ItemRef item,
                           const std::vector<std::string>& members) {
    const std::string_view name = call.substr(1, call.find('(') - 1);
    return name != "comment_value" && std::ranges::count(members, name) == 0 &&
           (name != "block" || item.as_block().label_count() == 0);
  }

  /// Returns what the typed setter takes for an item, unless the item needs an untyped call.
  static std::optional<Given> value_of(const CommentedItem& commented, SchemaItem item,
                                       const BlockTranslator& untyped, int depth) {
    const ItemRef at = commented.item;
    const BlockRef nested = at.as_block();
    if (item.is_read_only() || item.is_block() != static_cast<bool>(nested)) return std::nullopt;
    if (const ArgumentRef argument = at.as_argument()) {
      const ValueRef value = argument.value();
      if (item.is_required() && value.is_null()) return std::nullopt;
      const bool has_objects = innermost(item.type()).kind() == SchemaType::Kind::object;
      const bool is_map = item.type().kind() == SchemaType::Kind::map;
      constexpr grammar::Reading reading = grammar::Reading::expression;
      if (const CommentCalls comments(commented); !comments.empty())
        return Given{
            untyped.values().with(comments).commented(value, reading, /*is_braced=*/false)};
      if (item.type().is_collection() && !is_map && !has_objects && value.is_list() &&
          !value.elements().empty())
        return Given{untyped.values().elements(value, reading)};
      return Given{untyped.values().value(value, reading, /*is_braced=*/is_map && !has_objects)};
    }
    CodeScope& scope = untyped.values().scope();
    const std::size_t mark = scope.mark();
    const std::optional<Calls> calls =
        nested.label_count() == 0 ? calls_of(nested, item, untyped, depth + 1) : std::nullopt;
    if (!calls) return std::nullopt;
    if (calls->others.empty()) return Given{"[](auto&) {}"};
    const std::string name = numbered("it", static_cast<std::size_t>(depth) + 1);
    return Given{lambda(scope.end_lambda(0, mark), {"auto& " + name}, chained(name, calls->others)),
                 calls->is_bare ? bracketed("{", calls->required, "}") : "",
                 !calls->required.empty()};
  }

  std::string library_;
  std::map<std::pair<std::string, SchemaKind>, std::map<std::string_view, TypedClass>> classes_{};
};

}  // namespace tfpp::detail::cpp
