// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

namespace tfpp::detail {

/// Native syntax says that `ingress = [{ ... }]` is an argument, but not that it may also be read
/// as nested blocks. This adds that from the built-in table and from the document's schemas.
class AttributeLists {
 public:
  /// Sets only flags, so every node keeps its place. Takes linear time.
  static void mark(Document& document, const ModuleSchemas* schemas) {
    AttributeLists lists(DocumentAccess::tape(document), schemas);
    AttributeLookup positions;
    for (const BlockTree::Entry& entry : tree_of(document).entries()) {
      const BlockRef block = block_of(document, entry);
      const AttributeBlocks& at = positions(block);
      if (!at.empty() || schemas != nullptr || block.row() == grammar::check_block)
        lists.mark_in(block, at, {});
    }
  }

 private:
  AttributeLists(Tape& tape, const ModuleSchemas* schemas) noexcept
      : tape_(tape), schemas_(schemas) {}

  void mark_in(BlockRef block, const AttributeBlocks& at, SchemaItem parent) {
    SchemaItem schema;
    if (schemas_ != nullptr)
      schema = schemas_->of(parent, block.row(), block.type(), block.label(0), block.label(1));
    for (const ItemRef item : block.items()) {
      if (const BlockRef nested = item.as_block())
        mark_in(nested, attributes_of(nested, at), schema);
      const ArgumentRef argument = item.as_argument();
      if (!argument || !argument.value().is_list()) continue;
      const AttributeBlocks position = attributes_of(block, argument, at);
      if ((position.is_attribute() && !position.is_implied()) ||
          provider_item(block.row(), schema, argument.name()).is_attribute_as_blocks())
        TapeBuilder(tape_).mark_known(tape_.offset_of(argument), /*accepts_blocks=*/true);
    }
  }

  Tape& tape_;
  const ModuleSchemas* schemas_;
};

}  // namespace tfpp::detail
