// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/features/check/module/schema_types.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns a member of an object or a map, or null.
inline const EvaluatedValue* evaluated_member(const EvaluatedValue& object, std::string_view name) {
  if (!object.has_content() || !grammar::has_keys(object.kind())) return nullptr;
  const std::size_t i = object.find(name);
  return i == object.size() ? nullptr : &object.elements()[i];
}

/// Returns a tuple or an object like the collection `value`, with other elements.
inline EvaluatedValue shaped_like(const EvaluatedValue& value,
                                  std::vector<EvaluatedValue> elements) {
  if (value.type().is_sequence()) return EvaluatedValue::tuple(std::move(elements));
  std::vector<EvaluatedValue::Member> members;
  members.reserve(elements.size());
  for (std::size_t i = 0; i < elements.size(); ++i)
    members.push_back({value.key(i), std::move(elements[i])});
  return EvaluatedValue::object(std::move(members));
}

/// Converts a mocked value. Unlike in `convert`, an object may lack attributes, which are then
/// unknown.
/// @param is_strict whether other attributes are an error, and not dropped
inline Converted fitted(const EvaluatedValue& value, const EvaluatedType& type,
                        bool is_strict = false) {
  if (type.is_dynamic()) return {value, {}};
  const bool is_object = type.is(EvaluatedKind::object);
  if (!value.has_content() || value.type().is_primitive() || !(is_object || type.is_collection()) ||
      value.type().is_sequence() != type.is_sequence())
    return convert(value, type);
  std::vector<EvaluatedValue> parts;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const std::size_t at = is_object ? type.find(value.key(i)) : 0;
    if (is_object && at == type.attributes().size()) {
      parts.emplace_back();
      if (!is_strict) continue;
      SimilarNames similar(value.key(i));
      for (const EvaluatedType::Attribute& known : type.attributes()) similar.consider(known.name);
      const std::string hint =
          similar.best().empty() ? "" : joined({" (did you mean \"", similar.best(), "\"?)"});
      return {
          {},
          ConversionProblem{joined({"there is no attribute ", quoted_text(value.key(i)), hint})}};
    }
    Converted part = fitted(value.elements()[i],
                            is_object ? type.attributes()[at].type : type.element(), is_strict);
    if (!part.ok()) {
      part.problem->path.insert(0, is_object ? "." + value.key(i) : "[*]");
      return part;
    }
    parts.push_back(std::move(part.value));
  }
  if (!is_object)
    return convert(with_marks(shaped_like(value, std::move(parts)), marks_of(value)), type);
  std::vector<EvaluatedValue::Member> members;
  for (const EvaluatedType::Attribute& wanted : type.attributes()) {
    const std::size_t i = value.find(wanted.name);
    members.push_back(
        {wanted.name, i == value.size() ? EvaluatedValue::unknown(wanted.type) : parts[i]});
  }
  return {with_marks(EvaluatedValue::object(std::move(members)), marks_of(value)), {}};
}

/// Returns `value` with an empty collection for each unknown one, as a test makes them up.
inline EvaluatedValue with_empty_collections(const EvaluatedValue& value) {
  const EvaluatedType& type = value.type();
  if (!value.is_known() && type.is_collection())
    return with_marks(convert(shaped_like(value, {}), type).value, marks_of(value));
  if (!value.is_known() && type.is(EvaluatedKind::object))
    return with_marks(with_empty_collections(fitted(EvaluatedValue::object({}), type).value),
                      marks_of(value));
  if (!value.has_content() || value.is_wholly_known()) return value;
  std::vector<EvaluatedValue> parts;
  for (const EvaluatedValue& part : value.elements()) parts.push_back(with_empty_collections(part));
  return with_marks(convert(shaped_like(value, std::move(parts)), type).value, marks_of(value));
}

/// Why a mock cannot give a value to an attribute. The text is empty if it can.
struct MockMisfit {
  std::string text{};
  /// Whether `terraform test` ignores the value instead of failing.
  bool is_ignored = false;
};

/// Compares a mocked value with the attribute `name` of a body.
/// @param takes_defaults whether an optional argument may be mocked, as if the provider had that
/// default
inline MockMisfit misfit(SchemaItem body, std::string_view name, const EvaluatedValue& value,
                         SchemaTypes& types, bool takes_defaults, bool is_strict) {
  const SchemaItem item = body[name];
  if (!item)
    return {joined({body.name(), " has no attribute ", quoted_text(name), ".",
                    suggest_item(name, body.items())}),
            true};
  const bool is_plain = !item.is_block() && !item.is_nested_attribute();
  if (item.is_computed() || (takes_defaults && is_plain && item.is_optional())) {
    const Converted result = fitted(value, types.exact(item.type()), is_strict);
    return {result.ok() ? "" : result.problem->about(joined({"The value of ", name}))};
  }
  if (is_plain)
    return {joined({"The attribute ", name, " of ", body.name(),
                    " is not computed. Set it in the configuration instead."}),
            true};
  if (!is_strict && item.is_block() && value.type().is_sequence())
    return {
        joined({"In a test file, the value of ", name, " must be one object for all its blocks."}),
        true};
  for (const EvaluatedValue& one :
       value.type().is_sequence() ? value.elements() : std::vector{value}) {
    if (!one.has_content() || !grammar::has_keys(one.kind()))
      return {joined({"The value of ", name, " must be an object, or a list of objects."})};
    for (std::size_t i = 0; i < one.size(); ++i) {
      MockMisfit problem =
          misfit(item, one.key(i), one.elements()[i], types, takes_defaults, is_strict);
      if (!problem.text.empty()) return problem;
    }
  }
  return {};
}

/// Says where a mocked output has another shape than the module gives it, or returns nothing. Only
/// plain values, lists and maps are told apart, because Terraform converts within those.
inline std::string shape_misfit(const EvaluatedValue& value, const EvaluatedType& real,
                                const std::string& path) {
  const auto shape_of = [](const EvaluatedType& type) -> std::string_view {
    if (type.is_primitive()) return "a single value";
    return type.is_sequence() ? "a list" : "a map or an object";
  };
  if (!value.has_content() || real.is_dynamic()) return {};
  if (shape_of(value.type()) != shape_of(real))
    return joined({"The module gives ", shape_of(real), " for its output ", path,
                   ", but the mock has ", shape_of(value.type()), "."});
  if (real.is_primitive() && !convert(value, real).ok())
    return joined({"The module gives ",
                   real.is(EvaluatedKind::number) ? "a number" : "true or false",
                   " for its output ", path, ", but the mock has something else."});
  const EvaluatedType each = real.shared_element();
  for (std::size_t i = 0; i < value.size(); ++i) {
    const std::size_t at = real.is(EvaluatedKind::object) ? real.find(value.key(i)) : 0;
    const bool is_attribute = at < real.attributes().size();
    if (real.is(EvaluatedKind::object) && !is_attribute)
      return joined(
          {"The module's output ", path, " has no attribute ", quoted_text(value.key(i)), "."});
    std::string problem =
        shape_misfit(value.elements()[i], is_attribute ? real.attributes()[at].type : each,
                     is_attribute ? joined({path, ".", value.key(i)}) : path + "[*]");
    if (!problem.empty()) return problem;
  }
  return {};
}

/// Returns whether a value with the type of a list is one in a plan too. Whatever comes from the
/// instances of a block has that type only while their number is unknown, and becomes a tuple.
inline bool is_surely_list(const ValueReader& value) {
  bool is_list = false;
  with_syntax_of(value, false, [&](const SyntaxTree& tree) {
    const SyntaxNode root = tree.root();
    is_list = root.kind() == SyntaxKind::call
                  ? grammar::has_word("compact distinct sort split tolist", root.text())
                  : root.kind() == SyntaxKind::reference &&
                        ReferenceSteps(root).starts_with(AddressKind::variable);
  });
  return is_list;
}

/// Returns the mock of an output with an unknown value for each attribute that it lacks.
/// @pre It has no `shape_misfit`.
inline EvaluatedValue with_all_attributes(const EvaluatedValue& mock, const EvaluatedType& real) {
  if (!mock.has_content()) return mock;
  if (real.is(EvaluatedKind::object)) {
    std::vector<EvaluatedValue::Member> members;
    for (const auto& attribute : real.attributes()) {
      const EvaluatedValue* const given = evaluated_member(mock, attribute.name);
      members.push_back({std::string(attribute.name),
                         given == nullptr ? EvaluatedValue::unknown(attribute.type)
                                          : with_all_attributes(*given, attribute.type)});
    }
    return with_marks(EvaluatedValue::object(std::move(members)), marks_of(mock));
  }
  const EvaluatedType each = real.shared_element();
  if (!each.is(EvaluatedKind::object)) return mock;
  std::vector<EvaluatedValue> elements;
  elements.reserve(mock.size());
  for (const EvaluatedValue& element : mock.elements())
    elements.push_back(with_all_attributes(element, each));
  return with_marks(shaped_like(mock, std::move(elements)), marks_of(mock));
}

/// Returns the part of a mock for one of several nested objects: its own, or the one for all.
inline EvaluatedValue mock_for(const EvaluatedValue& mock, std::size_t index) {
  if (!mock.type().is_sequence()) return mock;
  return index < mock.size() ? mock.elements()[index] : EvaluatedValue();
}

}  // namespace tfpp::detail
