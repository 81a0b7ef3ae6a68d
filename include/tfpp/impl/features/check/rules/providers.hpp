// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>

namespace tfpp::detail {

/// Checks provider requirements and references to provider configurations.
class ProviderCheck : public ContextCheck {
 public:
  /// Takes time linear in the number of requirements and provider configurations.
  explicit ProviderCheck(const RuleContext& context) : ContextCheck(context) {
    for_each_requirement(module_.merged(), [&](std::string_view name, const ValueReader& value) {
      for (const ValueReader alias : if_literal(if_literal(value)["configuration_aliases"]))
        configured_.insert(module_.provider_key(provider_name(text_in(alias))));
      names_.emplace(module_.provider_key({name, {}}), name);
    });
    for (const BlockView& provider : module_.merged().blocks(grammar::provider_block.name)) {
      const std::string alias = provider.argument("alias").try_as<std::string>().value_or("");
      configured_.insert(module_.provider_key({provider.label(0), alias}));
    }
    for_each_version_constraint(module_.merged(), [&](std::string_view, const ValueReader& value) {
      constraints_.emplace(text_in(value));
    });
  }

  /// Checks the `required_providers` entries and the version constraints of a file.
  void on_file(const Document& file) override {
    if (file.kind() != FileKind::configuration) return;
    for_each_requirement(file, [&](std::string_view name, const ValueReader& value) {
      if (const ValueReader source = if_literal(value)["source"]; source.exists())
        check_source(name, source);
      check_repeated(name, value);
    });
    for_each_version_constraint(
        file, [&](std::string_view, const ValueReader& value) { check_constraint(value); });
  }

  void on_block(const BlockView& block) override {
    const grammar::BlockType& row = block.row();
    const bool is_resource = row == grammar::resource_block || row == grammar::data_block;
    const bool is_other = row == grammar::ephemeral_block || row == grammar::import_block;
    if (is_resource || is_other) {
      const ValueReader provider = module_.merged_block(block).argument("provider");
      if (provider.exists()) check_configuration(block, provider);
      if (is_resource && !provider.exists()) check_implied(block);
    }
    if (row == grammar::module_block) {
      const ValueReader passed = block.argument("providers");
      // If two calls have the same name, this finds the first, which may have no `providers`.
      const ValueReader merged = module_.merged_block(block).argument("providers");
      const bool counts = passed.exists() && is_root_ && module_.is_whole() && merged.exists() &&
                          merged.json() == passed.json();
      for (const ObjectMember& member : if_literal(passed).members())
        if (check_instance_key(member.value, row.name) && counts) check_passed(member.value);
    }
    if (row != grammar::check_block) return;
    for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name)) {
      if (data.row() != grammar::scoped_data_block) continue;
      check_configuration(data, data.argument("provider"));
      if (!data.argument("provider").exists()) check_implied(data);
    }
  }

 private:
  // Requirements.

  /// Returns whether the target evaluates `source` as a template.
  [[nodiscard]] bool is_computed(std::string_view source) const noexcept {
    return text::has_template_markers(source) &&
           module_.has(grammar::provider_requirement_expressions_since);
  }

  void check_source(std::string_view name, const ValueReader& value) {
    if (!value.is_string() || is_computed(text_in(value))) return;
    const ProviderSource source =
        ProviderSource::parse(text_in(value), module_.has(grammar::namespace_underscores_since));
    if (source.error) {
      return problems_.add(*source.error, part_of(value));
    }
    if (!source.is_built_in() || source.type == built_in_provider) return;
    // Terraform parses an overridden source, but does not look for the provider.
    if (module_.provider_key({name, {}}).source != source.text()) return;
    problems_.add({rules::built_in_provider,
                   "The only built-in provider is terraform. Other providers have a source such as "
                   "hashicorp/aws."},
                  part_of(value));
  }

  void check_constraint(const ValueReader& value) {
    const std::string constraint(text_in(value));
    const std::string_view remedy = provider_constraint_error(constraint);
    if (remedy.empty() || !constraints_.contains(constraint)) return;
    problems_.add(
        {rules::invalid_version_constraint,
         joined({"\"", constraint, "\" is not a valid constraint for a provider. ", remedy})},
        part_of(value));
  }

  /// Warns if the provider is already required under another local name.
  void check_repeated(std::string_view name, const ValueReader& value) {
    const auto [first, is_new] = required_.try_emplace(
        module_.provider_key({name, {}}), Requirement{std::string(name), part_of(value)});
    if (is_new || first->second.name == name) return;
    report_repeated(name, part_of(value), first->second);
  }

  // Configurations.

  /// @param provider the block's `provider` argument, with overrides applied
  void check_configuration(const BlockView& block, const ValueReader& provider) {
    const ValueReader own = block.argument("provider");
    if (!own.exists() || !module_.is_whole() || text_in(own) != text_in(provider)) return;
    const bool is_import = block.row() == grammar::import_block;
    if (!is_import && !check_instance_key(own, grammar::resource_block.name)) return;
    check_alias(own);
  }

  /// A root has a default configuration to pass only for a provider that it names.
  void check_passed(const ValueReader& reference) {
    const ProviderName name = provider_name(text_in(reference));
    if (!name.alias.empty()) return check_alias(reference);
    const ProviderKey key = module_.provider_key(name);
    if (name.name.empty() || configured_.contains(key) || names_.contains(key)) return;
    problems_.add({rules::undeclared_provider_configuration,
                   joined({"This module has no configuration of the provider \"", name.name,
                           "\" to pass. Add it to required_providers, or add a provider block."})},
                  part_of(reference));
  }

  void check_alias(const ValueReader& own) {
    const ProviderName name = provider_name(text_in(own));
    if (name.alias.empty() || configured_.contains(module_.provider_key(name))) return;
    // `PassedProviderCheck` judges the missing declaration.
    if (!is_root_ && passed_by_all().contains(module_.provider_key(name))) return;
    const std::string wanted = joined({name.name, ".", name.alias});
    const std::string nearby = module_.suggest(wanted, [&](const auto& consider) {
      for (const BlockView& other : module_.merged().blocks(grammar::provider_block.name)) {
        if (const auto alias = other.argument("alias").template try_as<std::string>())
          consider(joined({other.label(0), ".", *alias}));
      }
    });
    problems_.add(
        {rules::undeclared_provider_configuration,
         joined({"The provider \"", name.name, "\" has no configuration with the alias \"",
                 name.alias, "\".", nearby})},
        part_of(own));
  }

  /// Returns the configurations that every call of this module passes to it.
  const std::set<ProviderKey>& passed_by_all() {
    if (passed_) return *passed_;
    const auto add_calls = [this](const CheckedModule& caller) {
      for (const BlockView& call : caller.merged().blocks(grammar::module_block.name)) {
        if (folders_.child_of(caller, call) != &module_) continue;
        std::set<ProviderKey> common;
        for (const ObjectMember& member : if_literal(call.argument("providers")).members()) {
          ProviderKey key = module_.provider_key(provider_name(member.name));
          if (!passed_ || passed_->contains(key)) common.insert(std::move(key));
        }
        passed_ = std::move(common);
      }
    };
    add_calls(context_.root);
    // Following a call can load another folder.
    for (std::size_t i = 0; i < folders_.size(); ++i)
      if (folders_[i].module() != nullptr) add_calls(*folders_[i].module());
    return passed_ ? *passed_ : passed_.emplace();
  }

  /// Checks that a reference has a key exactly if the provider has `for_each`, and returns whether
  /// it does.
  bool check_instance_key(const ValueReader& reference, std::string_view user) {
    if (module_.is_for_terraform() || !module_.is_whole()) return true;
    const ProviderName name = provider_name(text_in(reference));
    const BlockView provider = module_.find_provider(name);
    if (name.has_key == (provider && module_.repetition_of(provider).has_for_each)) return true;
    const std::string address = joined({name.name, name.alias.empty() ? "" : ".", name.alias});
    problems_.add(
        {rules::provider_instance_key, joined({"Invalid ", user, " provider configuration"}),
         name.has_key
             ? joined({"No provider block sets for_each for ", address, ". Remove the key."})
             : joined({"The provider ", address, " has for_each. Select an instance, as in ",
                       address, "[each.key]."})},
        part_of(reference));
    return false;
  }

  /// Warns if the provider that a resource type implies is required under another local name.
  void check_implied_name(const BlockView& block, std::string_view name) {
    const ProviderKey key = module_.provider_key({name, {}});
    const auto other = names_.find(key);
    if (other == names_.end() || other->second == name || !implied_.insert(key).second) return;
    report_repeated(name, part_of(block), {other->second, {}});
  }

  /// Checks that the prefix of a resource type is a valid provider name.
  void check_implied(const BlockView& block) {
    const std::string_view type = block.label(0);
    const std::string_view name = implied_local_name(type);
    // A valid name is reported at most once.
    if (!name.empty() && name == last_implied_) return;
    if (is_provider_part(name)) return check_implied_name(block, last_implied_ = name);
    problems_.add(
        {rules::implied_provider, joined({"The type ", type, " implies the provider \"", name,
                                          "\", which is not a valid provider name. Fix the type or "
                                          "set the provider argument."})},
        part_of(block));
  }

  /// The first local name under which a provider is required.
  struct Requirement {
    std::string name;
    DocumentPart part{};
  };
  void report_repeated(std::string_view name, const DocumentPart& part, const Requirement& first) {
    CheckProblem problem{
        Finding(rules::duplicate_required_provider,
                joined({"The names \"", first.name, "\" and \"", name,
                        "\" refer to the same provider. Use one name throughout the module."})),
        part};
    problem.severity = Severity::warning;
    problem.related = first.part;
    problem.related_note = "the other name";
    problems_.add(std::move(problem));
  }

  /// The version constraints that no override file has replaced.
  std::unordered_set<std::string> constraints_{};
  std::optional<std::set<ProviderKey>> passed_{};
  /// Requirements by source address.
  std::map<ProviderKey, Requirement> required_{};
  std::map<ProviderKey, std::string> names_{};
  /// The sources that resource types imply under a second name.
  std::set<ProviderKey> implied_{};
  std::set<ProviderKey> configured_{};
  std::string_view last_implied_{};
};

}  // namespace tfpp::detail
