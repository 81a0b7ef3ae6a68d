// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/ostream.hpp>

#include <string>

namespace tfpp::detail {

/// Prints a body as a JSON object, and a block as its body wrapped in its labels.
TFPP_INLINE std::string body_text(const BodyStore& body) {
  StringOutput out(256);
  JsonWriter writer(out, {});
  writer.values().write_for_display();
  // The writer takes only blocks, and requires no arguments of one that a provider defines.
  BodyStore outer(grammar::provider_nested_block);
  if (const BlockRef block = body.node()) {
    outer.add_block(Name(block.type()), LabelTexts(block), body, body.where());
    writer.write_labeled(outer.items().blocks().front());
  } else {
    outer.add_block("body", {}, body, {});
    writer.write_block(outer.items().blocks().front());
  }
  return out.take();
}

}  // namespace tfpp::detail
