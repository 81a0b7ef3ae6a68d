// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/syntax/address/dotted_keys.hpp>

#include <cstddef>
#include <optional>
#include <string_view>

namespace tfpp::detail {

/// Warns about `tags.Name` in `ignore_changes`. Terraform accepts the dot, but on a map it silently
/// skips the entry. Only `tags["Name"]` works.
class DottedMapKeyCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  void on_block(const BlockView& block) override {
    constexpr std::string_view argument = "ignore_changes";
    const ValueReader entries =
        block.static_block(grammar::resource_lifecycle_block.name).argument(argument);
    if (!entries.is_list() || overrides_.replace(block, argument)) return;
    const SchemaItem schema = module_.schemas().of(block);
    for (const ValueReader entry : entries) {
      const std::optional<ParsedSyntax> parsed = parse_bare_reference(entry);
      if (!parsed) continue;
      const ReferenceSteps steps(parsed->tree().root());
      const std::size_t key = schema ? dotted_key(steps, schema.type()) : likely_dotted_key(steps);
      if (key == none) continue;
      problems_.add({rules::dotted_map_key, dotted_key_advice(text_in(entry), steps, key)},
                    part_of(entry), Severity::warning);
    }
  }

 private:
  /// The first step is an argument, and never a key.
  static constexpr std::size_t none = 0;

  /// Returns the first step that reads an element of a map with a dot.
  static std::size_t dotted_key(const ReferenceSteps& steps, SchemaType type) {
    for (std::size_t i = 0; i < steps.size(); ++i) {
      if (type.kind() == SchemaType::Kind::map && steps.is_name(i)) return i;
      if (type.is_collection()) {
        type = type.element();
      } else if (const SchemaItem attribute = type[steps[i]]) {
        type = attribute.type();
      } else {
        break;
      }
    }
    return none;
  }
};

}  // namespace tfpp::detail
