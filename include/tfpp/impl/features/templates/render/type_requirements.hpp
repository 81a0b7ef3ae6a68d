// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/features/templates/render/common_types.hpp>
#include <tfpp/impl/features/templates/render/term_types.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

/// A variable gives its value a type that a literal lacks. Most expressions treat `["a"]` like
/// `tolist(["a"])`, so a conversion is printed only where this file requires it.
namespace tfpp::detail {

/// Which details of a value's type affect the expression around it.
struct TypeRequirements {
  /// Whether an expression passed for a string variable must be wrapped in `tostring`.
  bool string_conversion = false;
  /// Whether a set must be written with `toset`, because a list would behave differently.
  bool set_conversion = false;
  /// Whether Terraform must find one type for the elements of each collection.
  bool common_element_type = false;
  /// Whether the whole type matters.
  bool exact_type = false;
  /// Whether that type must also fit the elements of other collections, as in `concat(a, b)`.
  bool unified_with_others = false;
  /// Whether only the elements are used, so the flags above apply to them. The term is not null.
  bool elements_only = false;
  /// Whether a set will do for a list, because nothing indexes the term or reads its keys.
  bool takes_set_for_list = false;
  /// Whether the term is the whole value of an argument that a provider converts to its own type.
  bool is_provider_argument = false;

  static constexpr TypeRequirements for_encoding() {
    return {.string_conversion = true, .set_conversion = true};
  }
  static constexpr TypeRequirements all() {
    return {.string_conversion = true,
            .set_conversion = true,
            .common_element_type = true,
            .exact_type = true};
  }

  [[nodiscard]] constexpr TypeRequirements of_part() const {
    return {string_conversion, set_conversion, common_element_type, exact_type,
            unified_with_others};
  }
  /// Returns the requirements for an input that is combined with others, as in `merge(a, b)`.
  [[nodiscard]] constexpr TypeRequirements of_combined_input() const {
    return {string_conversion, set_conversion, common_element_type, exact_type,
            common_element_type};
  }
  /// Returns the requirements for a collection whose elements have these requirements.
  [[nodiscard]] constexpr TypeRequirements of_collection() const {
    return {string_conversion, true, common_element_type, exact_type, unified_with_others, true};
  }

  [[nodiscard]] constexpr bool tells_list_from_set() const {
    return set_conversion && !takes_set_for_list;
  }

  constexpr void add(const TypeRequirements& other) {
    takes_set_for_list = !tells_list_from_set() && !other.tells_list_from_set();
    string_conversion |= other.string_conversion;
    set_conversion |= other.set_conversion;
    common_element_type |= other.common_element_type;
    exact_type |= other.exact_type;
    unified_with_others |= other.unified_with_others;
    is_provider_argument &= other.is_provider_argument;
  }
};

/// Returns whether calls such as `tolist` can give a value its type. Null and `[]` need a trick.
inline bool has_writable_type(const EvaluatedValue& value) {
  if (value.is_null()) return value.type().depth() == 1;
  if (value.type().is_collection() && value.size() == 0) return false;
  return std::ranges::all_of(value.elements(), has_writable_type);
}

/// A plan shows the type of an output whose value it knows, unless that is null.
inline TypeRequirements output_requirements(const Term& term) {
  if (term.has_constant_value() && !term.value.is_null() && has_writable_type(term.value))
    return TypeRequirements::all();
  return TypeRequirements::for_encoding();
}

/// Returns the requirements for an argument other than a local value or a `for_each`.
inline TypeRequirements argument_requirements(const ValuePlace& place, const Term& term) {
  const grammar::BlockType& row = place.block.row();
  if (row == grammar::output_block) return output_requirements(term);
  if (row == grammar::module_block) return {.set_conversion = true};
  if (!allows_unlisted_blocks(row) || place.role() != grammar::Role::none) return {};
  const TypeNeed level = need_of_provider(place);
  if (level == TypeNeed::exact) return TypeRequirements::all();
  if (level == TypeNeed::data) return TypeRequirements::for_encoding();
  return {.is_provider_argument = true};
}

inline bool may_gain_strings(const Term& term, const EvaluatedType& other,
                             const TypeRequirements& requirements) {
  return (requirements.string_conversion || requirements.exact_type) &&
         contains_kind(other, EvaluatedKind::string) && !has_only_strings(term);
}

/// Returns whether it may affect the surrounding expression that Terraform gives `term`, whose type
/// is unknown, the type that it has in common with `other`.
inline bool unifying_is_visible(const Term& term, const EvaluatedType& other,
                                const TypeRequirements& requirements) {
  if (may_gain_strings(term, other, requirements)) return true;
  if (other.is(EvaluatedKind::set) && may_be_tuple(term))
    return !requirements.is_provider_argument || kind_of(term) == EvaluatedKind::tuple;
  if (requirements.exact_type && other.is_collection()) return kind_of(term) != other.kind();
  if (!requirements.tells_list_from_set()) return false;
  if (other.is(EvaluatedKind::list) && may_be_set(term)) return true;
  if (other.depth() <= 2) return false;
  for (const EvaluatedType& part : part_types(other))
    if (contains_kind(part, EvaluatedKind::list) || contains_kind(part, EvaluatedKind::set))
      return !has_only_strings(term);
  return false;
}

/// Returns whether `term` converts `other` only if it is written with its type. A literal is no
/// list, and null or an empty collection shows no type at all.
inline bool needs_type_to_convert(const Term& term, const Term& other,
                                  const TypeRequirements& outer) {
  const EvaluatedValue& value = term.value;
  if (!value.has_known_type() || other.failure || !other.value.type().is_dynamic()) return false;
  const bool is_list_next_to_set = value.kind() == EvaluatedKind::list && may_be_set(other);
  if (!is_list_next_to_set && !value.is_null() && !is_empty_collection(value)) return false;
  return unifying_is_visible(other, value.type(), outer);
}

/// Returns whether `concat` may convert elements of unknown type. It does so only if all its
/// arguments are lists.
inline bool may_unify_lists(const Term& concat) {
  for (const TermPart& part : concat.parts())
    if (kind_of(part.term) == EvaluatedKind::tuple) return false;
  return concat.parts().size() > 1 && !concat.value.has_known_type() && !has_only_strings(concat);
}

/// Returns whether a call of `concat` has a list that takes part in that conversion, but would not
/// as a literal.
inline bool concat_needs_list_types(const Term& concat, const TypeRequirements& outer) {
  if (!outer.string_conversion || !may_unify_lists(concat)) return false;
  for (const TermPart& part : concat.parts()) {
    const EvaluatedValue& list = part.term.value;
    if (list.kind() != EvaluatedKind::list) continue;
    if (list.size() != 0 || contains_kind(list.type(), EvaluatedKind::string)) return true;
  }
  return false;
}

/// Returns the requirements for values that Terraform converts to one type.
inline TypeRequirements requirements_to_unify(const std::vector<EvaluatedType>& types,
                                              const TypeRequirements& outer) {
  if (unifying_changes_values(types)) return TypeRequirements::all();
  return {outer.string_conversion, true, true, outer.exact_type,
          outer.unified_with_others || types.size() > 1};
}

inline TypeRequirements requirements_to_compare(const EvaluatedValue& a, const EvaluatedValue& b) {
  for (const EvaluatedValue* const value : {&a, &b}) {
    const bool is_empty_string = value->has_content() && value->kind() == EvaluatedKind::string &&
                                 value->as_string().empty();
    if (value->is_null() || is_empty_string) return {};
  }
  if (a.type().is_primitive() || b.type().is_primitive()) return TypeRequirements::for_encoding();
  return TypeRequirements::all();
}

/// Returns the requirements for part `i` of an operator or a conditional.
inline TypeRequirements operand_requirements(const Term& operation, std::size_t i,
                                             const TypeRequirements& outer) {
  const SyntaxNode node = operation.node();
  if (node.op() == SyntaxOperator::equal || node.op() == SyntaxOperator::not_equal)
    return requirements_to_compare(operation.part(0).value, operation.part(1).value);
  if (node.kind() != SyntaxKind::conditional || i == 0) return {};
  const EvaluatedValue& other = operation.part(3 - i).value;
  if (other.is_null() && other.type().is_dynamic()) return outer.of_part();
  if (needs_type_to_convert(operation.part(i), operation.part(3 - i), outer))
    return TypeRequirements::all();
  // An empty tuple takes any element type.
  if (is_empty_collection(other) && other.type().depth() == 1)
    return requirements_to_unify({}, outer);
  return requirements_to_unify(types_of_parts(operation, 1), outer);
}

/// Finds the requirements for the arguments of a call.
class CallRequirements {
 public:
  CallRequirements(const Term& call, const TypeRequirements& outer)
      : call_(call), function_(find_function(call.content->function)), untyped_(of_untyped(outer)) {
    if (is("contains jsonencode setintersection setsubtract setunion toset yamlencode"))
      untyped_.takes_set_for_list = true;
  }

  [[nodiscard]] TypeRequirements of(std::size_t i) const {
    // A provider's function converts its arguments as a resource does.
    if (function_ == nullptr) return TypeRequirements::for_encoding();
    const FunctionSignature signature = function_->signature();
    if (i >= signature.count && !signature.is_variadic) return TypeRequirements::all();
    if (!signature.parameter(i).type.contains("any")) return {};
    // Other functions give up on a null without a type.
    const bool takes_bare_null = function_->traits.takes_unknown_type || is("can try");
    if (call_.part(i).value.is_null() && !takes_bare_null) return TypeRequirements::all();
    return untyped_;
  }

 private:
  [[nodiscard]] bool is(std::string_view names) const {
    return grammar::has_word(names, call_.content->function);
  }

  /// Returns the requirements for the parameters that take any type.
  [[nodiscard]] TypeRequirements of_untyped(const TypeRequirements& outer) const {
    if (is("can tostring")) return {};
    if (is("length")) return {.elements_only = true};
    if (is("format formatlist jsonencode sum templatefile templatestring tobool tonumber "
           "yamlencode"))
      return TypeRequirements::for_encoding();
    if (is("ephemeralasnull nonsensitive sensitive try")) return outer;
    if (is("contains index") && call_.parts().size() == 2)
      return requirements_to_compare(any_element_of(call_.part(0).value), call_.part(1).value);
    if (is("coalesce") && coalesce_needs_types(outer)) return TypeRequirements::all();
    if (is("concat") && concat_needs_list_types(call_, outer)) return TypeRequirements::all();
    if (is("chunklist coalesce tolist tomap"))
      return requirements_to_unify(types_of_parts(call_), outer);
    if (is("distinct setintersection setproduct setsubtract setunion toset"))
      return of_set_function(outer);
    if (is("concat") && unifying_changes_values(types_of_parts(call_)))
      return of_mixed_concat(outer);
    if (is("lookup") && converts_default(outer)) return TypeRequirements::all();
    if (is("coalescelist concat element flatten keys lookup merge one reverse slice values zipmap"))
      return of_forwarded_elements(outer);
    return TypeRequirements::all();
  }

  [[nodiscard]] bool coalesce_needs_types(const TypeRequirements& outer) const {
    for (const TermPart& unknown : call_.parts()) {
      if (!unknown.term.value.type().is_dynamic() || has_only_strings(unknown.term)) continue;
      for (const TermPart& part : call_.parts())
        if (needs_type_to_convert(part.term, unknown.term, outer)) return true;
      break;
    }
    return false;
  }

  [[nodiscard]] TypeRequirements of_forwarded_elements(const TypeRequirements& outer) const {
    if (outer.exact_type || outer.common_element_type || is("merge"))
      return outer.of_combined_input();
    return outer.of_collection();
  }

  [[nodiscard]] TypeRequirements of_mixed_concat(const TypeRequirements& outer) const {
    for (const TermPart& part : call_.parts())
      if (part.term.value.kind() == EvaluatedKind::tuple) return of_forwarded_elements(outer);
    return TypeRequirements::all();
  }

  [[nodiscard]] TypeRequirements of_set_function(const TypeRequirements& outer) const {
    std::vector<EvaluatedType> elements;
    for (const TermPart& part : call_.parts())
      if (part.term.value.type().is_sequence())
        elements.append_range(part_types(part.term.value.type()));
    return requirements_to_unify(elements, outer);
  }

  [[nodiscard]] bool converts_default(const TypeRequirements& outer) const {
    if (call_.parts().size() != 3 || call_.part(0).value.kind() != EvaluatedKind::map) return false;
    // An argument that converts its value takes "80" like 80, but takes only "0" and "1" for a
    // bool.
    const std::optional<std::string> text = string_of(call_.part(2));
    const bool has_strings = call_.part(0).value.type().element().is(EvaluatedKind::string);
    if (!outer.string_conversion && !outer.common_element_type && has_strings && text &&
        text != "0" && text != "1")
      return false;
    return unifying_changes_values(
        {call_.part(0).value.type().element(), call_.part(2).value.type()});
  }

  const Term& call_;
  const BuiltInFunction* function_;
  TypeRequirements untyped_;
};

/// Whether a list or an object needs a conversion call, and the requirements for its parts.
struct CompoundRequirements {
  CompoundRequirements(const Term& compound, const TypeRequirements& requirements)
      : parts(requirements.of_part()) {
    const EvaluatedValue& value = compound.value;
    const bool is_unified = requirements.common_element_type && !requirements.elements_only;
    const bool is_record =
        value.kind() == EvaluatedKind::object && shared_type(value.elements()).is_dynamic();
    needs_conversion_call =
        value.type().is_collection() && requirements.exact_type && !requirements.elements_only;
    if (value.kind() == EvaluatedKind::set)
      needs_conversion_call = requirements.set_conversion || !is_in_order(compound);
    if (needs_conversion_call) parts.add({.set_conversion = true, .common_element_type = true});
    if ((needs_conversion_call || is_unified) && !is_record && value.size() > 1 &&
        !parts.exact_type)
      parts.unified_with_others |= !unify_without_types(value.elements());
    if (parts.unified_with_others && !parts.exact_type && has_null_for_compound(value))
      parts = TypeRequirements::all();
  }

  /// Returns whether a part of `value` is null in place of a collection or an object.
  static bool has_null_for_compound(const EvaluatedValue& value) {
    for (const EvaluatedValue& element : value.elements())
      if (has_null_for_compound(element)) return true;
    return value.is_null() && value.type().depth() > 1;
  }

  [[nodiscard]] TypeRequirements of(const TermPart& part) const {
    return part.needs_exact_type ? TypeRequirements::all() : parts;
  }

  /// Returns whether the parts of a set are its elements, so that a list of them means the same.
  static bool is_in_order(const Term& set) {
    if (set.parts().size() != set.value.size()) return false;
    for (std::size_t i = 0; set.value.size() > 1 && i < set.value.size(); ++i)
      if (equal(set.part(i).value, set.value.elements()[i]) != true) return false;
    return true;
  }

  /// Whether it needs `tolist`, `tomap` or `toset`.
  bool needs_conversion_call = false;
  TypeRequirements parts;
};

}  // namespace tfpp::detail
