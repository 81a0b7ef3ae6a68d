// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/debug.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/ostream.hpp>

#include <exception>
#include <string>
#include <string_view>

namespace tfpp::detail {

inline std::string text_of_object(std::string_view type, const void* object) {
  // An override file needs no argument, so a document that is not finished prints too.
  if (type == "Document")
    return json_to_print(*static_cast<const Document*>(object), {.override_file = true});
  if (type == "BodyStore") return body_text(*static_cast<const BodyStore*>(object));
  if (type == "StoredValue") return to_native(*static_cast<const StoredValue*>(object));
  if (type == "Expr") return to_native(*static_cast<const Expr*>(object));
  if (type == "ValueReader") {
    const auto& value = *static_cast<const ValueReader*>(object);
    return value.exists() ? value.json() : "<absent>";
  }
  if (type != "BlockView") return "<not a class that tfpp prints>";
  const auto& block = *static_cast<const BlockView*>(object);
  return block ? body_text(Access::store(block)) : "<absent>";
}

TFPP_HIDDEN inline std::string& last_debug_text() noexcept {
  thread_local std::string text;
  return text;
}

TFPP_INLINE const char* debug_text(const char* type, const void* object) noexcept {
  std::string& text = last_debug_text();
  try {
    try {
      text = text_of_object(type, object);
    } catch (const Error& error) {
      text = joined({"<", error.what(), ">"});
    }
    return text.c_str();
  } catch (const std::exception&) {
    return "<cannot be printed>";
  }
}

}  // namespace tfpp::detail
