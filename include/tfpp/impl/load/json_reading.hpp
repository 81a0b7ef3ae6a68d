// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/load/once_folding.hpp>
#include <tfpp/impl/load/repeated_keys.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// The JSON loader stores one item for each property. This pass then restores the items that the
/// writer had: nested blocks for a repeated key and for the spelling of generated_once.hpp, and
/// comments beside their items. `load` needs it only for what `OnceFolding` leaves.
class JsonReading {
 public:
  static void apply(Document& document) {
    Tape header;
    header.append(header_of(document).items());
    JsonComments::attach(header, 0);
    DocumentAccess::header(document).replace_items(header.items());
    DocumentEditor(document).rebuild([](BlockRef block, std::uint32_t /*entry*/, Tape& out) {
      JsonReading(out).append(block, attributes_of(block));
      return DocumentEditor::Fate::rewritten;
    });
  }

 private:
  explicit JsonReading(Tape& out) noexcept : out_(out) {}

  void append(BlockRef block, const AttributeBlocks& at) {
    const BlockRef content = at.is_attribute() ? content_generated_once(block) : BlockRef();
    const BlockRef body = content ? content : block;
    TapeBuilder builder(out_);
    const std::size_t start =
        content ? builder.open_block(grammar::provider_nested_block, at.name(), {}, no_location)
                : builder.open_like(block);
    mark_loaded_like(out_, start, block);
    const std::size_t items = out_.size();
    RepeatedKeyBlocks repeated(body);
    for (const ItemRef item : body.items()) {
      const ArgumentRef argument = item.as_argument();
      if (const BlockRef nested = item.as_block()) {
        append(nested, attributes_of(nested, at));
      } else if (argument && (repeated.contains(item.name()) ||
                              has_once_form(body, argument, at[item.name()]))) {
        append_as_blocks(body, argument, at[item.name()]);
      } else {
        out_.append(item);
      }
    }
    JsonComments::attach(out_, items);
    builder.close_block(start);
  }

  /// An argument that holds the form must stand for nested blocks.
  static bool has_once_form(BlockRef parent, ArgumentRef argument, const AttributeBlocks& at) {
    return !at.first_inside().empty() && is_undecided(parent, argument) &&
           argument.may_hold_text(once_iterator) &&
           likeness_of(argument.value()) != BlockLikeness::impossible;
  }

  void append_as_blocks(BlockRef parent, ArgumentRef argument, const AttributeBlocks& at) {
    if (means_no_blocks(argument.value())) return;
    const BlockExpansion expansion(parent, {{}, argument});
    for (const BlockRef block : expansion.items().blocks()) {
      const std::size_t start = out_.size();
      append(block, at);
      mark_loaded_like(out_, start, parent);
      TapeBuilder(out_).set_in_array(start, argument.value().is_list());
      if (at.is_attribute()) TapeBuilder(out_).mark_known_block(start);
    }
  }

  Tape& out_;
};

}  // namespace tfpp::detail
