// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/edit/document_editor.hpp>
#include <tfpp/required_providers.hpp>

#include <cstdint>
#include <initializer_list>
#include <source_location>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE void require_used_providers(Document& document,
                                        std::initializer_list<KnownProvider> known,
                                        std::source_location where) {
  detail::DocumentEditor editor(document);
  std::uint32_t home = detail::BlockTree::none;
  for (std::uint32_t entry = 0; entry < document.size(); ++entry) {
    const BlockView block(editor.block(entry));
    if (&block.row() != &grammar::terraform_block) continue;
    if (home == detail::BlockTree::none || block.block(grammar::required_providers_block.name))
      home = entry;
  }
  const bool has_home = home != detail::BlockTree::none;
  Terraform settings =
      has_home ? BlockView(editor.block(home)).copy<Terraform>() : Terraform(where);

  const Body missing = implied_providers(document);
  bool has_changed = false;
  if (const ValueReader built_in = missing.get(grammar::built_in_provider)) {
    settings.required_provider(grammar::built_in_provider, {built_in["source"].as_string()}, where);
    has_changed = true;
  }
  for (const KnownProvider& provider : known) {
    if (!missing.get(provider.local_name)) continue;
    settings.required_provider(provider.local_name, {provider.source, provider.version}, where);
    has_changed = true;
  }
  if (!has_changed) return;
  if (has_home) return editor.replace(home, settings);
  document.add(settings);
}

}  // namespace v1
}  // namespace tfpp
