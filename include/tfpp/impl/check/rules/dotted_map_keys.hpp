// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Warns about `tags.Name` in `ignore_changes`. Terraform accepts the dot, but on a map it silently
/// skips the entry. Only `tags["Name"]` works.
class DottedMapKeyCheck : public RuleCheck {
 public:
  explicit DottedMapKeyCheck(const RuleContext& context)
      : RuleCheck(context), overrides_(context.overrides) {}

  void on_block(const BlockView& block) override {
    constexpr std::string_view argument = "ignore_changes";
    const ValueReader entries = block.block(grammar::resource_lifecycle_block.name).get(argument);
    if (!entries.is_list() || overrides_.replace(block, argument)) return;
    const SchemaItem schema = module_.schemas().of(block);
    for (const ValueReader entry : entries) {
      const ParsedSyntax parsed = parse_expression(text_in(entry));
      if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::reference) continue;
      const ReferenceSteps steps(parsed.tree().root());
      const std::size_t key = schema ? dotted_key(steps, schema.type()) : likely_dotted_key(steps);
      if (key != none) report(entry, steps, key);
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

  /// Without a schema, `tags` and `labels` are taken for maps if they are arguments of the resource
  /// or of a nested block, as in `metadata[0].labels`. Elsewhere they may be objects.
  static std::size_t likely_dotted_key(const ReferenceSteps& steps) {
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const bool is_argument = steps.is_name(i) && (i == 0 || steps.is_key(i - 1));
      if (is_argument && names_tags_or_labels(steps[i]) && steps.is_name(i + 1)) return i + 1;
    }
    return none;
  }

  void report(const ValueReader& entry, const ReferenceSteps& steps, std::size_t key) {
    const std::string_view text = text_in(entry);
    const std::size_t begin = steps.node().begin_offset();
    const std::string_view map = text.substr(begin, steps.end(key - 1) - begin);
    const std::string_view rest =
        text.substr(steps.end(key), steps.end(steps.size()) - steps.end(key));
    problems_.add(
        {rules::dotted_map_key,
         joined({map, " is a map, so Terraform skips this entry and still plans the change. Write ",
                 map, "[\"", steps[key], "\"]", rest, "."})},
        part_of(entry), Severity::warning);
  }

  const Overrides& overrides_;
};

}  // namespace tfpp::detail
