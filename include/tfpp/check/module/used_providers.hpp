// SPDX-License-Identifier: BSL-1.0
// Identifies provider configurations and finds those that a module uses.
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/schema/provider_source.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Identifies provider configurations independently of their local names.
class ProviderKeys {
 public:
  explicit ProviderKeys(const CheckedModule& module) {
    for_each_requirement(module.merged(), [&](std::string_view name, const ValueReader& value) {
      if (const std::string_view source = text_in(value["source"]); !source.empty())
        // A computed source is identified by its template.
        sources_.emplace(name, text::has_template_markers(source)
                                   ? std::string(source)
                                   : ProviderSource::parse(source).text());
    });
  }

  /// Returns a string that uniquely identifies the configuration.
  [[nodiscard]] std::string key(const ProviderName& provider) const {
    const auto found = sources_.find(std::string(provider.name));
    const std::string source =
        found == sources_.end() ? ProviderSource::implied(provider.name).text() : found->second;
    return joined({source, " ", provider.alias});
  }

 private:
  /// Source addresses by local name.
  std::unordered_map<std::string, std::string> sources_{};
};

/// The provider configurations that a module's resources use.
class UsedProviders {
 public:
  /// Takes time linear in the number of blocks.
  explicit UsedProviders(const CheckedModule& module) : keys_(module) {
    for (const BlockView& block : module.merged().blocks()) {
      const grammar::BlockType& row = block.row();
      for (const grammar::BlockType* one :
           {&grammar::resource_block, &grammar::data_block, &grammar::ephemeral_block,
            &grammar::list_block, &grammar::action_block}) {
        if (one == &row) add(block, block.label(0));
      }
      if (&row == &grammar::import_block) add(block, text_in(block.get("to")));
      for (const BlockView& data : block.blocks(grammar::scoped_data_block.name))
        if (&data.row() == &grammar::scoped_data_block) add(data, data.label(0));
    }
  }

  [[nodiscard]] const ProviderKeys& keys() const noexcept { return keys_; }
  [[nodiscard]] bool has(const std::string& key) const { return used_.contains(key); }
  [[nodiscard]] const std::unordered_set<std::string>& all() const noexcept { return used_; }

 private:
  /// @param type the resource type, whose prefix names the default provider
  void add(const BlockView& block, std::string_view type) {
    const ValueReader provider = block.get("provider");
    used_.insert(keys_.key(provider ? provider_name(text_in(provider))
                                    : ProviderName{grammar::implied_local_name(type), {}}));
  }

  ProviderKeys keys_;
  std::unordered_set<std::string> used_{};
};

/// Returns the module that a `module` block calls, or null if it is unknown.
using ChildLookup = std::function<const CheckedModule*(const BlockView& call)>;

/// Decides whether a provider configuration is used by a module or by the modules that it calls.
class ProviderUsage {
 public:
  /// @param child_of if empty, all child modules are unknown
  ProviderUsage(const CheckedModule& module, ChildLookup child_of)
      : module_(module), child_of_(std::move(child_of)) {}

  /// Returns false only if the configuration is certainly unused.
  bool is_used(const BlockView& provider) {
    const auto [at, is_new] = known_.try_emplace(provider.node(), true);
    if (is_new) at->second = find_use(provider);
    return at->second;
  }

 private:
  bool find_use(const BlockView& provider) {
    if (!module_.is_whole()) return true;
    if (!used_) {
      used_.emplace(module_);
      for (const BlockView& call : module_.merged().blocks(grammar::module_block.name))
        add_call(call);
    }
    const std::string_view alias = alias_of(provider.node());
    const std::string key = used_->keys().key({provider.label(0), alias});
    return has_unknown_child_ || used_->has(key) || passed_.contains(key) ||
           (alias.empty() && inherited_.contains(key));
  }

  /// Records the configurations that a child module is passed or inherits, and uses.
  void add_call(const BlockView& call) {
    const CheckedModule* child = child_of_ ? child_of_(call) : nullptr;
    const bool is_known = child != nullptr && child->is_whole() &&
                          child->merged().blocks(grammar::module_block.name).begin() ==
                              child->merged().blocks(grammar::module_block.name).end();
    has_unknown_child_ = has_unknown_child_ || !is_known;
    if (has_unknown_child_) return;
    const auto [at, is_new] = children_.try_emplace(child, *child);
    const UsedProviders& used = at->second;
    if (is_new) inherited_.insert(used.all().begin(), used.all().end());
    for (const ObjectMember& member : call.get("providers").members()) {
      if (used.has(used.keys().key(provider_name(member.name))))
        passed_.insert(used_->keys().key(provider_name(text_in(member.value))));
    }
  }

  const CheckedModule& module_;
  ChildLookup child_of_;
  std::optional<UsedProviders> used_{};
  /// The configurations that each child module uses.
  std::unordered_map<const CheckedModule*, UsedProviders> children_{};
  std::unordered_set<std::string> passed_{};
  std::unordered_set<std::string> inherited_{};
  bool has_unknown_child_ = false;
  /// Caches `is_used` for each provider block.
  std::unordered_map<const char*, bool> known_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
