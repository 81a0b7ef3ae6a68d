// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/features/templates/render/term.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// What the form of a term shows about its type, where the evaluator knows none.
namespace tfpp::detail {

/// Returns the address that a term starts with, if it is a reference to no iterator.
inline std::optional<Reference> address_named_by(const Term& term) {
  if (term.form != TermForm::reference || !term.source || term.iterator_owner != nullptr)
    return std::nullopt;
  return read_address(term.node());
}

/// Returns the steps after the address of a resource or a data source. Other terms have none.
inline std::vector<SyntaxNode> steps_after_resource(const Term& term) {
  std::vector<SyntaxNode> steps;
  const std::optional<Reference> reference = address_named_by(term);
  if (!reference || reference->address.kind > AddressKind::ephemeral) return steps;
  for (const SyntaxNode step : term.node())
    if (step.end_offset() > reference->end) steps.push_back(step);
  return steps;
}

/// Returns the kind of a term's value, or `dynamic` if it is unknown.
inline EvaluatedKind kind_of(const Term& term) {
  if (term.form == TermForm::unification) {
    if (term.content->conversion->type().is(EvaluatedKind::list)) return EvaluatedKind::list;
    return EvaluatedKind::dynamic;
  }
  if (!term.value.type().is_dynamic()) return term.value.kind();
  if (term.equivalent) return kind_of(*term.equivalent);
  if (term.form == TermForm::loop && term.node().kind() == SyntaxKind::for_tuple)
    return EvaluatedKind::tuple;
  if (term.form == TermForm::call) {
    const std::string& name = term.content->function;
    if (name == "flatten") return EvaluatedKind::tuple;
    if (name == "tolist") return EvaluatedKind::list;
    if (name == "toset") return EvaluatedKind::set;
  }
  const std::vector<SyntaxNode> steps = steps_after_resource(term);
  if (!steps.empty() && steps.front().kind() == SyntaxKind::splat) return EvaluatedKind::tuple;
  return EvaluatedKind::dynamic;
}

inline bool may_be_set(const Term& term) {
  const EvaluatedKind kind = kind_of(term);
  if (kind != EvaluatedKind::dynamic) return kind == EvaluatedKind::set;
  if (term.equivalent) return may_be_set(*term.equivalent);
  return term.form != TermForm::call ||
         !grammar::has_word("coalescelist concat keys reverse slice values",
                            term.content->function);
}

inline bool may_be_tuple(const Term& term) {
  const EvaluatedKind kind = kind_of(term);
  if (kind != EvaluatedKind::dynamic) return kind == EvaluatedKind::tuple;
  if (term.equivalent) return may_be_tuple(*term.equivalent);
  const std::vector<SyntaxNode> steps = steps_after_resource(term);
  if (steps.empty() || steps.back().kind() != SyntaxKind::attribute) return true;
  for (const SyntaxNode& step : steps)
    if (step.kind() == SyntaxKind::splat) return true;
  // A provider declares lists and sets, but the attributes of the built-in blocks take any type.
  return read_address(term.node()).address.type.starts_with("terraform_");
}

/// Finds out whether a term holds no number and no bool that could become a string.
class StringSearch {
 public:
  bool has_only_strings(const Term& term) {
    if (term.value.is_null() || has_only_strings(term.value.type())) return true;
    if (steps_left_ == 0) return false;
    --steps_left_;
    if (term.equivalent) return has_only_strings(*term.equivalent);
    switch (term.form) {
      case TermForm::reference:
        return is_string_attribute(term);
      case TermForm::string_template:
        return true;
      case TermForm::list:
      case TermForm::object:
      case TermForm::unification:
        return have_only_strings(term, 0);
      case TermForm::operation:
        return term.node().kind() == SyntaxKind::conditional && have_only_strings(term, 1);
      case TermForm::loop:
        return has_only_strings(term.part(term.node().kind() == SyntaxKind::for_object ? 2 : 1));
      case TermForm::call:
        return returns_only_strings(term);
      default:
        return false;
    }
  }

 private:
  static bool has_only_strings(const EvaluatedType& type) {
    if (type.is_collection()) return has_only_strings(type.element());
    return type.is(EvaluatedKind::string);
  }

  bool have_only_strings(const Term& term, std::size_t first) {
    for (std::size_t i = first; i < term.parts().size(); ++i)
      if (!has_only_strings(term.part(i))) return false;
    return true;
  }

  bool returns_only_strings(const Term& call) {
    const std::string& name = call.content->function;
    if (name == "keys") return true;
    if (grammar::has_word("element slice", name) && !call.parts().empty())
      return has_only_strings(call.part(0));
    return grammar::has_word(
               "coalesce coalescelist concat distinct flatten merge one tolist tomap toset try "
               "values",
               name) &&
           have_only_strings(call, 0);
  }

  /// Rendering has no schemas, but providers agree on the types of these attributes.
  static bool is_string_attribute(const Term& reference) {
    std::vector<SyntaxNode> steps = steps_after_resource(reference);
    if (!steps.empty() && steps.front().kind() != SyntaxKind::attribute) steps.erase(steps.begin());
    return steps.size() == 1 && steps.front().kind() == SyntaxKind::attribute &&
           grammar::has_word("arn id name tags tags_all", steps.front().text());
  }

  /// Local values that use each other repeatedly would take exponential time.
  std::size_t steps_left_ = 256;
};

inline bool has_only_strings(const Term& term) { return StringSearch().has_only_strings(term); }

}  // namespace tfpp::detail
