// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/required_providers.hpp>

#include <algorithm>
#include <cstdint>
#include <vector>

namespace tfpp {

namespace detail {

/// Declares the `known` providers that are `missing`, and returns whether there are any.
inline bool declare_providers(Document& document, const Body& missing,
                              std::initializer_list<KnownProvider> known,
                              const std::source_location& where) {
  DocumentEditor editor(document);
  std::uint32_t home = BlockTree::none;
  for (std::uint32_t entry = 0; entry < document.size(); ++entry) {
    const BlockView block(editor.block(entry));
    if (block.row() != grammar::terraform_block) continue;
    if (home == BlockTree::none || block.static_block(grammar::required_providers_block.name))
      home = entry;
  }
  const bool has_home = home != BlockTree::none;
  Terraform settings =
      has_home ? BlockView(editor.block(home)).copy<Terraform>() : Terraform(where);

  bool has_changed = false;
  if (const ValueReader built_in = missing.view().argument(detail::built_in_provider);
      built_in.exists()) {
    settings.required_provider(detail::built_in_provider,
                               {if_literal(built_in)["source"].as_string()}, where);
    has_changed = true;
  }
  for (const KnownProvider& provider : known) {
    if (!missing.view().argument(provider.local_name).exists()) continue;
    settings.required_provider(provider.local_name, {provider.source, provider.version}, where);
    has_changed = true;
  }
  if (!has_changed) return false;
  if (has_home) {
    editor.replace(home, settings);
  } else {
    document.add(settings);
  }
  return true;
}

/// Returns how well a file suits the module's one `required_providers` block. Higher is better.
inline int rank_as_home(const EditedFile& file) {
  if (file.is_override) return 0;
  const std::vector<BlockView> settings = file.document.blocks(grammar::terraform_block.name);
  for (const BlockView& block : settings)
    if (block.static_block(grammar::required_providers_block.name)) return 6;
  if (file.is_text) return 1;
  if (!settings.empty()) return 5;
  if (file.document.empty()) return 2;
  return file.name.starts_with("main.") ? 4 : 3;
}

/// Returns the providers that some file uses and no file declares.
inline Body missing_providers(const std::vector<EditedFile>& files) {
  Body missing;
  for (const EditedFile& file : files) {
    const Body implied = implied_providers(file.document);
    for (const ArgumentView& entry : implied.arguments())
      missing.set(std::string(entry.name), entry.value);
  }
  for (const EditedFile& file : files) {
    for (const BlockView& settings : file.document.blocks(grammar::terraform_block.name)) {
      for (const BlockView& required :
           settings.static_blocks(grammar::required_providers_block.name)) {
        for (const ArgumentView& entry : required.arguments())
          static_cast<BodyStore&>(missing).erase(std::string(entry.name));
      }
    }
  }
  return missing;
}

}  // namespace detail

TFPP_INLINE void require_used_providers(Document& document,
                                        std::initializer_list<KnownProvider> known,
                                        std::source_location where) {
  detail::DocumentAccess::check_changeable(document);
  detail::declare_providers(document, implied_providers(document), known, where);
}

TFPP_INLINE void require_used_providers(DocumentsRef documents,
                                        std::initializer_list<KnownProvider> known,
                                        std::source_location where) {
  using detail::EditedFile;
  if (Document* const document = detail::Access::document(documents))
    return require_used_providers(*document, known, where);
  detail::Access::edit(documents, [&](detail::EditedModules& modules) {
    for (std::vector<EditedFile>& files : modules) {
      EditedFile& home = *std::ranges::max_element(files, {}, detail::rank_as_home);
      home.has_changed =
          detail::declare_providers(home.document, detail::missing_providers(files), known, where);
    }
  });
}

}  // namespace tfpp
