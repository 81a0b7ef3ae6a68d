// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>

#include <source_location>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether `after` lacks elements or keys of the collection `before`, which may be a null
/// cursor.
bool loses_elements(ValueRef before, ValueRef after);

/// Returns whether `body` is a block that the program has not built. Its setters may replace any
/// collection, because that is how a program edits a loaded file.
inline bool is_replaceable(const BodyStore& body) {
  return body.is_block() && !body.node().is_built();
}

/// Throws because a setter would drop elements of `name`.
/// @param place the block and the line of the call
/// @param removal the call that removes the earlier elements; the default is `erase`
[[noreturn]] void fail_dropped_elements(std::string_view place, std::string_view name,
                                        std::string_view removal = {});

/// Returns the block `body` and the call `where` for a message, as far as they are known.
std::string place_of_call(const BodyStore& body, const std::source_location& where);

/// Sets an argument for a named setter of a collection.
/// @throws Error if that would drop elements of a built block. The body is then unchanged.
void set_collection(BodyStore& body, const Name& name, const ValueView& value,
                    std::source_location where);

/// Sets one entry of the object in the argument `name`, and keeps the others.
void set_entry(BodyStore& body, const Name& name, std::string_view key, const ValueView& value);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/blocks/replacement.ipp>
#endif
