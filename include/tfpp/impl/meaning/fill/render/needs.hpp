// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/meaning/fill/render/common_types.hpp>
#include <tfpp/impl/meaning/fill/render/term.hpp>

#include <cstddef>
#include <string_view>
#include <vector>

/// A variable gives its value a type that a literal lacks. Most places cannot tell `["a"]` from
/// `tolist(["a"])`, so a type is spelled only where this file says that it is needed.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// What the place of a term can see of its type.
struct Need {
  /// Whether an expression that was given for a string must be made one.
  bool strings = false;
  /// Whether a set differs from a list.
  bool sets = false;
  /// Whether Terraform must find one type for the elements of each collection.
  bool unifiable = false;
  /// Whether the whole type matters.
  bool exact = false;
  /// Whether Terraform must find one type for those elements and others that are not seen here.
  bool pooled = false;
  /// Whether only the elements are used, so that the above holds for them. The term is not null.
  bool elements_only = false;

  static constexpr Need data() { return {.strings = true, .sets = true}; }
  static constexpr Need all() {
    return {.strings = true, .sets = true, .unifiable = true, .exact = true};
  }

  [[nodiscard]] constexpr Need of_part() const { return {strings, sets, unifiable, exact, pooled}; }
  /// Returns the need of one of several terms from which Terraform builds this one.
  [[nodiscard]] constexpr Need of_share() const {
    return {strings, sets, unifiable, exact, unifiable};
  }
  /// Returns the need of a collection whose elements have this one.
  [[nodiscard]] constexpr Need of_collection() const {
    return {strings, true, unifiable, exact, pooled, true};
  }

  constexpr void add(const Need& other) {
    strings |= other.strings;
    sets |= other.sets;
    unifiable |= other.unifiable;
    exact |= other.exact;
    pooled |= other.pooled;
  }
};

/// Returns whether calls such as `tolist` can give a value its type. Null and `[]` need a trick.
inline bool has_writable_type(const EvaluatedValue& value) {
  if (value.is_null()) return value.type().depth() == 1;
  if (value.type().is_collection() && value.size() == 0) return false;
  for (const EvaluatedValue& element : value.elements())
    if (!has_writable_type(element)) return false;
  return true;
}

/// A plan shows the type of an output whose value it knows, unless that is null.
inline Need need_of_output(const Term& term) {
  if (term.is_decided() && !term.value.is_null() && has_writable_type(term.value))
    return Need::all();
  return Need::data();
}

/// Returns the need of an argument other than a local value or a `for_each`.
inline Need need_of_argument(const ValuePlace& place, const Term& term) {
  const grammar::BlockType& row = place.block.row();
  if (row == grammar::output_block) return need_of_output(term);
  if (row == grammar::module_block) return {.sets = true};
  if (grammar::unlisted_block(row) == nullptr || place.role() != grammar::Role::none) return {};
  const TypeNeed need = need_of_provider(place);
  if (need == TypeNeed::exact) return Need::all();
  if (need == TypeNeed::data) return Need::data();
  return {};
}

inline std::vector<EvaluatedType> types_of_parts(const Term& term, std::size_t first = 0) {
  std::vector<EvaluatedType> types;
  for (std::size_t i = first; i < term.parts().size(); ++i)
    types.push_back(term.part(i).value.type());
  return types;
}

/// Returns the need of values that Terraform converts to one type.
inline Need need_to_unify(const std::vector<EvaluatedType>& types, const Need& outer) {
  if (unifying_changes_values(types)) return Need::all();
  return {outer.strings, true, true, outer.exact, outer.pooled || types.size() > 1};
}

inline Need need_to_compare(const EvaluatedValue& a, const EvaluatedValue& b) {
  for (const EvaluatedValue* const value : {&a, &b}) {
    const bool is_empty_string = value->has_content() && value->kind() == EvaluatedKind::string &&
                                 value->as_string().empty();
    if (value->is_null() || is_empty_string) return {};
  }
  if (a.type().is_primitive() || b.type().is_primitive()) return Need::data();
  return Need::all();
}

/// Returns the need of part `i` of an operator or a conditional.
inline Need need_of_operand(const Term& operation, std::size_t i, const Need& outer) {
  const SyntaxNode node = operation.node();
  if (node.op() == SyntaxOperator::equal || node.op() == SyntaxOperator::not_equal)
    return need_to_compare(operation.part(0).value, operation.part(1).value);
  if (node.kind() != SyntaxKind::conditional || i == 0) return {};
  const EvaluatedValue& other = operation.part(3 - i).value;
  if (other.is_null() && other.type().is_dynamic()) return outer.of_part();
  // An empty tuple takes any element type.
  if (is_empty_collection(other) && other.type().depth() == 1) return need_to_unify({}, outer);
  return need_to_unify(types_of_parts(operation, 1), outer);
}

/// Finds the needs of the arguments of a call.
class ArgumentNeeds {
 public:
  ArgumentNeeds(const Term& call, const Need& outer)
      : call_(call),
        function_(find_function(call.content->function)),
        untyped_(of_untyped(outer)) {}

  [[nodiscard]] Need of(std::size_t i) const {
    // A provider's function converts its arguments as a resource does.
    if (function_ == nullptr) return Need::data();
    const FunctionSignature signature = function_->signature();
    if (i >= signature.count && !signature.is_variadic) return Need::all();
    if (signature.parameter(i).type.find("any") == std::string_view::npos) return {};
    // Other functions give up on a null without a type.
    const bool takes_bare_null = function_->traits.takes_unknown_type || is("can try");
    if (call_.part(i).value.is_null() && !takes_bare_null) return Need::all();
    return untyped_;
  }

 private:
  [[nodiscard]] bool is(std::string_view names) const {
    return grammar::has_word(names, call_.content->function);
  }

  /// Returns the need of the parameters that take any type.
  [[nodiscard]] Need of_untyped(const Need& outer) const {
    if (is("can tostring")) return {};
    if (is("length")) return {.elements_only = true};
    if (is("format formatlist jsonencode sum templatefile templatestring tobool tonumber "
           "yamlencode"))
      return Need::data();
    if (is("ephemeralasnull nonsensitive sensitive try")) return outer;
    if (is("contains index") && call_.parts().size() == 2)
      return need_to_compare(any_element_of(call_.part(0).value), call_.part(1).value);
    if (is("chunklist coalesce tolist tomap")) return need_to_unify(types_of_parts(call_), outer);
    if (is("distinct setintersection setproduct setsubtract setunion toset"))
      return of_set_function(outer);
    if (is("concat") && unifying_changes_values(types_of_parts(call_)))
      return of_mixed_concat(outer);
    if (is("lookup") && converts_default(outer)) return Need::all();
    if (is("coalescelist concat element flatten keys lookup merge one reverse slice values zipmap"))
      return passed_on(outer);
    return Need::all();
  }

  [[nodiscard]] Need passed_on(const Need& outer) const {
    if (outer.exact || outer.unifiable || is("merge")) return outer.of_share();
    return outer.of_collection();
  }

  [[nodiscard]] Need of_mixed_concat(const Need& outer) const {
    for (const TermPart& part : call_.parts())
      if (part.term.value.kind() == EvaluatedKind::tuple) return passed_on(outer);
    return Need::all();
  }

  [[nodiscard]] Need of_set_function(const Need& outer) const {
    std::vector<EvaluatedType> elements;
    for (const TermPart& part : call_.parts())
      if (part.term.value.type().is_sequence()) append_part_types(elements, part.term.value.type());
    return need_to_unify(elements, outer);
  }

  [[nodiscard]] bool converts_default(const Need& outer) const {
    if (call_.parts().size() != 3 || call_.part(0).value.kind() != EvaluatedKind::map) return false;
    // A place that converts takes "80" like 80, but takes only "0" and "1" for a bool.
    const std::optional<std::string> text = string_of(call_.part(2));
    const bool has_strings = call_.part(0).value.type().element().is(EvaluatedKind::string);
    if (!outer.strings && !outer.unifiable && has_strings && text && text != "0" && text != "1")
      return false;
    return unifying_changes_values(
        {call_.part(0).value.type().element(), call_.part(2).value.type()});
  }

  const Term& call_;
  const BuiltInFunction* function_;
  Need untyped_;
};

/// How a list or an object is spelled at a place.
struct CompoundNeed {
  CompoundNeed(const Term& compound, const Need& need) : parts(need.of_part()) {
    const EvaluatedValue& value = compound.value;
    const bool is_unified = need.unifiable && !need.elements_only;
    const bool is_record =
        value.kind() == EvaluatedKind::object && shared_type(value.elements()).is_dynamic();
    is_cast = value.type().is_collection() && need.exact && !need.elements_only;
    if (value.kind() == EvaluatedKind::set) is_cast = need.sets || !is_in_order(compound);
    if (is_cast) parts.add({.sets = true, .unifiable = true});
    if ((is_cast || is_unified) && !is_record && value.size() > 1 && !parts.exact)
      parts.pooled |= !unify_without_types(value.elements());
    if (parts.pooled && !parts.exact && has_null_for_compound(value)) parts = Need::all();
  }

  /// Returns whether a part of `value` is null in place of a collection or an object.
  static bool has_null_for_compound(const EvaluatedValue& value) {
    for (const EvaluatedValue& element : value.elements())
      if (has_null_for_compound(element)) return true;
    return value.is_null() && value.type().depth() > 1;
  }

  [[nodiscard]] Need of(const TermPart& part) const { return part.is_exact ? Need::all() : parts; }

  /// Returns whether the parts of a set are its elements, so that a list of them means the same.
  static bool is_in_order(const Term& set) {
    if (set.parts().size() != set.value.size()) return false;
    for (std::size_t i = 0; set.value.size() > 1 && i < set.value.size(); ++i)
      if (equal(set.part(i).value, set.value.elements()[i]) != true) return false;
    return true;
  }

  /// Whether it needs `tolist`, `tomap` or `toset`.
  bool is_cast = false;
  Need parts;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
