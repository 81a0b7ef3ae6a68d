// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/module.hpp>

#include <set>
#include <string>
#include <string_view>
#include <unordered_set>

namespace tfpp::detail {

/// The providers that a module requires or configures, by local name.
class ModuleProviders {
 public:
  explicit ModuleProviders(const CheckedModule& module) : module_(module) {
    for_each_requirement(module.merged(),
                         [&](std::string_view, const ValueReader& value) { add_aliases(value); });
    std::set<ProviderKey> own;
    for (const BlockView& block : module.merged().blocks(grammar::provider_block.name)) {
      const std::string name = joined_name(block.label(0), alias_of(block));
      (is_empty(block) ? empty_ : configured_).insert(name);
      own.insert(identity_of(name));
    }
    for (const BlockView& call : module.merged().blocks(grammar::module_block.name)) {
      for (const ObjectMember& member : if_literal(call.argument("providers")).members()) {
        const ProviderName given = provider_name(text_in(member.value));
        const std::string name = joined_name(given.name, given.alias);
        if (!name.empty() && !own.contains(identity_of(name))) passed_on_.insert(name);
      }
    }
  }

  static std::string joined_name(std::string_view name, std::string_view alias) {
    return alias.empty() ? std::string(name) : joined({name, ".", alias});
  }

  /// Returns whether `name` has an entry in `required_providers`.
  [[nodiscard]] bool requires_name(const std::string& name) const {
    return module_.provider_sources().contains(name);
  }
  /// Returns the `ProviderSource::text` required for a local name. It is empty if there is no
  /// entry, or if the source is computed.
  [[nodiscard]] std::string source(const std::string& name) const {
    const auto found = module_.provider_sources().find(name);
    if (found == module_.provider_sources().end() || text::has_template_markers(found->second))
      return {};
    return found->second;
  }
  /// Returns the `configuration_aliases`, which callers must pass in.
  [[nodiscard]] const std::set<std::string>& expected() const noexcept { return expected_; }
  /// Returns the configurations that its calls pass, and for which it has no provider block.
  [[nodiscard]] const std::set<std::string>& passed_on() const noexcept { return passed_on_; }
  /// Returns the same key for one configuration under each local name of its provider.
  [[nodiscard]] ProviderKey identity_of(const std::string& configuration) const {
    return module_.provider_key(provider_name(configuration));
  }
  /// Returns the configurations defined by non-empty provider blocks.
  [[nodiscard]] const std::unordered_set<std::string>& configured() const noexcept {
    return configured_;
  }
  /// Returns whether `name` is declared by an empty provider block.
  [[nodiscard]] bool has_empty(const std::string& name) const { return empty_.contains(name); }

 private:
  void add_aliases(const ValueReader& requirement) {
    for (const ValueReader alias : if_literal(if_literal(requirement)["configuration_aliases"])) {
      if (!holds_text(alias)) continue;
      const ProviderName provider = provider_name(text_in(alias));
      expected_.insert(joined_name(provider.name, provider.alias));
    }
  }
  static bool is_empty(const BlockView& block) {
    for (const ArgumentView& argument : block.arguments())
      if (argument.name != grammar::provider_block.identity) return false;
    return block.blocks().empty();
  }

  const CheckedModule& module_;
  std::set<std::string> expected_{};
  std::set<std::string> passed_on_{};
  std::unordered_set<std::string> configured_{};
  std::unordered_set<std::string> empty_{};
};

}  // namespace tfpp::detail
