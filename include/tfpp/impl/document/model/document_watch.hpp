// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/watch.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp::detail {

/// Learns when a block of a document is replaced, so that an edit in progress can undo that.
class DocumentWatch : public Watch {
 public:
  /// Points `entry` at the block at `offset`.
  static void move_block(Document& document, std::uint32_t entry, std::size_t offset) {
    for (Watch* open = DocumentAccess::checkpoints(document).innermost(); open != nullptr;
         open = open->outer()) {
      auto& watch = *static_cast<DocumentWatch*>(open);
      watch.before_move_(watch, entry);
    }
    DocumentAccess::tree(document).move_block(entry, offset);
  }

 protected:
  using BeforeMove = void (*)(DocumentWatch&, std::uint32_t entry);
  DocumentWatch(Document& document, BeforeMove before_move)
      : Watch(DocumentAccess::checkpoints(document)), before_move_(before_move) {}

 private:
  BeforeMove before_move_;
};

}  // namespace tfpp::detail
