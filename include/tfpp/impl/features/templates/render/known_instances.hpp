// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/definitions.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the iterator for element `i` of `container`, which comes from `known_collection_of`.
inline Term iterator_for(const Term& container, std::size_t i) {
  TermContent iterator;
  iterator.parts.push_back({key_of_element(container, i), key_term("key")});
  iterator.parts.push_back({element_of(container, i).term, key_term("value")});
  return mark_dependent_and_fold(object_term(std::move(iterator)));
}

/// The instances that the values give a top-level block. The block keeps its `count` or `for_each`,
/// but an argument that every instance leaves unset can be removed:
///
///     for_each = { a = { port = 80 }, b = { port = 443 } }
///     note     = try(each.value.note, null)
class KnownInstances {
 public:
  /// @param repetition what decides the instances of `block`, or null
  KnownInstances(RenderScope& scope, BlockRef block, const Definition* repetition)
      : scope_(scope), block_(block), repetition_(repetition) {}

  /// These enclose the content of a `dynamic` block that is kept.
  void enter(BlockRef dynamic, const CommentedItem& for_each) {
    dynamic_blocks_.push_back({dynamic, for_each});
  }
  void leave() { dynamic_blocks_.pop_back(); }

  /// Returns whether an argument is null in each instance.
  /// @param term the argument, reduced for any instance
  bool are_all_null(BlockRef block, const CommentedItem& item, const Term& term) {
    if (is_never_null(term)) return false;
    const auto is_null = [](const EvaluatedValue& value) { return value.is_null(); };
    return holds_for_all({block, item}, term, is_null);
  }

  /// Returns whether the `for_each` of a `dynamic` block is empty in each instance.
  bool are_all_empty(BlockRef block, const CommentedItem& item, const Term& term) {
    return holds_for_all({block, item}, term, is_empty_collection);
  }

 private:
  struct Argument {
    BlockRef block;
    CommentedItem item;
  };
  using Test = bool (*)(const EvaluatedValue&);

  /// Keeps the time linear, since a few bytes can give any number of instances.
  static constexpr std::size_t most_attempts = 100;

  bool holds_for_all(const Argument& argument, const Term& term, Test test) {
    if (repetition_ == nullptr || !repetition_->reduced.term.depends_on_values) return false;
    if (term.value.is_known() || term.failure || !may_vary(argument, term)) return false;
    // The iterators are declared again, which must not change what a name means.
    if (scope_.hides_iterator(iterator_name(), block_.id())) return false;
    const std::size_t count = instance_count();
    attempts_ = 0;
    for (std::size_t i = 0; i < count; ++i) {
      RenderScope::Iterators iterators(scope_);
      iterators.replace(iterator_name(), iterator(i));
      if (!holds_inside(0, argument, test)) return false;
    }
    return count != 0;
  }

  /// Tests the argument in each block that the `dynamic` blocks from `level` on generate.
  bool holds_inside(std::size_t level, const Argument& argument, Test test) {
    if (level == dynamic_blocks_.size()) {
      if (++attempts_ > most_attempts) return false;
      const Term own = reduced(argument);
      return own.has_constant_value() && marks_of(own.value) == EvaluatedMarks::none &&
             test(own.value);
    }
    const Term collection = reduced(dynamic_blocks_[level]);
    const Term* const container = known_collection_of(collection);
    if (container == nullptr) return false;
    if (container->value.size() == 0) return ++attempts_ <= most_attempts;
    for (std::size_t i = 0; i < container->value.size(); ++i) {
      RenderScope::Iterators iterators(scope_);
      iterators.replace(iterator_of(dynamic_blocks_[level].block), iterator_for(*container, i));
      if (!holds_inside(level + 1, argument, test)) return false;
    }
    return true;
  }

  Term reduced(const Argument& argument) {
    return reduce_argument(scope_, argument.block, argument.item).term;
  }

  [[nodiscard]] bool is_counted() const { return repetition_->role() == grammar::Role::count; }

  [[nodiscard]] std::string_view iterator_name() const { return is_counted() ? "count" : "each"; }

  /// Returns whether an instance may know more of the argument than `term` does.
  [[nodiscard]] bool may_vary(const Argument& argument, const Term& term) const {
    const std::optional<Reference> named = address_named_by(term);
    // Only Terraform knows the attributes of a block.
    if (named && named->address.kind != AddressKind::local) return false;
    if (!dynamic_blocks_.empty()) return true;
    // What all elements have in common is known already.
    if (term.form == TermForm::reference && term.parts().empty()) return false;
    return argument.item.item.may_hold_text(iterator_name());
  }

  /// Returns 0 if the instances are not known.
  [[nodiscard]] std::size_t instance_count() const {
    const Term& all = repetition_->reduced.term;
    if (is_counted()) {
      const auto size = all.value.bounds();
      if (!all.has_constant_value() || !size) return 0;
      return size->low;
    }
    const Term* const container = known_collection_of(all);
    if (container == nullptr) return 0;
    return container->value.size();
  }

  [[nodiscard]] Term iterator(std::size_t i) const {
    if (!is_counted()) return iterator_for(*known_collection_of(repetition_->reduced.term), i);
    return mark_dependent_and_fold(
        constant_term(EvaluatedValue::object({{"index", EvaluatedValue::count(i)}})));
  }

  RenderScope& scope_;
  BlockRef block_;
  const Definition* repetition_;
  /// The `for_each` of each `dynamic` block around the current argument, from the outside in.
  std::vector<Argument> dynamic_blocks_{};
  std::size_t attempts_ = 0;
};

}  // namespace tfpp::detail
