// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/report.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <set>
#include <string>
#include <string_view>
#include <unordered_set>

namespace tfpp::detail {

/// Checks the provider configurations that a call passes against those that the module expects.
class PassedProviderCheck {
 public:
  /// @param parent_providers the providers of the calling module
  PassedProviderCheck(const CheckedModule& parent, const ModuleProviders& parent_providers,
                      const ModuleFolder& child, const Overrides& overrides,
                      CheckProblems& problems)
      : is_whole_(child.module()->is_whole()),
        is_parent_whole_(parent.is_whole()),
        overrides_(overrides),
        problems_(problems),
        parent_providers_(parent_providers),
        providers_(child.providers()) {}

  /// @param leads_to_provider whether a module further down has a provider configuration
  void check(const BlockView& call, FunctionRef<bool()> leads_to_provider) {
    std::unordered_set<std::string> passed;
    std::set<ProviderKey> given;
    for (const ObjectMember& member : if_literal(overrides_.get(call, "providers")).members()) {
      const ProviderName name = provider_name(member.name);
      passed.insert(ModuleProviders::joined_name(name.name, name.alias));
      given.insert(providers_.identity_of(ModuleProviders::joined_name(name.name, name.alias)));
      check_passed(call, member, name);
    }
    for (const std::string& name : providers_.expected()) {
      const bool is_there = passed.contains(name) || providers_.configured().contains(name);
      if (is_there || !is_whole_) continue;
      problems_.add(
          {rules::missing_provider_configuration,
           joined({"The module \"", call.label(0), "\" expects a configuration of the provider ",
                   name, ". Add it to the providers argument, as in {\"", name, "\": \"",
                   provider_name(name).name, "\"}."})},
          part_of(call));
    }
    for (const std::string& name : providers_.passed_on()) {
      if (!is_whole_ || providers_.expected().contains(name) ||
          given.contains(providers_.identity_of(name)))
        continue;
      problems_.add(
          {rules::missing_provider_configuration,
           joined({"The module \"", call.label(0), "\" passes the provider ", name,
                   " on to another, which it cannot do with an inherited one. Add it to the "
                   "providers argument."})},
          part_of(call));
    }
    check_repetition(call, leads_to_provider);
  }

 private:
  void check_passed(const BlockView& call, const ObjectMember& member, const ProviderName& name) {
    const std::string full = ModuleProviders::joined_name(name.name, name.alias);
    if (providers_.configured().contains(full)) {
      problems_.add({rules::overridden_provider_configuration,
                     joined({"The module \"", call.label(0), "\" configures the provider ", full,
                             " itself, so the caller cannot pass a configuration for it. Remove "
                             "either this entry or the module's provider block."})},
                    part_of(member.key));
    }
    const bool is_declared = providers_.requires_name(full) ||
                             providers_.expected().contains(full) || providers_.has_empty(full);
    if (!is_declared && is_whole_) report_undeclared(call, member, name, full);
    check_source(call, member, name);
  }

  void report_undeclared(const BlockView& call, const ObjectMember& member,
                         const ProviderName& name, const std::string& full) {
    const std::string source = providers_.source(std::string(name.name));
    const bool is_default = source.empty() || source == ProviderSource::implied(name.name).text();
    problems_.add(
        {rules::undeclared_provider,
         joined({"The module \"", call.label(0), "\" does not declare the provider ", full,
                 name.alias.empty()
                     ? ". Add it to its required_providers, or remove the entry."
                     : ". Add it to the configuration_aliases of its required_providers, or "
                       "remove the entry."})},
        part_of(member.key), is_default ? Severity::warning : Severity::error);
  }

  /// Checks that both names mean the same provider. An undeclared name implies `hashicorp/NAME`.
  void check_source(const BlockView& call, const ObjectMember& member, const ProviderName& name) {
    if (!is_written_string(member.value)) return;
    const std::string given(provider_name(text_in(member.value)).name);
    const std::string expected = source_of(providers_, std::string(name.name), is_whole_);
    const std::string source = source_of(parent_providers_, given, is_parent_whole_);
    if (expected.empty() || source.empty() || expected == source) return;
    problems_.add(
        {rules::mismatching_provider,
         joined({"The provider ", given, " is ", with_default_host(source), " here, but ",
                 name.name, " in the module \"", call.label(0), "\" is ",
                 with_default_host(expected), ". Pass a configuration of that provider."})},
        part_of(member.value));
  }

  /// Returns a provider's source, or an empty string if a file that was not loaded may declare it.
  static std::string source_of(const ModuleProviders& providers, const std::string& name,
                               bool is_whole) {
    std::string source = providers.source(name);
    if (source.empty() && is_whole) source = ProviderSource::implied(name).text();
    return source;
  }

  /// Rejects meta-arguments that are incompatible with a module's own provider configurations.
  void check_repetition(const BlockView& call, FunctionRef<bool()> leads_to_provider) {
    const bool is_own = !providers_.configured().empty();
    for (const std::string_view name : {"count", "for_each", "depends_on"}) {
      const ValueReader value = overrides_.get(call, name);
      if (!value.exists() || (name == "depends_on" && if_literal(value).empty())) continue;
      if (!is_own && !leads_to_provider()) return;
      return problems_.add(
          {rules::repeated_provider_configuration,
           joined({"The module \"", call.label(0),
                   is_own ? "\" has" : "\" leads to a module that has",
                   " its own provider configurations, so the call cannot use ", name,
                   ". Configure the providers in the calling module and pass them in the providers "
                   "argument."})},
          part_of(value));
    }
  }

  bool is_whole_;
  bool is_parent_whole_;
  const Overrides& overrides_;
  CheckProblems& problems_;
  const ModuleProviders& parent_providers_;
  const ModuleProviders& providers_;
};

}  // namespace tfpp::detail
