// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/body_storage.hpp>

#include <cstddef>
#include <source_location>
#include <string>
#include <string_view>

/// Words the errors of a change to a body, and rolls the change back.
namespace tfpp::detail {

inline std::string describe_body(const BodyStorage& body) {
  if (body.block()) return describe_block(body.block());
  return body.is_moved_from() ? "moved-from block" : "body";
}

/// Truncates the tape to `size` and rethrows the current exception, prefixing the message of an
/// `Error` with its location. Must be called from a catch block.
[[noreturn]] inline void undo(BodyStorage& body, std::size_t size, std::string_view item) {
  body.truncate(size);
  try {
    throw;
  } catch (const Error& error) {
    std::string place = body.block() ? describe_with_place(body.block()) : describe_body(body);
    if (!item.empty()) place.append(", ").append(item);
    fail({place, ": ", error.what()});
  }
}

/// Calls `change`. If it throws, rolls back the body and adds the location to the error.
template <class F>
void change_or_undo(BodyStorage& body, std::string_view item, const F& change) {
  const std::size_t size = body.tape().size();
  try {
    change();
  } catch (...) {
    undo(body, size, item);
  }
}

[[noreturn]] TFPP_NOINLINE inline void fail_head(std::string_view type, Labels labels,
                                                 const std::source_location& where,
                                                 const Error& error) {
  std::string head(type);
  for (const std::string_view label : labels) head.append(" \"").append(label).append("\"");
  fail({head, " (", to_text(where), "): ", error.what()});
}

[[noreturn]] inline void fail_set_twice(std::string_view name) {
  fail({"the argument ", name, " is set twice"});
}

[[noreturn]] inline void fail_name_is_expression() {
  throw Error("an argument name must be a string; only object keys can be expressions");
}

[[noreturn]] inline void fail_nesting() {
  fail({"blocks are nested more than ", std::to_string(max_depth), " deep"});
}

[[noreturn]] inline void fail_block_exists(std::string_view name) {
  fail({"a nested block \"", name,
        "\" already exists and would share its JSON key with this argument; add more blocks with "
        "block(\"",
        name, "\", ...), or remove it with erase_blocks(\"", name,
        "\") before setting the argument"});
}

[[noreturn]] inline void fail_argument_exists(std::string_view type) {
  fail({"the argument \"", type,
        "\" is already set and would share its JSON key with this block, but its value is not an "
        "object or a list of objects; add every block with block(\"",
        type, "\", ...), or call erase(\"", type, "\") first"});
}

}  // namespace tfpp::detail
