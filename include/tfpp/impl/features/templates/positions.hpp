// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/view/walk.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>

#include <cstdint>
#include <string_view>

/// What the place of a value in its block means for filling and rendering.
namespace tfpp::detail {

/// How much of a value's type matters where it is used.
enum class TypeNeed : std::uint8_t {
  exact,
  /// Only the types of the elements, and whether it is a set, as in `for_each`.
  elements,
  /// Only what JSON shows, and whether it is a set.
  data,
  /// Like `data`, and the value is converted there, so it needs no `tostring`.
  converted,
};

/// Returns the need of an argument that a provider or a backend defines.
inline TypeNeed need_of_provider(const ValuePlace& place) {
  if (!is_built_in_resource(place.block)) return TypeNeed::converted;
  // Another type would replace the resource.
  if (place.name == "triggers_replace") return TypeNeed::exact;
  return TypeNeed::data;
}

/// Like `role_of`. A template may also have variables where only some targets evaluate a string of
/// JSON, as in a backend.
inline TextRole role_in_template(ValueRef value, grammar::Reading reading, bool is_key) {
  if (!value.is_text() && !value.is_expression()) return TextRole::data;
  if (is_gated(reading) && value.is_text() && value.is_verbatim()) return TextRole::template_text;
  return role_of(value, reading, is_key);
}

/// Returns whether a member `"//"` in the value at `place` is taken for a nested block's comment.
inline bool may_have_json_comments(const ValuePlace& place) {
  if (!place.block || place.is_data || usually_names_map(place.name)) return false;
  return allows_unlisted_blocks(place.block.row()) && place.name != "for_each" &&
         !is_built_in_resource(place.block);
}

/// Returns whether a value is in such a comment.
inline bool is_json_comment(const ValuePosition& at) {
  return may_have_json_comments(place_of(at.value)) && at.path.contains("[\"//\"]");
}

inline ParsedSyntax parse_as(TextRole role, std::string_view text) {
  if (role == TextRole::template_text) return parse_template(text);
  return parse_expression(text);
}

/// Returns the expression that has `value` between two pieces of native syntax.
inline Value between(std::string_view before, const Value& value, std::string_view after) {
  return Expr(ExprView{joined({before, to_native(value), after}), Precedence::logical_and});
}

/// Terraform rejects a `condition` that refers to nothing, so this adds a reference if needed.
inline Value with_reference(const Value& condition) {
  if (!references(to_expr(condition)).empty()) return condition;
  return between("path.module != \"\" && (", condition, ")");
}

}  // namespace tfpp::detail
