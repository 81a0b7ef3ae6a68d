// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/schema_types.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Checks that the schemas cover the module's providers and resource types.
class SchemaNameCheck : public RuleCheck {
 public:
  using RuleCheck::RuleCheck;

  void on_start() override {
    for (const CheckedFile& file : module_.files()) {
      const Document& document = *file.document;
      if (document.kind() != FileKind::configuration && document.kind() != FileKind::query)
        continue;
      for_each_version_constraint(document,
                                  [this](std::string_view name, const ValueReader& constraint) {
                                    check_version(name, constraint);
                                  });
      if (!file.is_override)
        for_each_provider_block(document, [this](const BlockView& block) { check_block(block); });
    }
  }

 private:
  void check_version(std::string_view name, const ValueReader& constraint) {
    // The provider is still available if an override file replaces this constraint.
    if (schemas_.provider(name) != nullptr || !schemas_.rules_out(name, text_in(constraint)))
      return;
    const ProviderSchema& provider = *schemas_.offered(name);
    problems_.add({rules::schema_version,
                   joined({"The schemas describe ", provider.source(), " ", provider.version(),
                           ", which does not satisfy \"", text_in(constraint),
                           "\", so this provider's blocks were not checked. Use the schemas of a "
                           "matching version."})},
                  part_of(constraint));
  }

  void check_block(const BlockView& block) {
    const std::optional<SchemaKind> kind = schema_kind_of(block.row());
    if (!kind || problems_.is_full()) return;
    const std::string_view name = schemas_.local_name(block);
    if (schemas_.offered(name) == nullptr) return report_missing(block, name);
    const ProviderSchema* provider = schemas_.provider(name);
    if (provider == nullptr) return;
    const SchemaItem schema = provider->find(*kind, block.label(0));
    const std::string_view noun = row_of(*kind).noun;
    if (!schema) {
      const std::string advice = suggest_type(*provider, *kind, block.label(0));
      problems_.add(
          {rules::unknown_type, joined({"Invalid ", noun}),
           joined({"The provider ", provider->source(), " has no ", noun, " \"", block.label(0),
                   "\".",
                   advice.empty() ? " If it has, refresh the schemas, which are old or partial."
                                  : advice})},
          part_of(block, DocumentPart::first_label));
    } else if (schema.is_deprecated()) {
      problems_.add({rules::deprecated, "Deprecated Resource", deprecation_text(noun, schema)},
                    part_of(block), Severity::warning);
    }
  }

  static std::string suggest_type(const ProviderSchema& provider, SchemaKind kind,
                                  std::string_view type) {
    for (const SchemaKind other : schema_kinds) {
      const SchemaKindRow& row = row_of(other);
      if (row.block != nullptr && provider.find(other, type))
        return joined({" To use the ", row.noun, " of that name, change the block type to \"",
                       row.block->name, "\"."});
    }
    return suggest_item(type, provider.all(kind));
  }

  void report_missing(const BlockView& block, std::string_view name) {
    if (schemas_.supplied() == nullptr || !missing_.insert(name).second) return;
    std::string hint = " Add that provider's schemas, or check its source in required_providers.";
    SimilarNames similar(name);
    for (const ProviderSchema& provider : schemas_.supplied()->providers())
      similar.consider(provider.name());
    if (!similar.best().empty() && similar.best() != name) hint = similar.suggestion();
    problems_.add(
        {rules::missing_schema, joined({"The schemas do not include the provider \"", name,
                                        "\", so its blocks were not checked.", hint})},
        part_of(block), Severity::warning);
  }

  const ModuleSchemas& schemas_ = module_.schemas();
  /// The local names that have been reported as missing.
  std::set<std::string_view> missing_{};
};

}  // namespace tfpp::detail
