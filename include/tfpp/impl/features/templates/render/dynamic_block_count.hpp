// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/features/templates/render/common_types.hpp>
#include <tfpp/impl/features/templates/render/known_instances.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Returns the collection for whose elements a `dynamic` block of a provider is written out, or
/// null if it stays. A plain block of a provider takes no labels.
inline const Term* collection_to_expand(BlockRef dynamic, const Term& for_each) {
  if (!for_each.depends_on_values && !for_each.has_constant_value()) return nullptr;
  if (dynamic.items().argument("labels")) return nullptr;
  return known_collection_of(for_each);
}

/// JSON writes nested blocks like values.
inline bool holds_dynamic_block(ArgumentRef argument) {
  bool is_found = false;
  for_each_content(argument.value(), argument.name(), {},
                   [&](const GeneratedContent&) { is_found = true; });
  return is_found && !argument.is_never_blocks() &&
         likeness_of(argument.value()) != BlockLikeness::impossible;
}

/// Counts the blocks that nested `dynamic` blocks will generate. Their number is a product, so a
/// small input could otherwise use up all memory.
class DynamicBlockCount {
 public:
  explicit DynamicBlockCount(RenderScope& scope) : scope_(scope) {}

  /// Adds the blocks of an outermost `dynamic` block, if it has another inside.
  /// @throws Error if the template exceeds the limit.
  void add(BlockRef dynamic) {
    bool is_nested = false;
    if (const BlockRef content = dynamic.items().block("content"))
      for_each_content(content.items(), [&](const GeneratedContent&) { is_nested = true; });
    if (is_nested) count_dynamic(dynamic, 1);
  }

 private:
  static constexpr std::uint64_t most_blocks = 2'000'000;

  /// @param copies how often the block is rendered with the same collections
  void count_dynamic(BlockRef dynamic, std::uint64_t copies) {
    const ArgumentRef for_each = dynamic.items().argument("for_each");
    const BlockRef content = dynamic.items().block("content");
    if (!for_each || !content) return;
    const Term all =
        ValueReducer(scope_, {for_each.value(), place_of(dynamic, for_each)}).reduce().term;
    if (is_empty_collection(all.value)) return;
    const std::string_view name = iterator_of(dynamic);
    const bool is_provisioner = dynamic.label(0) == grammar::provisioner_block.name;
    const Term* const container =
        is_provisioner ? known_collection_of(all) : collection_to_expand(dynamic, all);
    if (container == nullptr) {
      const EvaluatedValue element =
          all.depends_on_values ? any_element_of(all.value) : EvaluatedValue();
      RenderScope::Iterators iterators(scope_);
      iterators.keep(name, EvaluatedValue::object({{"key", {}}, {"value", element}}), dynamic.id());
      return count_items(content, content.items(), copies);
    }
    const std::size_t size = container->value.size();
    total_ += copies * size;
    if (total_ > most_blocks) {
      fail(
          {"nested dynamic blocks would generate more than 2,000,000 blocks; pass smaller "
           "collections, or keep the variables with var(\"NAME\")"});
    }
    if (!has_collection_that_uses(content, name))
      return count_items(content, content.items(), copies * size);
    for (std::size_t i = 0; i < size; ++i) {
      RenderScope::Iterators iterators(scope_);
      iterators.replace(name, iterator_for(*container, i));
      count_items(content, content.items(), copies);
    }
  }

  static bool has_collection_that_uses(BlockRef content, std::string_view iterator) {
    bool is_used = false;
    for_each_content(content.items(), [&](const GeneratedContent& inner) {
      if (inner.collection && refers_to_name(inner.collection, iterator)) is_used = true;
    });
    return is_used;
  }

  static bool refers_to_name(ValueRef value, std::string_view name) {
    if (!value.may_hold_text(name)) return false;
    for (const ValueRef part : value.parts())
      if (refers_to_name(part, name)) return true;
    const TextRole role = role_in_template(value, grammar::Reading::expression, false);
    if (role == TextRole::data) return false;
    return references_in(value.text(), role, {&name, 1}).size() !=
           references_in(value.text(), role, {}).size();
  }

  void count_items(BlockRef block, Items items, std::uint64_t copies) {
    while (!items.empty()) {
      const CommentedItem next = take_item(items);
      if (const BlockRef nested = next.item.as_block()) {
        if (nested.row() == grammar::dynamic_block) {
          count_dynamic(nested, copies);
        } else {
          count_items(nested, nested.items(), copies);
        }
      } else if (next.item.as_argument() && holds_dynamic_block(next.item.as_argument())) {
        const BlockExpansion expansion(block, next);
        count_items(block, expansion.items(), copies);
      }
    }
  }

  RenderScope& scope_;
  std::uint64_t total_ = 0;
};

}  // namespace tfpp::detail
