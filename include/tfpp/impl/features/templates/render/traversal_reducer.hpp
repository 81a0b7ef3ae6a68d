// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/compound_terms.hpp>
#include <tfpp/impl/features/templates/render/reduction.hpp>

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reduces a reference, or the steps after another expression.
class TraversalReducer {
 public:
  TraversalReducer(Reduction& reduction, const SyntaxNode& node)
      : reduction_(reduction), node_(node), steps_(children_of(node)) {}

  /// The caller must still apply `constant_folded` to the result.
  Term reduce() {
    whole_ = term_of(TermForm::reference, reduction_.reduce_operands(node_));
    if (node_.kind() == SyntaxKind::postfix) return after_expression();
    Place start;
    const NameBinding* binding = reduction_.scope().find_iterator(node_.text());
    if (binding == nullptr) {
      const Reference reference = read_address(node_);
      binding = reduction_.scope().find(reference.address.text());
      while (start.step < steps_.size() && steps_[start.step].end_offset() <= reference.end)
        start = after(start);
    }
    whole_.cannot_fail = start.step == steps_.size();
    if (binding == nullptr) return reduction_.evaluated(node_, whole_);
    whole_ = reduction_.evaluated(node_, whole_, {binding->term.value, start.step});
    whole_.depends_on_values |= binding->term.depends_on_values;
    if (binding->replaces_name) return with_base(binding->term, start);
    return with_name(*binding, start);
  }

 private:
  /// The next step, and the next part of `whole_`.
  struct Place {
    std::size_t step = 0;
    std::size_t part = 0;
  };

  [[nodiscard]] Place after(Place place) const {
    if (steps_[place.step].kind() == SyntaxKind::index) ++place.part;
    ++place.step;
    return place;
  }

  Term after_expression() {
    whole_.form = TermForm::traversal;
    whole_ = reduction_.evaluated(node_, whole_);
    whole_.steps_begin = steps_[1].begin_offset();
    const Term simpler = whole_.depends_on_values ? with_base(whole_.part(0), {1, 1}) : whole_;
    return reduction_.unless_failure_is_lost(whole_, simpler, 1);
  }

  Term with_name(const NameBinding& binding, Place place) {
    whole_.iterator_owner = binding.iterator_owner;
    whole_.cannot_fail = has_attributes(binding.term.value, place);
    const bool has_definition = binding.term.form != TermForm::reference || binding.term.source;
    // A member that is null in every element is folded like a null variable.
    if (binding.iterator_owner != nullptr && whole_.value.is_null())
      whole_.depends_on_values = true;
    if (!has_definition || whole_.failure) return whole_;
    const Term part = follow(binding.term, place);
    if (place.step == steps_.size()) {
      set_equivalent(whole_, part);
    } else {
      note_missing_element(whole_, part, place);
    }
    return whole_;
  }

  /// An index into an empty collection fails, even if its key is unknown.
  void note_missing_element(Term& out, const Term& collection, Place place) const {
    const bool is_index = steps_[place.step].kind() == SyntaxKind::index;
    if (out.failure || !is_index || !is_empty_collection(collection.value)) return;
    set_failure(out,
                reduction_.failure_at(node_, {rules::invalid_index, "The collection is empty."}));
  }

  /// Returns whether all steps from `place` on are attributes that certainly exist.
  [[nodiscard]] bool has_attributes(EvaluatedValue value, Place place) const {
    for (std::size_t i = place.step; i < steps_.size(); ++i) {
      const bool has_members = value.size() != 0 && !value.type().is_sequence();
      if (steps_[i].kind() != SyntaxKind::attribute || !has_members) return false;
      const std::size_t member = value.find(steps_[i].text());
      if (member == value.size()) return false;
      value = EvaluatedValue(value.elements()[member]);
    }
    return true;
  }

  /// Puts `base` in place of all that precedes `place`.
  Term with_base(const Term& base, Place place) {
    Term part = follow(base, place);
    part.depends_on_values |= whole_.depends_on_values;
    if (place.step == steps_.size()) return part;
    TermContent content{{{constant_folded(part)}}};
    for (std::size_t i = place.part; i < whole_.parts().size(); ++i)
      content.parts.push_back(whole_.parts()[i]);
    Term out = reduction_.at(node_, term_of(TermForm::traversal, std::move(content)));
    out.value = whole_.value;
    out.failure = whole_.failure;
    out.steps_begin = steps_[place.step].begin_offset();
    note_missing_element(out, part, place);
    return out;
  }

  /// Takes the steps that select a part of `term`, and advances `place` over them.
  Term follow(Term term, Place& place) const {
    for (; place.step < steps_.size(); place = after(place)) {
      const SyntaxNode& step = steps_[place.step];
      std::optional<Term> part;
      if (step.kind() == SyntaxKind::splat) return follow_splat(term, place);
      if (step.kind() == SyntaxKind::index) {
        part = part_at(term, whole_.part(place.part));
      } else {
        part = part_at(term, constant_term(EvaluatedValue::string(step.text())));
      }
      if (!part) break;
      if (!term.variable.empty()) part->variable = term.variable;
      term = std::move(*part);
    }
    return term;
  }

  Term follow_splat(const Term& term, Place& place) const {
    const bool is_unresolved =
        steps_[place.step].is_attribute_only() || !whole_.value.has_content();
    if (is_unresolved || whole_.failure || term.value.is_null()) return term;
    std::optional<Term> list = list_term({{{term}}});
    if (term.value.type().is_sequence()) list = as_list_or_object(term);
    if (!list || !term.value.is_never_null()) return term;
    TermContent content;
    for (const TermPart& element : list->parts()) {
      Place rest = after(place);
      content.parts.push_back({follow(element.term, rest)});
      if (rest.step != steps_.size()) return term;
    }
    Term out = list_term(std::move(content));
    if (term.value.type().is_sequence() && term.value.type().is_collection()) {
      if (out.parts().empty()) return term;
      out.value = EvaluatedValue::list(out.part(0).value.type(), out.value.elements());
    }
    place.step = steps_.size();
    return out;
  }

  Reduction& reduction_;
  SyntaxNode node_;
  std::vector<SyntaxNode> steps_;
  /// The node with all its steps.
  Term whole_{};
};

}  // namespace tfpp::detail
