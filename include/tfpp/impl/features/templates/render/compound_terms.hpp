// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/term.hpp>

#include <charconv>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Builds lists and objects of terms, and takes them apart.
namespace tfpp::detail {

inline Term list_term(TermContent content) {
  std::vector<EvaluatedValue> values;
  values.reserve(content.parts.size());
  for (const TermPart& part : content.parts) values.push_back(part.term.value);
  Term out = term_of(TermForm::list, std::move(content));
  out.value = EvaluatedValue::tuple(std::move(values));
  return out;
}

/// Keeps the last value for each key, at the place of the first.
/// @param members the key and the value of each part
inline void index_members(TermContent& content, const EvaluatedValue& object,
                          const std::vector<EvaluatedValue::Member>& members) {
  const std::size_t none = members.size();
  content.part_of_element.assign(object.size(), none);
  std::vector<TermPart> unique;
  for (std::size_t i = 0; i < members.size(); ++i) {
    std::size_t& place = content.part_of_element[object.find(members[i].name)];
    if (place == none) {
      place = unique.size();
      unique.emplace_back();
    }
    unique[place] = std::move(content.parts[i]);
  }
  content.parts = std::move(unique);
}

inline Term object_term(TermContent content) {
  std::vector<EvaluatedValue::Member> members;
  bool has_wrong_key = false;
  bool has_failure = false;
  bool depends_on_values = false;
  for (const TermPart& part : content.parts) {
    const EvaluatedValue& key = part.key->value;
    has_wrong_key |= key.is_null() || (key.is_known() && !key.type().is_primitive());
    has_failure |= part.term.failure != nullptr;
    depends_on_values |= part.key->depends_on_values || part.term.depends_on_values;
    if (std::optional<std::string> name = string_of(*part.key))
      members.push_back({std::move(*name), part.term.value});
  }
  EvaluatedValue value = EvaluatedValue::object(members);
  if (members.size() != content.parts.size() || !value.is_known()) {
    content.repeats_key = value.size() != members.size();
    value = {};
  } else if (!has_failure) {
    index_members(content, value, members);
  }
  Term out = term_of(TermForm::object, std::move(content));
  out.depends_on_values = depends_on_values;
  out.cannot_fail &= value.is_known();
  out.value = std::move(value);
  if (has_wrong_key)
    set_failure(out, {rules::key_type, "A key is null or a collection; it must be a string."});
  return out;
}

inline std::shared_ptr<const Term> key_term(std::string_view name) {
  return shared(constant_term(EvaluatedValue::string(name)));
}

/// Returns a list or an object for a wholly known collection.
inline Term compound_of(const EvaluatedValue& value) {
  const bool has_keys = !value.type().is_sequence();
  TermContent content;
  for (std::size_t i = 0; i < value.size(); ++i) {
    content.parts.push_back({constant_term(value.elements()[i])});
    if (!has_keys) continue;
    content.parts.back().key = key_term(value.key(i));
    content.part_of_element.push_back(i);
  }
  Term out = term_of(has_keys ? TermForm::object : TermForm::list, std::move(content));
  out.value = value;
  return out;
}

/// The parts of a set are in their author's order, which is not that of its elements.
inline bool has_part_for_each_element(const Term& container) {
  return container.is_compound() && container.value.kind() != EvaluatedKind::set &&
         container.can_be_inlined();
}

/// Returns the term that has a part for each element of `term`, or a wholly known value; or null.
inline const Term* known_collection_of(const Term& term) {
  const Term& container = term.equivalent ? *term.equivalent : term;
  const EvaluatedValue& value = container.value;
  if (term.failure || !value.has_content() || value.type().is_primitive()) return nullptr;
  if (marks_of(value) != EvaluatedMarks::none || !value.has_known_order()) return nullptr;
  if (container.has_constant_value()) return &container;
  return has_part_for_each_element(container) ? &container : nullptr;
}

/// Returns element `i` of the value of `container`, which comes from `known_collection_of`.
inline TermPart element_of(const Term& container, std::size_t i) {
  if (!has_part_for_each_element(container)) return {constant_term(container.value.elements()[i])};
  if (container.form == TermForm::object)
    return container.parts()[container.content->part_of_element[i]];
  return container.parts()[i];
}

/// Returns the key that a loop gets for that element.
inline Term key_of_element(const Term& container, std::size_t i) {
  const EvaluatedValue& all = container.value;
  if (all.kind() == EvaluatedKind::set) return constant_term(all.elements()[i]);
  if (all.type().is_sequence()) return constant_term(EvaluatedValue::count(i));
  return constant_term(EvaluatedValue::string(all.key(i)));
}

/// Returns an equal list or object, if there is one.
inline std::optional<Term> as_list_or_object(const Term& term) {
  const Term* const container = known_collection_of(term);
  if (container == nullptr) return std::nullopt;
  if (has_part_for_each_element(*container)) return *container;
  return compound_of(container->value);
}

/// Returns `term[key]`, if that exists and is a term of its own.
inline std::optional<Term> part_at(const Term& term, const Term& key) {
  const Term* const container = known_collection_of(term);
  if (container == nullptr || container->value.kind() == EvaluatedKind::set) return std::nullopt;
  const std::optional<std::string> name = string_of(key);
  if (!name) return std::nullopt;
  std::size_t i = container->value.size();
  if (container->value.type().is_sequence()) {
    const char* const end = name->data() + name->size();
    if (std::from_chars(name->data(), end, i).ptr != end) return std::nullopt;
  } else {
    i = container->value.find(*name);
  }
  if (i >= container->value.size()) return std::nullopt;
  return element_of(*container, i).term;
}

}  // namespace tfpp::detail
