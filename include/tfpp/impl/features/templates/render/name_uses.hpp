// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/render/element_use.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Records which local values and iterators the printed terms use, and their type requirements.
/// A local value or a collection is therefore printed after its uses.
class NameUses {
 public:
  /// Starts the scope of an iterator that is kept.
  void enter(std::string_view name, const void* iterator_owner) {
    iterators_.push_back({name, iterator_owner});
  }

  /// Ends the innermost scope, and returns how its iterator was used.
  ElementUse leave() {
    ElementUse use = std::move(iterators_.back().use);
    iterators_.pop_back();
    return use;
  }

  /// Calls `print_body` in the scope of a loop's variables, and returns the requirements for its
  /// collection.
  TypeRequirements within(const Term& loop, FunctionRef<void()> print_body) {
    const std::size_t outside = iterators_.size();
    for (const SyntaxNode child : loop.node())
      if (child.kind() == SyntaxKind::name) enter(child.text(), loop.source->id_of(loop.node()));
    print_body();
    const ElementUse element = leave();
    const bool has_key = iterators_.size() > outside;
    iterators_.resize(outside);
    return element.of_collection(has_key);
  }

  /// @throws Error if the reference has moved into the scope of another iterator of its name.
  void note(const Term& reference, TypeRequirements requirements) {
    const SyntaxNode node = reference.node();
    if (reference.value.type().is_primitive() && reference.value.is_never_null())
      requirements = {requirements.string_conversion};
    for (const SyntaxNode step : node)
      if (step.kind() != SyntaxKind::attribute) requirements.add({.set_conversion = true});
    for (std::size_t i = iterators_.size(); i != 0; --i) {
      KeptIterator& iterator = iterators_[i - 1];
      if (iterator.name != node.text()) continue;
      if (iterator.iterator_owner == reference.iterator_owner)
        return iterator.use.add(node, requirements);
      fail({"the iterator ", iterator.name, " would capture ", read_address(node).address.text(),
            "; rename the iterator, or pass the reference through a local value"});
    }
    if (node.text() == "local") note_local(node, requirements);
  }

  /// Returns null if no printed term uses the local value.
  [[nodiscard]] const TypeRequirements* of_local(const std::string& name) const {
    const auto found = locals_.find(name);
    return found == locals_.end() ? nullptr : &found->second;
  }

 private:
  struct KeptIterator {
    std::string_view name;
    const void* iterator_owner;
    ElementUse use{};
  };

  void note_local(const SyntaxNode& node, TypeRequirements requirements) {
    const Reference reference = read_address(node);
    requirements.elements_only = false;
    if (reference.end != node.end_offset()) requirements = requirements.of_part();
    locals_.try_emplace(reference.address.name, requirements).first->second.add(requirements);
  }

  std::vector<KeptIterator> iterators_{};
  std::unordered_map<std::string, TypeRequirements> locals_{};
};

}  // namespace tfpp::detail
