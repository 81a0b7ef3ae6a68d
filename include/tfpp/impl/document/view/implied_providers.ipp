// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/implied_providers.hpp>

#include <string>
#include <string_view>
#include <unordered_set>

namespace tfpp {
namespace detail {

/// Collects the providers that a document uses but does not list in `required_providers`.
class ImpliedProviders {
 public:
  explicit ImpliedProviders(const Document& document) {
    for (const BlockView& settings : document.blocks(grammar::terraform_block.name)) {
      for (const BlockView& required :
           settings.static_blocks(grammar::required_providers_block.name))
        for (const ArgumentView& entry : required.arguments()) known_.emplace(entry.name);
    }
    for (const BlockView& block : document.blocks()) add_block(block);
  }

  [[nodiscard]] const Body& requirements() const noexcept { return requirements_; }

 private:
  void add(std::string_view name, bool is_for_function = false) {
    // Only the functions of the built-in provider need an entry.
    const bool is_built_in = name == detail::built_in_provider;
    if (is_built_in && !is_for_function) return;
    if (!text::is_provider_local_name(name) || !known_.emplace(name).second) return;
    requirements_.set(std::string(name),
                      {{"source", is_built_in ? joined({detail::built_in_host, "/",
                                                        detail::built_in_namespace, "/", name})
                                              : joined({"hashicorp/", name})}});
  }

  void add_block(const BlockView& block) {
    add_type(block);
    for (const BlockView& data : block.static_blocks(grammar::scoped_data_block.name))
      if (data.row() == grammar::scoped_data_block) add_type(data);
    walk_block(node_of(block), [&](const ValuePosition& position) {
      const TextRole role = role_at(position);
      if (role == TextRole::data) return;
      const std::string_view text = node_of(position.value).text();
      if (role == TextRole::provider) {
        // The keys of `providers` are names in the child module.
        if (!position.is_key) add(provider_name(text).name);
      } else if (text.contains("provider::")) {
        add_functions(role == TextRole::template_text ? parse_template(text)
                                                      : parse_expression(text));
      }
    });
  }

  /// Adds a block's default provider, which is named by the first word of the resource type.
  void add_type(const BlockView& block) {
    const grammar::BlockType* row = &block.row();
    if (row == grammar::provider_block) return add(block.label(0));
    const bool has_type = row == grammar::resource_block || row == grammar::data_block ||
                          row == grammar::ephemeral_block || row == grammar::action_block ||
                          row == grammar::scoped_data_block;
    if (!has_type || block.argument("provider").exists()) return;
    const std::string_view type = block.label(0);
    add(detail::implied_local_name(type));
  }

  /// Adds the providers of calls such as `provider::aws::arn_parse(...)`.
  void add_functions(const ParsedSyntax& parsed) {
    constexpr std::string_view prefix = "provider::";
    if (!parsed.ok()) return;
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      if (node.kind() != SyntaxKind::call || !node.text().starts_with(prefix)) return;
      const std::string_view name = node.text().substr(prefix.size());
      add(name.substr(0, name.find("::")), /*is_for_function=*/true);
    });
  }

  std::unordered_set<std::string> known_{};
  Body requirements_{};
};

}  // namespace detail

TFPP_INLINE Body implied_providers(const Document& document) {
  return detail::ImpliedProviders(document).requirements();
}

}  // namespace tfpp
