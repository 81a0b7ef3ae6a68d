// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/unread_parts.hpp>

#include <cstdint>
#include <optional>

namespace tfpp::detail {

TFPP_INLINE bool is_inherited_by_provisioner(const BlockView& resource, std::string_view argument) {
  const bool is_listed = grammar::find_argument(grammar::connection_block, argument) != nullptr;
  for (const BlockView& provisioner : resource.static_blocks(grammar::provisioner_block.name)) {
    const BlockView own = provisioner.static_block(grammar::connection_block.name);
    if (!own || (is_listed && !has_argument(own, argument))) return true;
  }
  return false;
}

TFPP_INLINE Diagnostics UnreadParts::downgrade(const Diagnostics& loaded) {
  Diagnostics out;
  for (Diagnostic diagnostic : loaded) {
    if (const std::string_view reason = why_unread(diagnostic); !reason.empty()) {
      diagnostic.severity = Severity::warning;
      diagnostic.detail += reason;
    }
    out.add(std::move(diagnostic));
  }
  return out;
}

TFPP_INLINE std::string_view UnreadParts::why_unread(const Diagnostic& error) {
  if (error.violates(rules::not_constant) && is_replaced_value(error.range))
    return " A later file replaces this value, so Terraform does not evaluate it.";
  if (error.severity != Severity::error || error.address.empty()) return {};
  const Position position = position_of(error.range);
  if (!position.block) return {};
  if (is_in_unused_provider(error, position))
    return " No resource uses this configuration, so Terraform does not read it.";
  if (is_overridden(error, position))
    return " An override file replaces this, so Terraform does not read it.";
  if (is_in_merged_connection(error, position))
    return " Terraform accepts this because another file gives the resource a connection.";
  if (is_in_replaced_connection_argument(error, position))
    return " Every provisioner replaces this value, so Terraform does not read it.";
  if (is_in_validation_message(error, position)) return literal_message_note;
  return {};
}

TFPP_INLINE bool UnreadParts::is_replaced_value(const SourceRange& range) {
  for (const CheckedFile& file : module_.files()) {
    const Source& source = DocumentAccess::source(*file.document);
    if (source.name != range.file || file.document->kind() != FileKind::variables) continue;
    // An argument starts on the last line before the error that starts with a name.
    std::size_t line = source.text.rfind('\n', range.start.offset) + 1;
    while (line > 1 && text::identifier_end(source.text, line) == line)
      line = source.text.rfind('\n', line - 2) + 1;
    const std::string name =
        source.text.substr(line, text::identifier_end(source.text, line) - line);
    const ValueReader value = DocumentAccess::header(*file.document).view().argument(name);
    return value.exists() && values_.replace(*file.document, {name, value});
  }
  return false;
}

TFPP_INLINE bool UnreadParts::is_in_validation_message(const Diagnostic& error,
                                                       const Position& position) {
  const grammar::BlockType& row = grammar::validation_block;
  return error.violates(rules::template_syntax) &&
         position.block.row() == grammar::variable_block && position.key(0) == row.name &&
         grammar::role_of(row, position.key(1)) == grammar::Role::error_message;
}

TFPP_INLINE bool UnreadParts::is_in_unused_provider(const Diagnostic& error,
                                                    const Position& position) {
  const BlockView& provider = position.block;
  const grammar::BlockType& row = grammar::provider_block;
  if (provider.row() != row || position.keys.empty() ||
      grammar::find_argument(row, position.key(0)) != nullptr ||
      grammar::is_reserved(row, position.key(0)))
    return false;
  if (!is_in_value(error) &&
      !error.violates(rules::duplicate_argument, rules::missing_argument, rules::missing_block,
                      rules::missing_label, rules::wrong_json_type))
    return false;
  return !providers_.is_used(provider);
}

TFPP_INLINE bool UnreadParts::is_overridden(const Diagnostic& error,
                                            const Position& position) const {
  const bool is_escaped = position.key(0) == grammar::argument_escape_block.name;
  const std::string_view item = position.key(is_escaped ? 1 : 0);
  if (item.empty() || !overrides_.replace(position.block, item)) return false;
  const grammar::BlockType& row = position.block.row();
  if (const grammar::Argument* argument = grammar::find_argument(row, item))
    return argument->reading == grammar::Reading::expression && is_in_value(error);
  if (row == grammar::terraform_block) return false;
  const bool is_decoded_late =
      item == grammar::provisioner_block.name || item == grammar::connection_block.name;
  return is_in_value(error) || (is_decoded_late && is_schema_violation(error));
}

TFPP_INLINE bool UnreadParts::is_in_merged_connection(const Diagnostic& error,
                                                      const Position& position) const {
  return is_schema_violation(error) && position.key(0) == grammar::provisioner_block.name &&
         position.key(2) == grammar::connection_block.name &&
         module_.merged_block(position.block).static_block(grammar::connection_block.name).exists();
}

TFPP_INLINE bool UnreadParts::is_in_replaced_connection_argument(const Diagnostic& error,
                                                                 const Position& position) const {
  return is_in_value(error) && position.block.row() == grammar::resource_block &&
         position.key(0) == grammar::connection_block.name &&
         !is_inherited_by_provisioner(module_.merged_block(position.block), position.key(1));
}

TFPP_INLINE UnreadParts::Position UnreadParts::position_of(const SourceRange& range) {
  if (named_.empty()) {
    for (const CheckedFile& file : module_.files(FileKind::configuration))
      named_.emplace(DocumentAccess::source(*file.document).name, file.document);
  }
  const auto found = named_.find(range.file);
  return found == named_.end() ? Position() : position_in(*found->second, range.start.offset);
}

TFPP_INLINE UnreadParts::Position UnreadParts::position_in(const Document& document,
                                                           std::size_t offset) {
  const DocumentPlaces& places = places_.try_emplace(&document, document).first->second;
  const std::uint32_t index = places.entry_at(offset);
  if (index == BlockTree::none) return {};
  const BlockTree::Entry& entry = tree_of(document).entry(index);
  const JsonLayout& layout = places.layout();
  Position position{BlockView(block_of(document, entry))};
  if (const std::optional<HclItems>& native = places.native()) {
    for (const ItemRef item : native->path_to(node_of(position.block), offset)) {
      position.keys.push_back(item.name());
      if (const BlockRef block = item.as_block(); block && block.label_count() != 0)
        position.keys.push_back(block.label(0));
    }
    return position;
  }
  JsonLayout::Id id = layout.first(layout.at_token(entry.origin));
  while (id != JsonLayout::none && layout.item_begin(id) <= offset) {
    const bool is_inside = offset < layout.end(id);
    if (is_inside && layout.is_member(id))
      position.keys.push_back(layout.slice(layout.name(id).begin + 1, layout.name(id).end - 1));
    id = is_inside ? layout.first(id) : layout.next(id);
  }
  return position;
}

}  // namespace tfpp::detail
