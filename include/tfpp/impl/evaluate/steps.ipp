// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Evaluates references and traversal steps: attributes, indexes and splats.
namespace tfpp::detail {

/// An index into an unknown object has the type of the attribute, which must exist.
inline constexpr grammar::Since typed_object_index_since{{1, 15}, grammar::never};

/// Explains a missing attribute that is the first column of a spreadsheet's CSV file.
inline std::string_view byte_order_hint(const EvaluatedType& object, std::string_view name) {
  if (object.find(joined({"\xEF\xBB\xBF", name})) == object.attributes().size()) return {};
  return " A byte order mark precedes that name; save the data file without it.";
}

/// A range of a node's steps.
struct TreeEvaluator::Steps {
  SyntaxNode node;
  SyntaxNode::Iterator first{};
  SyntaxNode::Iterator end{};
  /// The number of errors before the node was evaluated.
  std::size_t problems = 0;
};

/// Returns true if a step after a splat applies to each element.
inline bool belongs_to_splat(const SyntaxNode& splat, const SyntaxNode& step) noexcept {
  if (!splat.is_attribute_only()) return true;
  return step.kind() == SyntaxKind::attribute ||
         (step.kind() == SyntaxKind::index && Access::has(step, dotted));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::reference(const SyntaxNode& node) {
  const Steps all{node, node.begin(), node.end(), problems_.size()};
  if (const EvaluatedValue* local = variable(node.text()))
    return steps(EvaluatedValue(*local), all);
  ReferencedValue found = scope_.value_of(node);
  Steps rest = all;
  for (std::size_t i = 0; i < found.steps && rest.first != rest.end; ++i) ++rest.first;
  return steps(std::move(found.value), rest);
}

TFPP_INLINE const EvaluatedValue* TreeEvaluator::variable(std::string_view name) const noexcept {
  for (std::size_t i = variables_.size(); i > 0; --i) {
    if (variables_[i - 1].name == name) return &variables_[i - 1].value;
  }
  return nullptr;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::postfix(const SyntaxNode& node) {
  Steps rest{node, node.begin(), node.end(), problems_.size()};
  EvaluatedValue start = value(*rest.first);
  ++rest.first;
  return steps(std::move(start), rest);
}

TFPP_INLINE EvaluatedValue TreeEvaluator::steps(EvaluatedValue at, const Steps& all) {
  for (SyntaxNode::Iterator step = all.first; step != all.end;) {
    const SyntaxNode current = *step;
    ++step;
    // A part of an unknown value is unknown for the same reason.
    const std::uint32_t origin = Access::origin(at);
    // In a splat, this may be one element of a known list.
    if (!at.is_known()) ++open_results_;
    switch (current.kind()) {
      case SyntaxKind::attribute:
        at = attribute(current, at);
        if (origin != 0) Access::set_origin(at, origin);
        break;
      case SyntaxKind::index: {
        const EvaluatedValue key = value(*current.begin());
        at = index(current, at, key);
        if (origin != 0 && key.is_wholly_known()) Access::set_origin(at, origin);
        break;
      }
      default: {
        Steps each{all.node, step, step, problems_.size()};
        while (each.end != all.end && belongs_to_splat(current, *each.end)) ++each.end;
        step = each.end;
        at = problems_.size() == all.problems ? splat(at, current, each) : EvaluatedValue();
      }
    }
  }
  return at;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::fail_step(const SyntaxNode& step, const Rule& rule,
                                                    std::string detail) {
  report(SyntaxPlace{step.begin_offset(), step.end_offset()}, rule, std::move(detail));
  return {};
}

// ---- attributes

inline std::string no_attributes_detail(const EvaluatedType& type) {
  using enum EvaluatedKind;
  std::string detail =
      joined({"This is ", with_article(type.name()), ", which has no attributes."});
  const bool has_objects = (type.is(list) || type.is(set)) && type.element().is(object);
  if (!has_objects) return detail;
  return detail +
         (type.is(set)
              ? " Use [*] to select all of its elements."
              : " Select one element with an index such as [0], or all elements with [*].");
}

TFPP_INLINE EvaluatedValue TreeEvaluator::attribute(const SyntaxNode& step,
                                                    const EvaluatedValue& from) {
  using enum EvaluatedKind;
  const std::string_view name = step.text();
  if (from.is_null()) {
    return fail_step(step, rules::null_attribute,
                     joined({"This is null, which has no attribute ", quoted_text(name),
                             ". Use try() to provide a fallback."}));
  }
  if (from.type().is_dynamic()) return with_marks(EvaluatedValue(), marks_of(from));
  if (from.kind() == object) {
    const std::size_t i = from.type().find(name);
    if (i == from.type().attributes().size()) return fail_missing_attribute(step, from.type());
    return with_marks((from.is_known() ? from.elements()[i]
                                       : EvaluatedValue::unknown(from.type().attributes()[i].type)),
                      marks_of(from));
  }
  if (from.kind() == map) {
    if (!from.is_known())
      return with_marks(EvaluatedValue::unknown(from.type().element()), marks_of(from));
    const std::size_t i = from.find(name);
    if (i != from.size()) return with_marks(from.elements()[i], marks_of(from));
    return fail_step(step, rules::missing_map_element,
                     joined({"There is no key ", quoted_text(name),
                             " in the map. Use lookup() to provide a default."}));
  }
  return fail_step(step, rules::unsupported_attribute, no_attributes_detail(from.type()));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::fail_missing_attribute(const SyntaxNode& step,
                                                                 const EvaluatedType& object) {
  std::string detail = joined({"There is no attribute ", quoted_text(step.text()),
                               " in the object.", byte_order_hint(object, step.text())});
  if (!scope_.is_provider_object(object))
    return fail_step(step, rules::unsupported_attribute, std::move(detail));
  SimilarNames similar(step.text());
  for (const EvaluatedType::Attribute& attribute : object.attributes())
    similar.consider(attribute.name);
  fail_step(step, rules::unsupported_attribute, detail + similar.suggestion());
  latent_.push_back(problems_.back());
  return {};
}

// ---- indexes

TFPP_INLINE EvaluatedValue TreeEvaluator::index(const SyntaxNode& step, const EvaluatedValue& from,
                                                const EvaluatedValue& key) {
  using enum EvaluatedKind;
  if (from.is_null()) {
    return fail_step(step, rules::null_index,
                     "This is null, which has no elements. Use try() to provide a fallback.");
  }
  if (key.is_null()) return fail_index(step, "The index is null; it must be a number or a string.");
  if (key.type().is_dynamic() || from.type().is_dynamic())
    return with_marks(EvaluatedValue::unknown(any_element(from.type())), marks_of(from));
  switch (from.kind()) {
    case list:
    case tuple:
      return element(step, from, key);
    case map:
    case object:
      return member(step, from, key);
    case set:
      return fail_index(
          step,
          "A set cannot be indexed. Select all elements with [*], or convert it with tolist().");
    default:
      return fail_index(
          step, joined({"This is ", with_article(from.type().name()), ", which has no elements."}));
  }
}

/// Returns the type of the element at an unknown index. Terraform knows nothing about it, but the
/// objects that one schema describes are all alike.
TFPP_INLINE EvaluatedType TreeEvaluator::any_element(const EvaluatedType& from) {
  if (from.elements().empty() && from.attributes().empty()) return {};
  const EvaluatedType& first =
      from.elements().empty() ? from.attributes().front().type : from.element();
  return scope_.is_provider_object(first) ? from.shared_element() : EvaluatedType();
}

TFPP_INLINE EvaluatedValue TreeEvaluator::element(const SyntaxNode& step,
                                                  const EvaluatedValue& from,
                                                  const EvaluatedValue& key) {
  const Converted place = converted(key, EvaluatedType::number());
  if (!place.ok()) return fail_index(step, place.problem->about("The index"));
  const bool is_list = from.kind() == EvaluatedKind::list;
  if (!place.value.is_known() || (is_list && !from.is_known())) {
    return with_marks(
        EvaluatedValue::unknown(is_list ? from.type().element() : any_element(from.type())),
        marks_of(from));
  }
  // A tuple's length is known even if its elements are not.
  const std::size_t size = is_list ? from.size() : from.type().elements().size();
  const EvaluatedNumber& number = place.value.as_number();
  if (!number.is_integer())
    return fail_index(step, "The index is a fraction; it must be a whole number.");
  if (number.is_negative())
    return fail_index(step, "The index is negative; elements are numbered from 0.");
  const auto i = number.integer();
  const std::size_t at = i && std::cmp_less(*i, size) ? static_cast<std::size_t>(*i) : size;
  if (at < size) {
    return with_marks((from.is_known() ? from.elements()[at]
                                       : EvaluatedValue::unknown(from.type().elements()[at])),
                      marks_of(from) | marks_of(key));
  }
  const std::string count = size == 0 ? "no elements" : std::to_string(size) + ", numbered from 0";
  return fail_missing_element(step, marks_of(from) | marks_of(key),
                              joined({"There is no element ", number.text(), ": the ",
                                      is_list ? "list" : "tuple", " has ", count, "."}));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::member(const SyntaxNode& step, const EvaluatedValue& from,
                                                 const EvaluatedValue& key) {
  const Converted name = converted(key, EvaluatedType::string());
  if (!name.ok()) return fail_index(step, name.problem->about("The index"));
  const bool is_map = from.kind() == EvaluatedKind::map;
  const auto is_typed = [&] {
    const std::optional<grammar::Target> target = scope_.target();
    return !is_map && target && grammar::available(typed_object_index_since, *target);
  };
  if (!name.value.is_known() || (!from.is_known() && !is_typed())) {
    return with_marks(
        EvaluatedValue::unknown(is_map ? from.type().element() : any_element(from.type())),
        marks_of(from));
  }
  const std::string& text = name.value.as_string();
  budget_.spend(text.size() / 256);
  if (!from.is_known()) {
    const std::vector<EvaluatedType::Attribute>& all = from.type().attributes();
    if (const std::size_t i = from.type().find(text); i != all.size())
      return with_marks(EvaluatedValue::unknown(all[i].type), marks_of(from));
  } else if (const std::size_t i = from.find(text); i != from.size()) {
    return with_marks(from.elements()[i],
                      marks_of(from) | (is_map ? marks_of(key) : EvaluatedMarks::none));
  }
  return fail_missing_element(
      step, marks_of(from) | marks_of(key),
      is_map ? joined({"There is no key ", quoted_text(text), " in the map."})
             : joined({"There is no attribute ", quoted_text(text), " in the object.",
                       byte_order_hint(from.type(), text)}));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::fail_index(const SyntaxNode& step, std::string detail) {
  return fail_step(step, rules::invalid_index, std::move(detail));
}

/// @param marks the marks of the value and the index; if there are any, the detail is hidden
TFPP_INLINE EvaluatedValue TreeEvaluator::fail_missing_element(const SyntaxNode& step,
                                                               EvaluatedMarks marks,
                                                               std::string detail) {
  const std::string hidden = "There is no such element.";
  const bool is_public = marks == EvaluatedMarks::none;
  return fail_index(step, is_public ? worded({std::move(detail), hidden}) : hidden);
}

// ---- splats

TFPP_INLINE EvaluatedValue TreeEvaluator::splat(const EvaluatedValue& from,
                                                const SyntaxNode& marker, const Steps& each) {
  const bool is_sequence = from.type().is_sequence();
  if (from.is_null()) {
    if (!is_sequence) return with_marks(EvaluatedValue::tuple({}), marks_of(from));
    report(SyntaxPlace{places_.inner(each.node).begin, marker.begin_offset()}, rules::null_splat,
           "A splat cannot be applied to null. Use coalesce() to provide a fallback.");
    return {};
  }
  if (from.type().is_dynamic()) return with_marks(EvaluatedValue(), marks_of(from));
  const bool is_typed = from.kind() == EvaluatedKind::list || from.kind() == EvaluatedKind::set;
  if (!from.is_known() && is_sequence) {
    const EvaluatedValue all = EvaluatedValue::unknown(splat_type(from.type(), each))
                                   .within(from.bounds().value_or(EvaluatedValue::Bounds()))
                                   .never_null();
    budget_.spend(cost::element * all.size());
    return with_marks(all, marks_of(from));
  }
  budget_.spend(cost::collection);
  const std::vector<EvaluatedValue> alone{from};
  std::vector<EvaluatedValue> results;
  const std::size_t before = problems_.size();
  for (const EvaluatedValue& element : is_sequence ? from.elements() : alone) {
    if (!budget_.spend(cost::element)) return {};
    results.push_back(steps(element, {each.node, each.first, each.end, problems_.size()}));
  }
  // An unknown scalar may be null, so the result has zero or one elements.
  if (!from.is_never_null() || !from.has_known_order())
    return with_marks(EvaluatedValue(), marks_of(from));
  if (problems_.size() != before) return failed_splat(from, each);
  if (!is_typed) return with_marks(EvaluatedValue::tuple(std::move(results)), marks_of(from));
  if (results.empty()) {
    return with_marks(EvaluatedValue::list(splat_type(from.type(), each).element(), {}),
                      marks_of(from));
  }
  EvaluatedType type = shared_type(results);
  // Terraform rejects results whose types are known to differ.
  if (type.is_dynamic() && !results.front().type().is_dynamic() && from.has_known_type()) return {};
  return with_marks(EvaluatedValue::list(std::move(type), std::move(results)), marks_of(from));
}

/// Infers the result type of a splat by applying its steps to unknown elements.
TFPP_INLINE EvaluatedType TreeEvaluator::splat_type(const EvaluatedType& from, const Steps& each) {
  const auto type_of = [&](const EvaluatedType& element) {
    return steps(EvaluatedValue::unknown(element),
                 {each.node, each.first, each.end, problems_.size()})
        .type();
  };
  if (from.is(EvaluatedKind::list) || from.is(EvaluatedKind::set))
    return EvaluatedType::list(type_of(from.element()));
  std::vector<EvaluatedType> types;
  if (!from.is(EvaluatedKind::tuple)) return EvaluatedType::tuple({type_of(from)});
  for (const EvaluatedType& element : from.elements()) {
    if (!budget_.spend()) return {};
    types.push_back(type_of(element));
  }
  return EvaluatedType::tuple(std::move(types));
}

/// Returns the result of a splat whose errors were already reported. Its type is still useful.
TFPP_INLINE EvaluatedValue TreeEvaluator::failed_splat(const EvaluatedValue& from,
                                                       const Steps& each) {
  const Problems reported = problems_;
  EvaluatedValue result = EvaluatedValue::unknown(splat_type(from.type(), each));
  problems_ = reported;
  return with_marks(result, marks_of(from));
}

}  // namespace tfpp::detail
