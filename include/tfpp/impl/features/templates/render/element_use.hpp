// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/compound_terms.hpp>
#include <tfpp/impl/features/templates/render/type_requirements.hpp>

#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// How a loop or a block uses the elements of its collection.
class ElementUse {
 public:
  /// Notes a reference to the iterator, such as `each.value.name`.
  void add(const SyntaxNode& reference, const TypeRequirements& requirements) {
    all_.add(requirements);
    const std::vector<SyntaxNode> steps = children_of(reference);
    const bool is_key = !steps.empty() && steps[0].text() == "key";
    reads_key_ |= is_key || steps.empty() || steps[0].text() != "value";
    if (is_key) return;
    if (steps.size() >= 2 && steps[1].kind() == SyntaxKind::attribute) {
      attributes_[std::string(steps[1].text())].add(requirements);
    } else {
      is_whole_ = true;
    }
  }

  /// Returns the requirements for the collection of a block.
  [[nodiscard]] TypeRequirements of_collection() const { return of_collection(reads_key_); }

  [[nodiscard]] TypeRequirements of_collection(bool reads_key) const {
    TypeRequirements requirements = all_.of_collection();
    requirements.takes_set_for_list = !reads_key && !all_.set_conversion;
    return requirements;
  }

  /// Removes the optional attributes that were not given and that the block never reads from its
  /// `for_each`. Returns the type requirements for that collection.
  TypeRequirements prune_unread_defaults(Term& collection) const {
    if (is_whole_ || !collection.depends_on_values || !has_part_for_each_element(collection))
      return of_collection();
    TermContent elements = *collection.content;
    for (TermPart& element : elements.parts) {
      if (element.term.form != TermForm::object) return of_collection();
      element.term = without_unread_defaults(element.term);
    }
    const bool is_list = collection.form == TermForm::list;
    collection = mark_dependent_and_fold(is_list ? list_term(std::move(elements))
                                                 : object_term(std::move(elements)));
    TypeRequirements requirements = of_collection();
    requirements.exact_type = false;
    requirements.unified_with_others = false;
    return requirements;
  }

 private:
  /// Leaves out the optional attributes that were not given, and that nothing reads.
  [[nodiscard]] Term without_unread_defaults(const Term& element) const {
    TermContent members{.comments = element.content->comments};
    for (TermPart member : element.parts()) {
      const std::optional<std::string> name = string_of(*member.key);
      const auto use = attributes_.find(name.value_or(""));
      const bool is_read = use != attributes_.end();
      TypeRequirements requirements;
      if (is_read) requirements = use->second;
      if (!name) requirements = all_;
      const EvaluatedValue& value = member.term.value;
      member.needs_exact_type =
          requirements.exact_type || (requirements.unified_with_others && !value.is_null() &&
                                      CompoundRequirements::has_null_for_compound(value));
      if (is_read || !member.is_default) members.parts.push_back(std::move(member));
    }
    return object_term(std::move(members));
  }

  TypeRequirements all_{};
  std::unordered_map<std::string, TypeRequirements> attributes_{};
  bool is_whole_ = false;
  bool reads_key_ = false;
};

}  // namespace tfpp::detail
