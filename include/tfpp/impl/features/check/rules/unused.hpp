// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <string>
#include <string_view>
#include <unordered_set>

namespace tfpp::detail {

/// Finds variables, local values and data sources that nothing refers to.
class UnusedCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  /// Takes time linear in the size of the module.
  void on_finish() override {
    // A file that was not loaded may refer to anything.
    if (!module_.is_whole()) return;
    for (const CheckedFile& file : module_.files())
      for (const BlockView& block : file.document->blocks()) collect(block);
    for (const CheckedFile& file : module_.files(FileKind::configuration)) {
      if (file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) check(block);
    }
  }

 private:
  /// Returns whether any target evaluates arguments with this reading.
  static bool is_live_somewhere(grammar::Reading reading) noexcept {
    return is_live(reading) ||
           grammar::reading_for(reading, {Product::opentofu, grammar::latest}) ==
               grammar::Reading::expression;
  }

  void collect(const BlockView& block) {
    for_each_value_in(block, [&](const ValuePosition& position) {
      if (!holds_text(position.value)) return;
      TextRole role = role_at(position);
      const bool is_raw = is_raw_value(position.value);
      if (role == TextRole::data && is_raw && is_live_somewhere(place_of(position.value).reading))
        role = TextRole::template_text;
      const std::string_view text = text_in(position.value);
      for (const Reference& reference : references_in(text, role, position.local_names)) {
        if (!is_own(position, reference.address)) used_.insert(reference.address.text());
      }
    });
  }

  /// Returns whether the reference appears inside the object that it refers to.
  static bool is_own(const ValuePosition& position, const Address& address) {
    const BlockView& block = position.block;
    if (is_row_named(block.row(), grammar::variable_block))
      return address.kind == AddressKind::variable && address.name == block.label(0);
    if (is_row_named(block.row(), grammar::locals_block))
      return address.kind == AddressKind::local && address.name == place_of(position.value).name;
    return is_row_named(block.row(), grammar::data_block) && address.kind == AddressKind::data &&
           address.type == block.label(0) && address.name == block.label(1);
  }

  void check(const BlockView& block) {
    const grammar::BlockType& row = block.row();
    if (is_row_named(row, grammar::variable_block)) {
      report(part_of(block), rules::unused_variable, block.address());
    } else if (is_row_named(row, grammar::data_block) && !has_conditions(block)) {
      report(part_of(block), rules::unused_data, block.address());
    } else if (is_row_named(row, grammar::locals_block)) {
      for_each_item_in(block, [&](const ItemView& item) {
        if (item.is_argument())
          report(item.part(), rules::unused_local, BlockAddress::of_local(item.name()).text());
      });
    }
  }

  /// Returns whether a data source has conditions, which make it useful even if it is unreferenced.
  static bool has_conditions(const BlockView& data) {
    const BlockView lifecycle = data.static_block(grammar::data_lifecycle_block.name);
    return lifecycle.static_block(grammar::precondition_block.name).exists() ||
           lifecycle.static_block(grammar::postcondition_block.name).exists();
  }

  void report(const DocumentPart& part, const Rule& rule, const std::string& address) {
    if (used_.contains(address)) return;
    problems_.add(
        {rule, joined({"Nothing in the module refers to ", address, ". Use it or remove it."})},
        part, Severity::warning);
  }

  /// The addresses of all referenced objects.
  std::unordered_set<std::string> used_{};
};

}  // namespace tfpp::detail
