// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/common_types.hpp>
#include <tfpp/impl/features/templates/render/compound_terms.hpp>
#include <tfpp/impl/features/templates/render/reduction.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reduces a `for` expression or a `%{ for }`. It is unrolled if its elements are known.
class LoopReducer {
 public:
  LoopReducer(Reduction& reduction, const SyntaxNode& node)
      : reduction_(reduction), node_(node), operands_(operands_of(node)) {
    for (const SyntaxNode child : node)
      if (child.kind() == SyntaxKind::name) names_.push_back(child.text());
  }

  Term reduce() {
    collection_ = reduction_.reduce(operands_.front());
    const std::optional<Term> unrolled = unroll();
    if (unrolled && collection_.depends_on_values) return mark_dependent_and_fold(*unrolled);
    Term loop = kept_loop();
    if (unrolled && loop.form == TermForm::loop) {
      if (node_.has_condition() && loop.parts().back().term.depends_on_values)
        return mark_dependent_and_fold(*unrolled);
      loop.value = unrolled->value;
      loop.failure = unrolled->failure;
      set_equivalent(loop, *unrolled);
    }
    return constant_folded(std::move(loop));
  }

 private:
  [[nodiscard]] bool has_keys() const { return node_.kind() == SyntaxKind::for_object; }

  [[nodiscard]] bool may_fail_noticeably() const {
    return reduction_.is_catching() && !collection_.cannot_fail;
  }

  std::optional<Term> unroll() {
    const Term* const container = known_collection_of(collection_);
    if (container == nullptr || may_fail_noticeably()) return std::nullopt;
    TermContent content;
    for (const std::size_t i : order_of(*container))
      if (!reduction_.budget().spend(cost::member) || !iterate(*container, i, content))
        return std::nullopt;
    if (reduction_.budget().is_exhausted()) return std::nullopt;
    if (node_.kind() == SyntaxKind::template_for) return joined_text(std::move(content));
    if (!has_keys()) return list_term(std::move(content));
    if (node_.groups()) return grouped(content);
    const std::size_t count = content.parts.size();
    Term object = object_term(std::move(content));
    if (object.parts().size() == count) return object;
    fail({rules::duplicate_object_key,
          "A loop gives one key more than once. Make the keys unique."});
    return std::nullopt;
  }

  /// Terraform goes by the keys. If the result is an object, the author's order means the same.
  [[nodiscard]] std::vector<std::size_t> order_of(const Term& container) const {
    const bool keeps_order = has_keys() && !node_.groups() && container.form == TermForm::object;
    std::vector<std::size_t> order(container.value.size());
    for (std::size_t i = 0; i < order.size(); ++i) {
      const std::size_t place = keeps_order ? container.content->part_of_element[i] : i;
      order[place] = i;
    }
    return order;
  }

  /// Appends the result for one element. Returns false if its key or its condition is unknown.
  bool iterate(const Term& container, std::size_t i, TermContent& out) {
    TermPart result = element_of(container, i);
    RenderScope::Iterators iterators(reduction_.scope());
    if (names_.size() == 2)
      iterators.replace(names_.front(), mark_dependent_and_fold(key_of_element(container, i)));
    iterators.replace(names_.back(), mark_dependent_and_fold(result.term));
    if (node_.has_condition()) {
      const Term condition = reduction_.reduce(operands_.back());
      if (!is_known_as(condition, EvaluatedType::boolean())) return false;
      if (truth_of(condition) == false) return true;
    }
    result.key = nullptr;
    result.is_default = false;
    if (has_keys()) {
      result.key = shared(reduction_.reduce(operands_[1]));
      if (!is_known_as(*result.key, EvaluatedType::string())) return false;
    }
    result.term = reduction_.reduce(operands_[has_keys() ? 2 : 1]);
    out.parts.push_back(std::move(result));
    return true;
  }

  /// Tests a condition or a key, and notes if it makes the loop fail.
  bool is_known_as(const Term& term, const EvaluatedType& type) {
    const EvaluatedValue value = value_as(term, type);
    if (value.has_content()) return marks_of(value) == EvaluatedMarks::none;
    failure_ = term.failure;
    if (!failure_ && term.value.is_wholly_known())
      fail({rules::value_type, joined({"A loop's key or condition is not a ", type.name(), "."})});
    return false;
  }

  void fail(const Finding& finding) {
    Term failed;
    set_failure(failed, reduction_.failure_at(node_, finding));
    failure_ = failed.failure;
  }

  Term joined_text(TermContent content) {
    Term out = term_of(TermForm::string_template, std::move(content));
    std::string text;
    bool is_known = true;
    for (const TermPart& part : out.parts()) {
      if (!out.failure) out.failure = part.term.failure;
      const std::optional<std::string> piece = string_of(part.term);
      is_known = is_known && piece && reduction_.budget().spend(cost::of_text(*piece));
      if (is_known) text += *piece;
    }
    out.value = is_known ? EvaluatedValue::string(text) : EvaluatedValue::starting_with("");
    return out;
  }

  static Term grouped(const TermContent& content) {
    Term keys = object_term(content);
    if (keys.failure || !keys.value.is_known()) return keys;
    std::vector<TermContent> groups(keys.value.size());
    for (const TermPart& part : content.parts)
      groups[keys.value.find(*string_of(*part.key))].parts.push_back({part.term});
    TermContent members;
    for (std::size_t i = 0; i < groups.size(); ++i)
      members.parts.push_back({list_term(std::move(groups[i])), key_term(keys.value.key(i))});
    return object_term(std::move(members));
  }

  Term kept_loop() {
    RenderScope::Iterators iterators(reduction_.scope());
    const void* const iterator_owner = reduction_.source().id_of(node_);
    if (names_.size() == 2) iterators.keep(names_.front(), {}, iterator_owner);
    EvaluatedValue element;
    if (collection_.depends_on_values) element = any_element_of(collection_.value);
    iterators.keep(names_.back(), element, iterator_owner);
    TermContent content{{{collection_}}};
    for (std::size_t i = 1; i < operands_.size(); ++i)
      content.parts.push_back({reduction_.reduce(operands_[i])});
    Term loop = reduction_.at(node_, term_of(TermForm::loop, std::move(content)));
    if (collection_.value.is_null() || collection_.value.type().is_primitive())
      return reduction_.evaluated(node_, loop);
    loop.failure = collection_.failure ? collection_.failure : failure_;
    loop.value = with_marks(loop.value, marks_of(collection_.value));
    const bool takes_nothing = node_.has_condition() && truth_of(loop.parts().back().term) == false;
    if (loop.failure || !takes_nothing || may_fail_noticeably()) return loop;
    return mark_dependent_and_fold(has_keys() ? object_term({}) : list_term({}));
  }

  Reduction& reduction_;
  SyntaxNode node_;
  /// The collection, the key if there is one, the result, and the condition if there is one.
  std::vector<SyntaxNode> operands_;
  std::vector<std::string_view> names_{};
  Term collection_{};
  std::shared_ptr<const TermFailure> failure_{};
};

}  // namespace tfpp::detail
