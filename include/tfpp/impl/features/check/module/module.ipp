// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>

#include <utility>

namespace tfpp::detail {

TFPP_INLINE bool runs_on_destroy(const BlockView& provisioner) {
  return provisioner.argument(grammar::provisioner_when.name).try_as<std::string>() == "destroy";
}

TFPP_INLINE TypeConstraint constraint_of(const ValueReader& type) {
  if (!type.exists()) return {};
  try {
    return TypeConstraint(tfpp::type(type.as_string()));
  } catch (const Error&) {
    return {};
  }
}

TFPP_INLINE CheckedModule::CheckedModule(const Document& merged, std::vector<CheckedFile> files,
                                         std::optional<Target> target, std::string folder,
                                         bool is_whole)
    : merged_(merged),
      finder_(merged),
      files_(std::move(files)),
      target_(target),
      folder_(std::move(folder)),
      is_whole_(is_whole),
      schemas_(std::make_unique<ModuleSchemas>(merged, supplied_schemas(merged), target)) {
  for (const CheckedFile& file : files_) {
    documents_.add(*file.document);
    if (file.document->kind() == FileKind::query) schemas_->add_blocks(*file.document);
  }
  for_each_requirement(merged, [&](std::string_view name, const ValueReader& value) {
    const std::string_view source = text_in(if_literal(value)["source"]);
    const ProviderSource parsed =
        source.empty() ? ProviderSource::implied(name) : ProviderSource::parse(source);
    // A computed source is identified by its template.
    provider_sources_.emplace(name, text::has_template_markers(source) ? source : parsed.text());
  });
  for (const BlockView& provider : merged.blocks(grammar::provider_block.name))
    providers_.emplace(provider_key({provider.label(0), alias_of(provider)}), provider);
  for (const BlockView& check : merged.blocks(grammar::check_block.name)) {
    for (const BlockView& data : check.static_blocks(grammar::scoped_data_block.name))
      scoped_.emplace(joined({data.label(0), ".", data.label(1)}), ScopedData{check, data});
  }
}

TFPP_INLINE std::vector<CheckedFile> CheckedModule::files(FileKind kind) const {
  std::vector<CheckedFile> out;
  for (const CheckedFile& file : files_)
    if (file.document->kind() == kind) out.push_back(file);
  return out;
}

TFPP_INLINE ProviderKey CheckedModule::provider_key(const ProviderName& provider) const {
  const auto found = provider_sources_.find(std::string(provider.name));
  const std::string source = found == provider_sources_.end()
                                 ? ProviderSource::implied(provider.name).text()
                                 : found->second;
  return {source, std::string(provider.alias)};
}

TFPP_INLINE BlockView CheckedModule::find_provider(const ProviderKey& key) const {
  const auto found = providers_.find(key);
  return found == providers_.end() ? BlockView() : found->second;
}

TFPP_INLINE std::string_view CheckedModule::passed_provider(const BlockView& call,
                                                            const ProviderKey& key) const {
  for (const ObjectMember& passed : if_literal(call.argument("providers")).members())
    if (provider_key(provider_name(passed.name)) == key) return text_in(passed.value);
  return {};
}

TFPP_INLINE const CheckedModule::ScopedData* CheckedModule::find_scoped_data(
    std::string_view type, std::string_view name) const {
  const auto found = scoped_.find(joined({type, ".", name}));
  return found == scoped_.end() ? nullptr : &found->second;
}

TFPP_INLINE BlockView CheckedModule::merged_block(const BlockView& block) const {
  if (block.label_count() == 0 || tape_of(merged_).holds(node_of(block))) return block;
  if (block.type() == grammar::provider_block.name) {
    // A test file has providers of its own.
    const BlockView found = find_provider(ProviderName{block.label(0), alias_of(block)});
    return found && block.row() == grammar::provider_block ? found : block;
  }
  const BlockView found = finder_.view(finder_.find(block.type(), block.labels()));
  return found ? found : block;
}

TFPP_INLINE CheckedModule::Repetition CheckedModule::repetition_of(const BlockView& block) const {
  const auto [known, is_new] = repetitions_.try_emplace(node_of(block));
  if (is_new)
    known->second = {block.argument("count").exists(), block.argument("for_each").exists()};
  return known->second;
}

TFPP_INLINE const TypeConstraint& CheckedModule::constraint(const ValueReader& type) const {
  const auto [known, is_new] = constraints_.try_emplace(std::string(text_in(type)));
  if (is_new) known->second = constraint_of(type);
  return known->second;
}

TFPP_INLINE bool CheckedModule::reads_as_resource_type(std::string_view type,
                                                       grammar::Since keyword) const {
  if (target_) return !has(keyword);
  if (!resource_types_) {
    resource_types_.emplace();
    for (const BlockView& block : merged_.blocks(grammar::resource_block.name))
      resource_types_->insert(block.label(0));
  }
  return resource_types_->contains(type);
}

TFPP_INLINE std::string CheckedModule::suggest_label(const grammar::BlockType& row,
                                                     std::string_view name) const {
  return suggest(name, [&](const auto& consider) {
    for (const BlockView& block : merged_.blocks(row.name)) consider(block.label(0));
  });
}

}  // namespace tfpp::detail
