// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/ostream.hpp>

namespace tfpp::detail {

TFPP_INLINE std::string printed_text(const ValueView& value) {
  const Value stored(value);
  if (!stored.holds_expression()) return to_native(stored);
  if (stored.kind() == ValueKind::expression && node_of(stored).is_template())
    return std::string(node_of(stored).text());
  return joined({"${", to_native(stored), "}"});
}

TFPP_INLINE std::string printed_text(const Document& document) {
  std::string json = json_to_print(document);
  try {
    check_writable(document);
  } catch (const Error& error) {
    return joined({error.what(), "\n", json});
  }
  return json;
}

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
