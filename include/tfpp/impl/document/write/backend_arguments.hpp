// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <cstddef>

namespace tfpp::detail {

/// Returns whether the program has given `backend` the block `nested` for one of its arguments. A
/// loaded block keeps its form, so that `check` reports the mistake in the file.
inline bool is_argument_of_backend(BlockRef backend, BlockRef nested) noexcept {
  if (!nested || nested.origin() == Origin::loaded || nested.label_count() != 0 ||
      !is_backend_argument(backend.label(0), nested.type()))
    return false;
  const Items items = backend.items();
  return items.find(nested.type()) == nested && !items.after(nested).find(nested.type());
}

/// Returns `block`, or for a backend a copy in `out` that native syntax accepts. JSON has one form
/// for a block and an object, but here `assume_role { ... }` must become `assume_role = { ... }`.
inline BlockRef with_backend_arguments(BlockRef block, Tape& out) {
  if (block.type() != grammar::backend_block.name || block.items().blocks().empty() ||
      block.row().rest != grammar::Reading::backend_argument)
    return block;
  TapeBuilder builder(out);
  const std::size_t at = builder.open_like(block);
  for (const ItemRef item : block.items()) {
    const BlockRef nested = item.as_block();
    if (!is_argument_of_backend(block, nested)) {
      out.append(item);
      continue;
    }
    const Value object(BodyObject{nested.items(), &comment_code(), BodyObject::Meaning::data});
    const std::size_t start = builder.argument(nested.type(), block.row().rest);
    out.append(node_of(object));
    attach_comments(out, start, comments_in(comments_of(object)));
  }
  return builder.close_block(at);
}

}  // namespace tfpp::detail
