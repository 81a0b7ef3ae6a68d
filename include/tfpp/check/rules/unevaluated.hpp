// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/module.hpp>
#include <tfpp/check/rules/child_modules.hpp>
#include <tfpp/check/rules/providers.hpp>

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The alias of a provider configuration; empty for the default one.
inline std::string alias_of(const BlockView& provider) {
  return provider.get("alias").try_as<std::string>().value_or("");
}

/// The configurations of providers that the resources of a module ask for.
class UsedProviders {
 public:
  /// Linear in the blocks of the module.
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

 private:
  /// @param type begins with the name of the provider, if nothing else says it
  void add(const BlockView& block, std::string_view type) {
    const ValueReader provider = block.get("provider");
    used_.insert(keys_.key(provider ? provider_name(text_in(provider))
                                    : ProviderName{type.substr(0, type.find('_')), {}}));
  }

  ProviderKeys keys_;
  std::unordered_set<std::string> used_{};
};

/// Makes warnings of the errors that loading found in configurations of providers that nothing
/// uses: Terraform reads `alias` and `version` of these, and no more. Linear.
inline Diagnostics without_errors_of_unused_providers(const Diagnostics& loaded,
                                                      const CheckedModule& module) {
  const auto is_about_body = [](const Diagnostic& diagnostic) {
    return diagnostic.violates(rules::duplicate_argument, rules::duplicate_object_attribute,
                               rules::missing_argument, rules::missing_block, rules::missing_label,
                               rules::template_syntax, rules::wrong_json_type);
  };
  const auto is_text_at = [&](const SourceRange& range, std::string_view text) {
    for (const CheckedFile& file : module.files()) {
      const Source& source = DocumentAccess::source(*file.document);
      if (source.name == range.file && range.start.offset < source.text.size())
        return std::string_view(source.text).substr(range.start.offset).starts_with(text);
    }
    return false;
  };
  const auto calls = module.merged().blocks(grammar::module_block.name);
  // A module that is called may use any of them.
  const bool may_all_be_used = !module.is_whole() || calls.begin() != calls.end();
  std::optional<UsedProviders> used;
  Diagnostics out;
  for (Diagnostic one : loaded) {
    const bool may_be_unread = !may_all_be_used && one.severity == Severity::error &&
                               one.address.starts_with("provider.") && is_about_body(one) &&
                               !is_text_at(one.range, "\"alias\"") &&
                               !is_text_at(one.range, "\"version\"");
    if (may_be_unread) {
      if (!used) used.emplace(module);
      const BlockView provider = module.merged().find(one.address);
      if (provider && !used->has(used->keys().key({provider.label(0), alias_of(provider)}))) {
        one.severity = Severity::warning;
        one.detail += " No resource uses this configuration, so Terraform does not read it.";
      }
    }
    out.add(std::move(one));
  }
  return out;
}

/// Knows what Terraform does not evaluate: configurations of providers that no resource uses, and
/// connections that no provisioner uses. What is wrong in them is worth a warning.
class UnevaluatedParts {
 public:
  UnevaluatedParts(const CheckedModule& module, const ChildModuleCheck& child_modules)
      : module_(module), child_modules_(child_modules) {}

  /// Makes warnings of the errors in such parts. Takes time if there are errors only.
  /// Custom rules apply everywhere, so their errors are kept.
  void soften(std::vector<CheckProblem>& problems) {
    for (CheckProblem& problem : problems) {
      if (problem.severity != Severity::error || problem.rule->level == RuleLevel::custom) continue;
      if (is_found_without_evaluation(problem)) continue;
      const std::string_view why = why_unevaluated(problem.part.node);
      if (why.empty()) continue;
      problem.severity = Severity::warning;
      problem.detail += why;
    }
  }

 private:
  /// What Terraform says of a `removed` block though it does not evaluate it.
  static bool is_found_without_evaluation(const Finding& finding) noexcept {
    return finding.violates(rules::destroy_reference, rules::removed_connection,
                            rules::removed_provisioner);
  }

  std::string_view why_unevaluated(const char* node) {
    for (const CheckedFile& file : module_.files()) {
      const std::uint32_t entry = entry_around(*file.document, node);
      if (entry == BlockTree::none) continue;
      const BlockView block(file.document->tape().at(file.document->tree().entry(entry).block));
      if (block.node() == node) return {};
      if (&block.row() == &grammar::provider_block && !is_used(block))
        return " No resource uses this configuration, so Terraform does not evaluate it.";
      if (&block.row() == &grammar::resource_block && is_in_unused_connection(block, node))
        return " No provisioner uses this, so Terraform does not evaluate it.";
      if (&block.row() == &grammar::removed_block && is_in_part_of_removed(block, node))
        return " Terraform does not evaluate it until the resource is removed.";
      return {};
    }
    return {};
  }

  // Providers.

  bool is_used(const BlockView& provider) {
    const auto [at, is_new] = known_.try_emplace(provider.node(), true);
    if (is_new) at->second = find_use(provider);
    return at->second;
  }
  bool find_use(const BlockView& provider) {
    if (!module_.is_whole()) return true;
    if (!used_) used_.emplace(module_);
    const std::string alias = alias_of(provider);
    const std::string key = used_->keys().key({provider.label(0), alias});
    if (used_->has(key)) return true;
    for (const BlockView& call : module_.merged().blocks(grammar::module_block.name))
      if (may_be_used_by(call, key, alias.empty())) return true;
    return false;
  }

  /// Whether a module that is called may use a configuration: one that is passed, or the default
  /// one, which it inherits.
  bool may_be_used_by(const BlockView& call, const std::string& key, bool is_default) {
    const CheckedModule* child = child_modules_.called(call.label(0));
    const bool is_known = child != nullptr && child->is_whole() &&
                          child->merged().blocks(grammar::module_block.name).begin() ==
                              child->merged().blocks(grammar::module_block.name).end();
    if (!is_known) return true;
    const UsedProviders& used = children_.try_emplace(child, *child).first->second;
    if (is_default && used.has(key)) return true;
    for (const ObjectMember& member : call.get("providers").members()) {
      if (used_->keys().key(provider_name(text_in(member.value))) != key) continue;
      if (used.has(used.keys().key(provider_name(member.name)))) return true;
    }
    return false;
  }

  // Connections and provisioners.

  static bool is_in_part_of_removed(const BlockView& removed, const char* node) {
    if (is_around(removed.block(grammar::connection_block.name), node)) return true;
    for (const BlockView& provisioner : removed.blocks(grammar::provisioner_block.name))
      if (is_around(provisioner, node) && provisioner.node() != node) return true;
    return false;
  }

  /// Whether a node is in the connection of a resource without provisioners, or is an argument that
  /// no connection has and that is passed over.
  [[nodiscard]] bool is_in_unused_connection(const BlockView& block, const char* node) const {
    const BlockView resource = module_.merged_block(block);
    bool is_used = false;
    bool is_used_alone = false;
    for (const BlockView& provisioner : resource.blocks(grammar::provisioner_block.name)) {
      const BlockView own = provisioner.block(grammar::connection_block.name);
      is_used = true;
      is_used_alone = is_used_alone || !own;
    }
    const BlockView outer = block.block(grammar::connection_block.name);
    if (is_around(outer, node))
      return !is_used || (!is_used_alone && is_in_unknown_argument(outer, node));
    if (!resource.block(grammar::connection_block.name)) return false;
    for (const BlockView& provisioner : block.blocks(grammar::provisioner_block.name)) {
      const BlockView own = provisioner.block(grammar::connection_block.name);
      if (is_around(own, node)) return is_in_unknown_argument(own, node);
    }
    return false;
  }
  static bool is_around(const BlockView& block, const char* node) noexcept {
    return block && block.node() <= node && node < after_item(block.node());
  }
  static bool is_in_unknown_argument(const BlockView& connection, const char* node) {
    bool found = false;
    connection.for_each_item([&](const char* item) {
      const bool is_argument = read_node(item).tag == Tag::argument;
      if (!is_argument || node < item || node >= after_item(item)) return;
      found = grammar::find_argument(connection.row(), text_of(item)) == nullptr;
    });
    return found;
  }

  const CheckedModule& module_;
  const ChildModuleCheck& child_modules_;
  std::optional<UsedProviders> used_{};
  /// Of the modules that are called.
  std::unordered_map<const CheckedModule*, UsedProviders> children_{};
  /// Whether a configuration of a provider is used.
  std::unordered_map<const char*, bool> known_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
