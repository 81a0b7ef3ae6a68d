// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>

#include <source_location>

namespace tfpp::detail {

/// Returns whether `after` lacks elements or keys of the collection `before`, which may be a null
/// cursor, or whether `before` already lacked some.
bool loses_elements(ValueRef before, ValueRef after);

/// Makes a value or a block `discards()`. No view may show `tape` yet.
void mark_discarding(Tape& tape, NodeRef node) noexcept;
void mark_discarding(StoredValue& value) noexcept;

/// Sets an argument for a named setter of a collection, and records for lint if that discards
/// elements.
void set_collection(BodyStore& body, const Name& name, const ValueView& value,
                    std::source_location where);

/// Sets one entry of the object in the argument `name`, and keeps the others.
void set_entry(BodyStore& body, const Name& name, std::string_view key, const ValueView& value);

/// Like `set_collection`, but returns `block`.
template <class B>
B& with_collection(B& block, const Name& name, const ValueView& value, std::source_location where) {
  set_collection(block, name, value, where);
  return block;
}

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/replacement.ipp>
#endif
