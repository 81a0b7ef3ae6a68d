// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/generated_content.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Returns whether the text has a `dynamic` block for `nested`, which stands for an attribute. The
/// JSON loader shows the one with a single element as a plain block.
inline bool is_written_as_dynamic(const CheckedModule& module, BlockRef nested) {
  if (is_dynamic_block(nested)) return true;
  const Document* const file = module.around({nested}).document;
  return file != nullptr && DocumentAccess::source(*file).syntax == Syntax::json;
}

/// Finds the two uses of `dynamic` that Terraform accepts for a real block, but not for an
/// attribute that looks like one. Without schemas, the table says what is such an attribute.
class AttributeBlockCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_block(const BlockView& block) override {
    if (block.label_count() != 2) return;
    const bool is_overridden = overrides_.touch(block);
    if (!is_overridden && Access::items(block).blocks().empty()) return;
    const Position at{module_.schemas().of(block), attributes_of(node_of(block))};
    if (at.schema ? !scope_.types().is_legacy(at.schema) : at.table.empty()) return;
    if (is_overridden && !overridden_.insert(block.address()).second) return;

    const std::vector<BlockView> parts = overrides_.with_overrides(block);
    visible_.clear();
    inner_loops_.clear();
    for (const BlockView& part : parts) {
      if (is_overridden) check_override(part, parts, at);
      for (const ItemRef item : Access::items(part)) {
        if (!item.as_block() || !overrides_.replace(part, BlockView(item.as_block())))
          collect_loops(item, at, /*attribute=*/{});
      }
    }
    for (const InnerLoop& loop : inner_loops_) check_loop(loop);
  }

 private:
  /// A place in a resource. The schema wins over the table.
  struct Position {
    SchemaItem schema{};
    AttributeBlocks table{};

    [[nodiscard]] Position inside(BlockRef nested) const {
      if (nested.row() == grammar::dynamic_content_block) return *this;
      if (schema) return {schema[provided_type(nested)], {}};
      return {{}, table.block(provided_type(nested))};
    }
    [[nodiscard]] bool is_attribute() const noexcept {
      return schema ? schema.is_attribute_as_blocks() : table.is_attribute_today();
    }
  };

  /// A `dynamic` block inside an attribute.
  struct InnerLoop {
    BlockRef dynamic;
    std::string_view attribute;
    std::vector<std::string_view> iterators;
  };

  // Overrides. Terraform reads the name as an argument in all files once one of them has that.

  void check_override(const BlockView& part, const std::vector<BlockView>& parts,
                      const Position& at) {
    NameNumbers seen;
    for (const BlockRef nested : Access::items(part).blocks()) {
      const std::string_view name = provided_type(nested);
      if (seen.contains(name) || !at.inside(nested).is_attribute() ||
          !is_written_as_dynamic(module_, nested))
        continue;
      seen.add(name);
      const auto has_list = [&](const BlockView& other) {
        return !is_same_block(other, part) && has_argument(other, name);
      };
      if (std::ranges::none_of(parts, has_list)) continue;
      problems_.add(
          {rules::unsupported_block,
           joined({"\"", name,
                   "\" is a dynamic block here, but an argument in another file of this override, "
                   "and Terraform cannot mix the two. JSON has a dynamic block for each block that "
                   "lacks members. Write the JSON files with the provider's schemas, or give both "
                   "files a list of complete objects."})},
          {nested});
    }
  }

  // Loops. To expand them, Terraform looks up only what the loops outside attributes refer to.
  // See https://github.com/hashicorp/terraform/issues/22340

  /// @param attribute the name of the outermost attribute that has `item`, if any
  void collect_loops(ItemRef item, const Position& at, std::string_view attribute) {
    if (const ArgumentRef argument = item.as_argument(); argument && attribute.empty()) {
      for_each_content(argument.value(), argument.name(), {},
                       [&](const GeneratedContent& loop) { add_visible(loop.collection); });
    }
    const BlockRef block = item.as_block();
    if (!block) return;
    const bool is_loop = is_dynamic_block(block);
    if (is_loop) {
      if (attribute.empty()) {
        add_visible(block.items().value("for_each"));
      } else {
        inner_loops_.push_back({block, attribute, iterators_});
      }
      iterators_.push_back(iterator_of(block));
    }
    const Position inner = at.inside(block);
    if (attribute.empty() && inner.is_attribute()) attribute = provided_type(block);
    for (const ItemRef each : block.items()) collect_loops(each, inner, attribute);
    if (is_loop) iterators_.pop_back();
  }

  void add_visible(ValueRef collection) {
    if (!collection) return;
    for_each_reference_in(ValueReader(collection, {}),
                          [&](const SyntaxNode& reference, const ValueReader& /*text*/) {
                            visible_.insert(subject_of(reference));
                          });
  }

  /// Returns `var.a` for `var.a.b[0]`.
  static std::string subject_of(const SyntaxNode& reference) {
    const ReferenceSteps steps(reference);
    const bool has_mode =
        steps[0] == grammar::data_block.name || steps[0] == grammar::ephemeral_block.name;
    std::string subject(steps[0]);
    for (std::size_t i = 1; i < (has_mode ? 3U : 2U) && i < steps.size(); ++i)
      (subject += '.') += steps[i];
    return subject;
  }

  void check_loop(const InnerLoop& loop) {
    bool is_reported = false;
    const auto check = [&](const SyntaxNode& reference, const ValueReader& text) {
      const std::string subject = subject_of(reference);
      if (is_reported || visible_.contains(subject) ||
          std::ranges::contains(loop.iterators, reference.text()))
        return;
      is_reported = true;
      const std::string_view type = loop.dynamic.label(0);
      problems_.add({rules::invalid_dynamic_for_each,
                     joined({"Terraform cannot find ", subject, " here, because \"", loop.attribute,
                             "\" is an attribute that only looks like a block. Set \"", type,
                             "\" to a for expression instead, with every member in each object."})},
                    part_of(text, reference));
    };
    for_each_reference_in(BlockView(loop.dynamic).argument("for_each"), check);
  }

  std::set<std::string> overridden_{};
  /// What the current resource's loops outside attributes refer to.
  std::set<std::string> visible_{};
  std::vector<InnerLoop> inner_loops_{};
  std::vector<std::string_view> iterators_{};
};

}  // namespace tfpp::detail
