// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/fill/render/compound_terms.hpp>
#include <tfpp/impl/meaning/fill/render/needs.hpp>

#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// How a loop or a block uses the elements of its collection.
class ElementUse {
 public:
  /// Notes a reference to the iterator, such as `each.value.name`.
  void add(const SyntaxNode& reference, const Need& need) {
    all_.add(need);
    const std::vector<SyntaxNode> steps = children_of(reference);
    if (!steps.empty() && steps[0].text() == "key") return;
    if (steps.size() >= 2 && steps[1].kind() == SyntaxKind::attribute) {
      attributes_[std::string(steps[1].text())].add(need);
    } else {
      is_whole_ = true;
    }
  }

  [[nodiscard]] Need of_collection() const { return all_.of_collection(); }

  /// Fits the `for_each` of a block to the attributes that the block reads, and returns its need.
  Need fit(Term& collection) const {
    if (is_whole_ || !collection.is_affected || !has_part_for_each_element(collection))
      return of_collection();
    TermContent elements = *collection.content;
    for (TermPart& element : elements.parts) {
      if (element.term.form != TermForm::object) return of_collection();
      element.term = fitted(element.term);
    }
    const bool is_list = collection.form == TermForm::list;
    collection =
        affected(is_list ? list_term(std::move(elements)) : object_term(std::move(elements)));
    Need need = of_collection();
    need.exact = false;
    need.pooled = false;
    return need;
  }

 private:
  /// Leaves out the optional attributes that were not given, and that nothing reads.
  [[nodiscard]] Term fitted(const Term& element) const {
    TermContent members{.comments = element.content->comments};
    for (TermPart member : element.parts()) {
      const std::optional<std::string> name = string_of(*member.key);
      const auto use = attributes_.find(name.value_or(""));
      const bool is_read = use != attributes_.end();
      Need need;
      if (is_read) need = use->second;
      if (!name) need = all_;
      const EvaluatedValue& value = member.term.value;
      member.is_exact = need.exact || (need.pooled && !value.is_null() &&
                                       CompoundNeed::has_null_for_compound(value));
      if (is_read || !member.is_default) members.parts.push_back(std::move(member));
    }
    return object_term(std::move(members));
  }

  Need all_{};
  std::unordered_map<std::string, Need> attributes_{};
  bool is_whole_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
