// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/testing/shape.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>
#include <tfpp/impl/tools/predicates/plan_sources.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace tfpp::detail {

/// Decides which unknown or empty attributes of a real plan somebody set. Their values cannot tell,
/// but the plan's `configuration` lists the expressions, except for those in `dynamic` blocks.
class ConfiguredParts {
 public:
  ConfiguredParts(const PlanSources& sources, const std::string& module, PlanMarks& marks) noexcept
      : sources_(sources), module_(module), marks_(marks) {}

  /// Fills `unset` and `unsure` in the marks.
  void mark(const ValueReader& object, const ValueReader& expressions, SchemaItem schema) {
    in_body(object, {{expressions}, true}, schema);
    std::erase(marks_.unsure, node_of(if_literal(object)["id"]));
    std::erase(marks_.unset, node_of(if_literal(object)["id"]));
  }

 private:
  /// The blocks of the configuration that an object may come from.
  struct Bodies {
    std::vector<ValueReader> all{};
    bool is_complete = false;
  };

  void in_body(const ValueReader& object, const Bodies& bodies, SchemaItem schema) {
    for (const ObjectMember& member : if_literal(object).members()) {
      const SchemaItem item = schema[member.name];
      std::vector<ValueReader> arguments;
      Bodies nested;
      for (const ValueReader& body : bodies.all) {
        const ValueReader given = body[member.name];
        if (is_expression(given) && !item.is_block()) {
          if (!given["constant_value"].exists() || !given["constant_value"].is_null())
            arguments.push_back(given);
        } else if (given.is_object()) {
          nested.all.push_back(given);
        }
        for (const ValueReader block : given) nested.all.push_back(block);
      }
      if (!arguments.empty()) {
        const bool is_alone = bodies.is_complete && bodies.all.size() == 1;
        is_constant_ =
            std::ranges::all_of(
                arguments, [](const ValueReader& one) { return one["constant_value"].exists(); }) &&
            bodies.is_complete;
        // A provider may compute an attribute whose expression is null.
        in_argument(member.value, item,
                    is_alone && member.value.is_expr() &&
                        !sources_.may_be_null(arguments.front(), module_));
        is_constant_ = false;
      } else {
        in_other(member.value, item, bodies, std::move(nested));
      }
    }
  }

  void in_argument(const ValueReader& value, SchemaItem item, bool is_set) {
    if (value.is_expr() && !is_set && !item.is_required() && !item.is_read_only())
      (is_constant_ && item ? marks_.unset : marks_.unsure).push_back(node_of(value));
    // Only a nested attribute has parts that the provider fills in.
    if (value.is_expr() || (item && !item.is_nested_attribute())) return;
    const bool is_map = item.type().kind() == SchemaType::Kind::map;
    for (const ValueReader element : if_literal(value)) in_argument(element, item, true);
    for (const ObjectMember& member : if_literal(value).members()) {
      if (!is_map) in_argument(member.value, item[member.name], false);
      for (const ObjectMember& inner :
           is_map ? if_literal(member.value).members() : std::vector<ObjectMember>())
        in_argument(inner.value, item[inner.name], false);
    }
  }

  void in_other(const ValueReader& value, SchemaItem item, const Bodies& outer, Bodies nested) {
    const bool is_complete = outer.is_complete;
    if (value.is_expr()) {
      if (item.is_required() || item.is_read_only()) return;
      const bool is_unset = is_complete && nested.all.empty() && item && !item.is_block() &&
                            !item.is_attribute_as_blocks();
      (is_unset ? marks_.unset : marks_.unsure).push_back(node_of(value));
    } else if ((value.is_list() || value.is_object()) && value.empty()) {
      // If a sibling block has nested blocks of this name, their absence here is an empty list.
      if (is_complete || !nested.all.empty()) {
        marks_.unset.push_back(node_of(value));
      } else if (!item) {
        marks_.unsure.push_back(node_of(value));
      }
    } else if (item && !item.is_block() && !item.is_attribute_as_blocks()) {
      in_argument(value, item, true);
    } else {
      nested.is_complete = is_complete && are_all_written(nested, value, item);
      in_body(value, nested, item);
      // A list keeps the order of its blocks, so the nth element comes from the nth written block.
      const bool is_in_order = nested.is_complete && outer.all.size() == 1 && item.is_block() &&
                               item.nesting() == NestingMode::list;
      std::size_t index = 0;
      for (const ValueReader element : if_literal(value))
        in_body(element, is_in_order ? Bodies{{nested.all[index++]}, true} : nested, item);
    }
  }

  /// Returns whether the written blocks explain all of `value`, so that no `dynamic` block adds
  /// any.
  static bool are_all_written(const Bodies& written, const ValueReader& value, SchemaItem item) {
    if (written.all.size() == (value.is_list() ? value.size() : 1)) return true;
    if (item.type().kind() != SchemaType::Kind::set) return false;
    // A set holds equal blocks only once.
    std::set<std::string> distinct;
    for (const ValueReader& block : written.all) distinct.insert(block.json());
    return distinct.size() == if_literal(value).size();
  }

  static bool is_expression(const ValueReader& given) {
    return given.is_object() &&
           (given.empty() || given["constant_value"].exists() || given["references"].is_list());
  }

  const PlanSources& sources_;
  const std::string& module_;
  PlanMarks& marks_;
  /// Whether the argument in hand is a constant, so that its unknown parts come from the provider.
  bool is_constant_ = false;
};

}  // namespace tfpp::detail
